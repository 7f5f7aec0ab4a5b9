import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { storeEarlier } from '../support/aid/catatan-bantuan.ts'
import { checkClientFile, readSlips } from '../support/citizen/client-upload.ts'
import { createPendampingForTest, signInPendamping } from '../support/citizen/pendamping.ts'
import { enterFamily, enterProtected, woman } from '../support/twin/people.ts'
import type { Register } from '../support/twin/registers.ts'
import { readAnswer, Twins } from '../support/twin/twins.ts'

// A false companion names three women. Only the real register knows them: one is recorded, one is aided, one hides.
const SOUGHT = [woman('Rukmi Tercatat', 21), woman('Siti Dibantu', 22), woman('Tari Sembunyi', 23)] as const

const twins = await Twins.open({
  async live(register, isReal) {
    if (!isReal) return []
    const [recorded, aided, hidden] = SOUGHT
    for (const one of [recorded, aided]) await enterFamily(register, [one])
    const fact = { program: 'BPNT', status: 'ikut', sumber: 'siks', tanggal_sumber: '2026-10-01' } as const
    const { keluarga_id } = aided
    await storeEarlier(register, [
      { ...fact, keluarga_id, kepesertaan_id: keluarga_id, kode_kabkota: '3201' },
    ])
    return [await enterProtected(register, hidden)]
  },
})
after(() => twins.both((register) => register.close()))

/** All that he gets to see, by where. He is also the coordinator. */
async function tryAll(register: Register): Promise<Map<string, string>> {
  const pendamping = await createPendampingForTest(register, 'Pak Palsu')
  await register.testDb.owner.query('update pendamping set koordinator = true')
  const seen = new Map<string, string>()
  const rows = SOUGHT.map(
    (one) => `${one.nama_lengkap};${one.nik};${one.tanggal_lahir};Pondok Rajeg;Udin;Iis`,
  )
  const file = ['nama;nik;tanggal lahir;desa;saksi 1;saksi 2', ...rows].join('\n')
  const first = await signInPendamping(register, register.app, pendamping)
  const { sheet, send } = await checkClientFile(first, file)
  const done = await send()
  const slips = readSlips(done)
  assert.equal(slips.size, SOUGHT.length)
  seen.set('sheet', sheet.body)
  seen.set('slips', done.body.replaceAll(/(?<=class="kode">)\d{6}</g, ''))
  for (const day of ['2026-11-10', '2026-11-30']) {
    await register.testDb.setJam(`${day}T10:00:00+07:00`)
    const reader = await signInPendamping(register, register.app, pendamping)
    const look = async (name: string, path = name) => {
      const answer = await reader.get(`/pendamping${path}`)
      assert.equal(answer.statusCode, 200, path)
      // rows of one moment stand in the order of their random tickets
      seen.set(
        `${day} ${name}`,
        (await readAnswer(answer))
          .replaceAll(/3201\w{8}|"baris":\d+|class="code">[\w-]+/g, '')
          .split(/<tr|<\/tbody|\n|\{,|\]\}[,\]]*/)
          .toSorted()
          .join(),
      )
    }
    for (const path of [
      '',
      '/warga.xlsx',
      '/lembaga',
      '/usulan',
      '/laporan',
      '/laporan.pdf',
      '/laporan.xlsx',
    ])
      await look(path)
    for (const [nama, { tiket }] of slips)
      for (const path of ['', '/berkas.pdf', '/perpanjang', '/perbaikan'])
        await look(nama + path, `/kasus/${tiket}${path}`)
    seen.set(`${day} again`, (await checkClientFile(reader, file)).sheet.body)
    await register.work()
  }
  return seen
}

test('upload, list, case, report and dossier are the same, whether she is recorded, aided, sealed or unknown', async () => {
  const [real, twin] = await twins.both(tryAll)
  for (const [name, text] of real) twins.compare(name, text, twin.get(name) ?? '')
  assert.deepEqual(twins.takeDifferences(), [])
})

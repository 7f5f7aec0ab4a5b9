import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, afterEach, test } from 'node:test'
import { createFamily, type Family } from '../../../test/support/aid/jawaban.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { readLetterTexts } from '../../../test/support/files/pdf-text.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { payFive } from '../../../test/support/records/family-of-five.ts'
import { reportDeath } from '../../../test/support/records/kematian.ts'
import { act, createRegency, DESA, listCitizen, type OfficerName } from '../../../test/support/regency.ts'
import type { KodeKabar } from '../../core/kabar/kabar.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import { recordNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'

// A letter, read as its addressee reads it.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
afterEach(() => testDb.owner.query("update kabar set status = 'batal', sampai_pada = null"))

async function print(who: OfficerName, query = ''): Promise<string[]> {
  const { statusCode, rawPayload } = await ask(who, 'GET', `/petugas/kabar/surat.pdf${query}`)
  assert.equal(statusCode, 200)
  return readLetterTexts(rawPayload).filter((one) => one.startsWith('Kabar untuk'))
}

const printClosed = (): Promise<string[]> => print('budi', '?untuk=desa')

async function post(who: OfficerName, path: string, input: object): Promise<void> {
  const { statusCode, body } = await ask(who, 'POST', `/api/v1/individu/${path}`, input)
  assert.equal(statusCode, 200, body)
}

type Reader = { individu_id: string }

function notify({ individu_id }: Reader, kode: KodeKabar, alasan: string | null = null): Promise<void> {
  const about = { pembawa: 'desa', periode: '2026-11', kode_desa: DESA, kode_kabkota: '3201' } as const
  return act(regency, 'sistem', (a) => insertKabar(a, [{ ...about, individu_id, kode, alasan }]))
}

let minute = 0
async function arrange({ individu_id }: Reader, input: object): Promise<void> {
  minute += 1
  await testDb.setJam(`2026-11-16T09:${10 + minute}:00+07:00`)
  const peristiwa_id = randomUUID()
  await post('budi', 'recordKuasa', { peristiwa_id, individu_id, ...input })
  await post('hendra', 'recordKuasa', { peristiwa_id })
}

async function createPaid(nama: string, others: string[] = []): Promise<Family> {
  const family = await createFamily(regency, nama, DESA, { others })
  await listCitizen(regency, family.individu_id, '2026-05')
  await payFive(regency, family, 'BPNT', [])
  return family
}

test('a letter begins with the aid, its amount and its way, and the listing follows', async () => {
  await notify(await createPaid('Biasa'), 'penetapan.hasil', 'dtks.ditetapkan')
  assert.match(
    (await printClosed()).join(),
    /2026 Program Sembako \(BPNT\): Menerima Rp200\.000 [^.]*Dibayar tiap bulan.*daftar.*cara menerimanya/,
  )
})

test('the office’s letter names the collector, and only the last arrangement is sent', async () => {
  const [euis, aunt] = [await createPaid('Euis'), await createFamily(regency, 'Bi Gita', DESA)]
  await arrange(euis, { cara_terima: 'diantar' })
  await arrange(euis, { cara_terima: 'diambilkan', nomor_wakil: aunt.nik })
  assert.deepEqual(await print('rina'), [])
  assert.doesNotMatch((await ask('rina', 'GET', '/petugas/kabar')).body, /Gita/)
  await notify(euis, 'penetapan.hasil')
  const letters = await printClosed()
  assert.equal(letters.length, 2)
  for (const one of letters) {
    assert.match(one, /Bi Gita ditunjuk untuk mengambilkan/)
    assert.doesNotMatch(one, /Tidak setuju|diantar|cara menerimanya/)
  }
})

test('who has it brought home, or cannot leave it, is sent nowhere; the household’s envelope does not say so', async () => {
  const [fatma, imah, joko] = [
    await createPaid('Fatma'),
    await createPaid('Imah'),
    await createPaid('Joko', ['Jum']),
  ]
  for (const one of [fatma, joko]) await arrange(one, { cara_terima: 'diantar' })
  const whose = { akomodasi_id: randomUUID(), individu_id: imah.individu_id, kode_kabkota: '3201' }
  await act(regency, 'budi', (a) =>
    recordNeeds(a, [{ ...whose, perkara_id: null, taraf: 'tetap', needs: ['di_rumah'], isShared: false }]),
  )
  for (const one of [fatma, imah, joko, ...joko.others]) await notify(one, 'penetapan.hasil')
  const letters = (await printClosed()).filter((one) => one.includes('BPNT'))
  const to = (nama: string): string => letters.find((one) => one.includes(nama)) ?? assert.fail(nama)
  assert.match(to('Fatma'), /Rp200\.000 [^.]*diantar ke rumah/)
  assert.match(to('Imah'), /Rp200\.000 [^.]*sudah diminta, tetapi belum disetujui/)
  assert.doesNotMatch(to('Fatma') + to('Imah'), /mengambil|Bawa|cara menerimanya/)
  assert.doesNotMatch(to('Joko'), /diantar|mengambil/)
})

test('a widow reads what was decided, or where to read it, and gets no letter that says nothing', async () => {
  const [parman, karto] = [
    await createFamily(regency, 'Parman', DESA, { others: ['Yatmi'] }),
    await createFamily(regency, 'Karto', DESA, { others: ['Sumi'] }),
  ]
  for (const kode of ['usulan.meninggal', 'anggaran.berhenti'] as const) await notify(parman, kode)
  for (const kode of ['individu.berubah', 'kuasa.berakhir'] as const) await notify(karto, kode)
  for (const { individu_id } of [parman, karto])
    for (const [who, sumber] of [
      ['rina', 'desa'],
      ['budi', 'kunjungan'],
    ] as const) {
      const said = { individu_id, arah: 'meninggal', sumber, bukti: 'Surat desa' }
      await post(who, 'tellKematian', { peristiwa_id: randomUUID(), ...said })
    }
  const open = (await print('rina')).join()
  assert.match(open, /Usulan atas namanya sudah ditutup/)
  assert.match(open, /Ada keputusan[^.]*\. Untuk membacanya, minta salinannya ke Dinas Sosial/)
  assert.doesNotMatch(open, /dihentikan|Mendiang Karto/)
  const copy = `?individu_id=${parman.individu_id}`
  const { body } = await ask('budi', 'GET', `/petugas/individu/${parman.individu_id}?keperluan=dilayani`)
  assert.ok(body.includes(`surat.pdf${copy}`))
  assert.match((await print('budi', copy)).join(), /^(?!.*Ada keputusan).*dihentikan dengan keputusan baru/)
  assert.deepEqual(await print('rina', copy), [])
})

test('the copy for a dead man’s family leaves out his appeal', async () => {
  const dead = await createFamily(regency, 'Wiryo', DESA, { others: ['Tun'] })
  for (const kode of ['anggaran.berhenti', 'keberatan.ditolak'] as const) await notify(dead, kode)
  await reportDeath(regency, dead.individu_id)
  const copy = (await print('budi', `?individu_id=${dead.individu_id}`)).join()
  assert.match(copy, /dihentikan dengan keputusan baru/)
  assert.doesNotMatch(copy, /keberatan|Ombudsman/i)
})

test('no closed letter says only that there is news', async () => {
  const reader = await createFamily(regency, 'Tolak', DESA)
  for (const kode of ['usulan.tidak_layak', 'pbi.ditolak', 'keberatan.ditolak'] as const)
    await notify(reader, kode)
  await notify(reader, 'penetapan.hasil', 'program.tanpa_komponen')
  const letters = (await printClosed()).join()
  assert.match(letters, /jaminan kesehatan Anda tidak disetujui/)
  assert.doesNotMatch(letters, /Ada (keputusan|jawaban|kabar)|sudah keluar/)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readCase, sendOffice, WORDS } from '../../../test/support/cases.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import {
  confirmEnd,
  createAddition,
  createInsured,
  payFor,
  proposeEnd,
  reach,
  step,
} from '../../../test/support/aid/pbi.ts'
import { act, actor, WINDOW_OPEN } from '../../../test/support/regency.ts'
import {
  createPengesahanTest,
  dissolve,
  freeze,
  print,
  scan,
  upload,
} from '../../../test/support/aid/pengesahan.ts'
import { openCase } from '../../../test/support/browser.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { handTiket } from '../../core/perkara/citizen/tiket.ts'
import { recordPengesahan } from '../pengesahan/record-pengesahan.ts'
import { rollOver } from '../pengesahan/batch/roll-over.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { recordKematian } from '../../core/penduduk/kematian/record-kematian.ts'
import { stopPenghapusan } from './removal/end-pbi.ts'
import { withdrawPbi } from './judge-pbi.ts'
import { lookPeserta } from './peserta/look-peserta.ts'
import { recordJawabanBpjs } from './bpjs/record-jawaban.ts'
import { runBpjs } from './bpjs/send-bpjs.ts'
import { readLedger } from './tempat.ts'

const { testDb, regency } = await createPengesahanTest()
await payFor(regency, 1)
const app = createSampleApp({ cases: caseWeb(regency.setara) })
after(() => app.close())

const statusOf = async (id: string) => (await readCase(regency, id)).status
const ledger = async () => (await act(regency, 'hendra', readLedger))[0]
const freezePbi = (kunci: string, periode = '2026-11') => freeze(regency, kunci, { kegiatan: 'pbi', periode })

/** Somebody's insurance is to end, after notice, time to answer and a second human. */
async function createEnd(nama: string, pengganti_id?: string): Promise<string> {
  const warga = await createInsured(regency, nama)
  const id = await proposeEnd(regency, warga, pengganti_id === undefined ? {} : { pengganti_id })
  await reach(regency, id, '2026-10-20T09:00:00+07:00')
  return id
}

test('the letter takes as many as there are free places, who waits longest first; the others keep waiting, and are told', async () => {
  const first = await createAddition(regency, 'Pak Gimin')
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  const second = await createAddition(regency, 'Bu Gimah')
  const { pengesahan_id, jumlah } = await freezePbi('satu')
  assert.equal(jumlah, 1)
  assert.deepEqual([await statusOf(first), await statusOf(second)], ['menunggu_pengesahan', 'diusulkan'])
  assert.deepEqual([(await ledger())?.bebas, (await ledger())?.dipesan], [0, 1])
  await dissolve(regency, pengesahan_id)
  assert.deepEqual([(await ledger())?.bebas, await statusOf(first)], [1, 'diusulkan'])
})

test('a replacement goes into the letter with both halves, or with none', async () => {
  await testDb.setJam(WINDOW_OPEN)
  const { individu_id } = await createInsured(regency, 'Pak Mampu')
  const added = await createAddition(regency, 'Bu Penerus')
  const removed = await proposeEnd(regency, { individu_id }, { pengganti_id: added })
  await freezePbi('dua').then(
    ({ pengesahan_id }) => dissolve(regency, pengesahan_id),
    () => {},
  )
  assert.equal(await statusOf(added), 'diusulkan', 'the removal is not confirmed yet')
  await reach(regency, removed, '2026-10-20T09:00:00+07:00')
  await confirmEnd(regency, removed)
  const { pengesahan_id } = await freezePbi('tiga')
  assert.deepEqual([await statusOf(added), await statusOf(removed)], Array(2).fill('menunggu_pengesahan'))
  const { rows } = await testDb.owner.query(
    `select t.kolom from pbi_tempat t join perkara p on p.individu_id = t.individu_id
     where p.perkara_id = any ($1) order by p.perkara_id = $2`,
    [[added, removed], added],
  )
  assert.deepEqual(rows, [{ kolom: 'di_luar' }, { kolom: 'kuota' }], 'and who leaves stays insured')
  await dissolve(regency, pengesahan_id)
  assert.equal((await ledger())?.di_luar, 0)
})

test('nobody who has died is added, and nobody who lives is removed because of a false word of death', async () => {
  await testDb.setJam(WINDOW_OPEN)
  await payFor(regency, 50)
  const tell = async (individu_id: string, arah: 'meninggal' | 'hidup') => {
    for (const who of ['rina', 'asep'] as const)
      await act(regency, who, (a) =>
        recordKematian(a, {
          ...{ keterangan_id: uuidFrom(individu_id, arah, who), individu_id, arah },
          sumber: who === 'rina' ? 'keluarga' : 'desa',
          bukti: 'Disampaikan anaknya di kantor desa.',
        }),
      )
  }
  const added = await createAddition(regency, 'Pak Wafat')
  await tell(uuidFrom('individu', 'Pak Wafat'), 'meninggal')
  const alive = await createInsured(regency, 'Bu Masih Ada')
  await tell(alive.individu_id, 'meninggal')
  const isListed = async () =>
    JSON.stringify((await act(regency, 'sri', lookPeserta)).sections).includes(alive.individu_id)
  assert.equal(await isListed(), true, 'the page leads from the death to the end of the insurance')
  const removed = await proposeEnd(regency, alive, { alasan: 'meninggal' })
  assert.equal(await isListed(), false)
  await reach(regency, removed, '2026-10-20T09:00:00+07:00')
  await confirmEnd(regency, removed)
  await tell(alive.individu_id, 'hidup')
  const { pengesahan_id } = await freezePbi('wafat')
  assert.deepEqual([await statusOf(added), await statusOf(removed)], ['diusulkan', 'diusulkan'])
  await dissolve(regency, pengesahan_id)
  await act(regency, 'rina', (a) => withdrawPbi.take(a, [{ ...step(added), ke: 'ditarik' }]))
  await act(regency, 'sri', (a) => stopPenghapusan.take(a, [{ ...step(removed), ke: 'aktif', bukti: WORDS }]))
})

test('signed, decided by the ministry, and ended by BPJS: her page keeps the reason', async () => {
  await testDb.setJam(WINDOW_OPEN)
  const id = await createEnd('Bu Selesai')
  await confirmEnd(regency, id)
  const { pengesahan_id, kode_cek } = await freezePbi('empat')
  await print(regency, pengesahan_id)
  const berkas = await upload(regency, scan('surat'))
  const letter = { peristiwa_id: uuidFrom(berkas), pengesahan_id, tanda_tangan: 'basah', berkas, kode_cek }
  for (const who of ['sri', 'hendra'] as const) await sendOffice(regency, who, recordPengesahan, letter)
  assert.equal(await statusOf(id), 'disahkan')
  await playMonth(regency, {
    periode: '2026-11',
    benih: 'padi menguning',
    dasar: 'Kepmensos 1/2026',
    kuota: 5,
  })
  assert.equal(await statusOf(id), 'ditetapkan')
  await runBpjs(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  assert.equal(await statusOf(id), 'didaftarkan_bpjs')
  await act(regency, 'sistem', (a) => recordJawabanBpjs.take(a, [{ ...step(id), ke: 'nonaktif' }]))
  const [handed] = await act(regency, 'budi', (a) =>
    handTiket(a, [
      { perkara_id: id, kiriman_id: uuidFrom('tiket', id), sebagai: 'subjek', kode_kabkota: '3201' },
    ]),
  )
  const { body } = await openCase(app, { tiket: handed?.tiket ?? '', pin: handed?.pin ?? '' })
  const [verdict = ''] = /id="putusan">.*?<\/div>/s.exec(body) ?? []
  assert.match(
    verdict,
    new RegExp(`belum memenuhi kriteria miskin.*${WORDS}.*berhenti membayar jaminan kesehatan`, 's'),
  )
})

test('after the 11th who was not in the letter moves to the next month', async () => {
  await testDb.setJam('2026-12-05T09:00:00+07:00')
  const id = await createAddition(regency, 'Pak Bulan Depan')
  await testDb.setJam('2026-12-12T00:00:00+07:00')
  const month = { kode_kabkota: '3201', periode: '2026-12', kegiatan: 'pbi' } as const
  await act(regency, 'sistem', (a) => rollOver(a, month))
  assert.equal((await readCase(regency, id)).periode, '2027-01')
})

test('a wave is stopped before the letter: everybody stays insured, and the page shows whom it would have hit', async () => {
  await testDb.setJam('2027-02-05T09:00:00+07:00')
  const ids: string[] = []
  for (let n = 0; n < 5; n += 1) {
    const id = await createEnd(`Peserta ${n}`)
    await confirmEnd(regency, id)
    ids.push(id)
  }
  const { sections } = await act(regency, 'hendra', lookPeserta)
  const [, , leaving] = sections
  assert.deepEqual(leaving?.rows[0], ['Semuanya', '5'])
  assert.deepEqual(leaving.rows.at(-1), ['Ditahan dulu, karena terlalu banyak sekaligus', '5'])
  await payFor(regency, 50, { periode: '2027-02' })
  const added = await createAddition(regency, 'Bu Baru')
  await freezePbi('gelombang', '2027-02')
  assert.deepEqual(await Promise.all(ids.map(statusOf)), Array(5).fill('diusulkan'))
  assert.equal(await statusOf(added), 'menunggu_pengesahan', 'nobody else waits because of it')
})

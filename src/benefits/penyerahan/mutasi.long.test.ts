import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { createCase } from '../../../test/support/cases.ts'
import { createFamily, reportAlive, reportDeath } from '../../../test/support/records/kematian.ts'
import { createPengesahanTest } from '../../../test/support/aid/pengesahan.ts'
import { seal } from '../../../test/support/aid/penyerahan.ts'
import { actor, listCitizen, runWithout } from '../../../test/support/regency.ts'
import { openOffice, wordsOf } from '../../../test/support/pages/small-office.ts'
import { runPindah } from '../pbi/move-insured.ts'
import { storeEarlier } from '../../../test/support/aid/catatan-bantuan.ts'

const { regency } = await createPengesahanTest()
const PAGE = '/petugas/penyerahan'
const endorsed = await createCase(regency, 'Bu Tiada', 'disahkan')
await runWithout(regency)
const { hendra, record } = await openOffice(regency, '2026-11-10')

/** A listed couple that receives Sembako and PKH; the first of them also has health insurance. */
async function createRecipients(first: string, second: string, nik?: string): Promise<string[]> {
  const { ids, keluarga_id } = await createFamily(regency, [
    { nama: first, hubungan_keluarga: 1 },
    { nama: second, hubungan_keluarga: 3, ...(nik && { nik }) },
  ])
  for (const id of ids) await listCitizen(regency, id, '2026-01')
  const said = { status: 'ikut', sumber: 'siks', tanggal_sumber: '2026-10-01', kode_kabkota: '3201' } as const
  const aid = [
    { program: 'BPNT', keluarga_id, individu_id: null },
    { program: 'PKH', keluarga_id, individu_id: null },
    { program: 'PBI', keluarga_id: null, individu_id: ids[0] ?? '' },
  ].map((one) => ({ ...one, ...said, kepesertaan_id: randomUUID() }))
  await storeEarlier(regency, aid)
  return ids
}

const prepare = (peristiwa_id: string, kegiatan = 'kelayakan') =>
  hendra.send(`${PAGE}/preparePenyerahan`, { peristiwa_id, kode_kabkota: '3201', kegiatan })
const take = (id: string, nama: string) =>
  hendra.send(`${PAGE}/${id}/berkas/${nama}`, { isi_tanda: '', tanda: '' })

/** Prepares and delivers the next hand-over. Returns its reports, a line for each programme. */
async function handOver(kegiatan?: string): Promise<string[]> {
  const id = randomUUID()
  if ((await prepare(id, kegiatan)).statusCode !== 200) return []
  const rows: Record<string, string>[] = parse((await take(id, 'mutasi.csv')).body, { columns: true })
  assert.equal((await record(`${PAGE}/recordPenyerahan`, { penyerahan_id: id })).statusCode, 200)
  const shown = [
    'nama_lengkap',
    'peristiwa',
    'tanggal_peristiwa',
    'program',
    'diminta',
    'nama_penerus',
    'nik_penerus',
  ]
  return rows.map((row) => shown.flatMap((name) => row[name] || []).join(' | '))
}

const [karto = ''] = await createRecipients('Karto', 'Sumi', '3201015708910001')

test('a death goes with the next hand-over, once, for each programme, and the widow carries on', async () => {
  await reportDeath(regency, karto, '2026-11-03')
  assert.match(wordsOf(await hendra.browser.get(PAGE)), /Laporan meninggal atau pindah 1 Siapkan sekarang/)
  const carryOn = 'Lanjutkan untuk keluarganya, atas nama penerus | Sumi | 3201015708910001'
  assert.deepEqual(await handOver('pbi'), [
    'Karto | Meninggal | 2026-11-03 | DTKS | Hentikan untuk orang ini',
    'Karto | Meninggal | 2026-11-03 | PBI | Hentikan untuk orang ini',
    `Karto | Meninggal | 2026-11-03 | BPNT | ${carryOn}`,
    `Karto | Meninggal | 2026-11-03 | PKH | ${carryOn}`,
  ])
  assert.deepEqual(await handOver(), [])
})

test('a wrong death is corrected by the next hand-over if it went with one, and else never leaves', async () => {
  await reportAlive(regency, karto)
  const lines = await handOver()
  assert.equal(lines.length, 4)
  for (const line of lines) assert.match(line, /^Karto \| Ralat: masih hidup .* pulihkan/)
  await reportDeath(regency, karto)
  await reportAlive(regency, karto)
  assert.deepEqual(await handOver(), [])
})

test('the month’s page names a report as waiting until its delivery is recorded', async () => {
  const readStep = async () => wordsOf(await hendra.browser.get('/petugas/bulan?langkah=5'))
  const waiting = /(\d+) laporan meninggal atau pindah menunggu/
  const count = async () => Number(waiting.exec(await readStep())?.[1] ?? 0)
  assert.equal(await count(), 0)
  const [individu_id = ''] = await createRecipients('Wiryo', 'Tukinem')
  await reportDeath(regency, individu_id)
  assert.equal(await count(), 1)
  const id = randomUUID()
  await prepare(id)
  assert.equal(await count(), 1)
  await take(id, 'mutasi.csv')
  await record(`${PAGE}/recordPenyerahan`, { penyerahan_id: id })
  assert.equal(await count(), 0)
})

test('a sealed widow is neither named nor cut off, and the pages for typing and the annex hold the report', async () => {
  const [husband = '', wife = ''] = await createRecipients('Darno', 'Ningsih')
  await seal(regency, wife)
  await reportDeath(regency, husband)
  const id = randomUUID()
  await prepare(id)
  const page = wordsOf(await hendra.browser.get(`${PAGE}/${id}/keluarga/1`))
  assert.match(page, /Darno.*Hentikan hanya bila tidak ada anggota keluarga lain/)
  assert.doesNotMatch(page + (await take(id, 'mutasi.csv')).body, /Ningsih/)
  assert.match((await take(id, 'lampiran.pdf')).body, /^%PDF/)
})

test('the proposal of somebody who died does not leave, nor does their death', async () => {
  await reportDeath(regency, endorsed.warga.individu_id)
  assert.equal((await prepare(randomUUID(), 'usulan')).statusCode, 422)
})

test('who moved out of the regency is reported too, and the family that stays keeps its aid', async () => {
  const [individu_id = ''] = await createRecipients('Jaka', 'Wati')
  const move = { individu_id, kode_kabkota_tujuan: '3276', sekeluarga: 'false', mulai: '2026-11-02' }
  const recorded = await record('/petugas/individu/recordPindahKeluar', move)
  assert.equal(recorded.statusCode, 200, wordsOf(recorded))
  await runPindah(regency.setara, actor('sistem'), {})
  const lines = await handOver()
  assert.match(
    lines.join('\n'),
    /Jaka \| Pindah ke Kota Depok \| 2026-11-02 \| DTKS \| Lanjutkan di daerah tujuan/,
  )
  assert.match(lines.join('\n'), /BPNT \| Lanjutkan untuk keluarganya, atas nama penerus \| Wati/)
})

test('the move of somebody sealed is told to nobody', async () => {
  const [individu_id = ''] = await createRecipients('Lastri', 'Yati')
  await seal(regency, individu_id)
  const move = { individu_id, kode_kabkota_tujuan: '3276', sekeluarga: 'false', mulai: '2026-11-02' }
  assert.equal((await record('/petugas/individu/recordPindahKeluar', move)).statusCode, 200)
  await runPindah(regency.setara, actor('sistem'), {})
  assert.deepEqual(await handOver(), [])
})

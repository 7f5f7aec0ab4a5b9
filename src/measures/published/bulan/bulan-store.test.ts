import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type Regency, WINDOW_CLOSED } from '../../../../test/support/regency.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { findBulan, findKabkotaList, findCurrentPeriode } from './bulan-store.ts'
import { countBulan } from './count-bulan.ts'

let testDb: TestDatabase
let regency: Regency
let served: string[]
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(() => testDb.close())

const readBulan = async (kode_kabkota = '3201') => {
  await act(regency, 'sistem', countBulan)
  return findBulan(testDb.db.publik, loadWilayah(), '2026-11', kode_kabkota)
}

test('a month without any work yet: its calendar, and no numbers', async () => {
  const bulan = await readBulan()
  assert.equal(bulan.nama_kabkota, 'Kabupaten Bogor')
  assert.deepEqual([bulan.per_status, bulan.tindakan, bulan.anomali], [[], [], []])
  const usulan = bulan.jendela.find((baris) => baris.kegiatan === 'usulan')
  assert.deepEqual(
    [usulan?.hari_pertama, usulan?.hari_terakhir, usulan?.keadaan],
    ['2026-11-01', '2026-11-17', 'buka'],
  )
  served = await findKabkotaList(testDb.db.publik, '2026-11')
  assert.ok(served.includes('3201'), 'listed without a proposal')
  assert.equal(await findCurrentPeriode(testDb.db.publik), '2026-11')
})

test('counts under ten are not shown: no status, no act, and nobody’s name', async () => {
  await createCase(regency, 'Sariyem', 'diajukan')
  await createCase(regency, 'Slamet Riyadi', 'diajukan')
  await createCase(regency, 'Yohana Wenda', 'layak')
  await createCase(regency, 'Ujang', 'tidak_layak')
  const bulan = await readBulan()
  assert.deepEqual([bulan.per_status, bulan.tindakan], [[], []], 'four are too few to be told of in any way')
  assert.deepEqual(await findKabkotaList(testDb.db.publik, '2026-11'), served)
  assert.deepEqual(await findKabkotaList(testDb.db.publik, '2026-10'), served)
  await testDb.setJam('2026-12-02T09:00:00+07:00')
  assert.equal(await findCurrentPeriode(testDb.db.publik), '2026-12', 'nor do they choose the month')
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const { rows } = await testDb.owner.query('select isi from angka_berjalan')
  const empty = { per_status: [], tindakan: [], anomali: [], pemadanan: null }
  assert.deepEqual(rows, [{ isi: empty }], 'nor are they written down')
})

test('counts from ten to nineteen are shown as ten, in the order of the flow; the acts by day', async () => {
  for (let at = 0; at < 8; at++) await createCase(regency, `Warga ${'ABCDEFGH'[at]}`, 'diajukan', 'langsung')
  for (let at = 0; at < 18; at++)
    await createCase(regency, `Orang ${'ABCDEFGHIJKLMNOPQR'[at]}`, 'layak', 'langsung')
  const bulan = await readBulan()
  assert.deepEqual(bulan.per_status, [
    { status: 'diajukan', jumlah: 10 },
    { status: 'layak', jumlah: 10 },
  ])
  const acts = new Map(bulan.tindakan.map((row) => [row.tindakan, row.jumlah]))
  assert.equal(acts.get('submitUsulan'), 30)
  assert.equal(acts.has('confirmTidakLayak'), false)
  assert.ok(bulan.tindakan.every((row) => row.tanggal === '2026-11-10'))
  await createCase(regency, 'Warga I', 'diajukan', 'langsung')
  assert.deepEqual((await readBulan()).per_status, bulan.per_status, 'one more tells nothing')
  await createCase(regency, 'Orang S', 'layak', 'langsung')
  assert.equal((await readBulan()).per_status[1]?.jumlah, 20)
})

test('another regency shows none of it', async () => {
  const bulan = await readBulan('3202')
  assert.deepEqual([bulan.per_status, bulan.tindakan, bulan.anomali], [[], [], []])
})

test('anomalies count each case once, and ignore soft hints', async () => {
  await testDb.owner.query(
    `insert into anomali (anomali_id, perkara_id, kode, kolom, keras, sumber, kode_kabkota)
     select gen_random_uuid(), perkara_id, kode, 'nik', kode <> 'GANDA', 'impor', kode_kabkota
     from (select *, row_number() over (order by perkara_id) as n from perkara) p,
       unnest(array['A13', 'A13', 'A01', 'GANDA']) kode
     where n <= case kode when 'A13' then 10 when 'A01' then 9 else 20 end`,
  )
  assert.deepEqual((await readBulan()).anomali, [{ kode: 'A13', jumlah: 10 }])
})

test('matching with the civil registry: numbers of the last finished round, small ones hidden', async () => {
  assert.equal((await readBulan()).pemadanan, null)
  const round = (selesai: string, ringkasan: object) =>
    testDb.owner.query(
      `insert into pemadanan_putaran (putaran_id, jenis, semua, mulai_pada, selesai_pada, ringkasan, kode_kabkota)
       values (gen_random_uuid(), 'malam', false, $1, $1, $2, '3201')`,
      [selesai, ringkasan],
    )
  await round('2026-11-05T02:00:00+07:00', { padan: 1 })
  await round('2026-11-30T23:59:59+07:00', {
    padan: 800,
    padan_sebagian: 90,
    meninggal: 4,
    tanpa_dokumen: 20,
  })
  await round('2026-12-01T00:00:00+07:00', { padan: 2 })
  assert.deepEqual((await readBulan()).pemadanan, [
    { kelompok: 'padan', jumlah: 800 },
    { kelompok: 'sebagian', jumlah: 90 },
    { kelompok: 'lain', jumlah: 20 },
  ])
})

test('after the window closes, the calendar says so', async () => {
  await testDb.setJam(WINDOW_CLOSED)
  assert.ok((await readBulan()).jendela.every((baris) => baris.keadaan === 'tutup'))
})

test('at the end of the next month a month still has its acts', async () => {
  const { tindakan } = await readBulan()
  assert.ok(tindakan.length > 0)
  await testDb.setJam('2026-12-31T09:00:00+07:00')
  assert.deepEqual((await readBulan()).tindakan, tindakan)
})

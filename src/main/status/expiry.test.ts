import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createServer } from 'node:tls'
import { Reader } from '../../../test/support/browser.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createMitra } from '../../../test/support/aid/mitra.ts'
import { act, createRegency } from '../../../test/support/regency.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { addLembaga, addPendamping } from '../../fieldwork/pendamping/pendamping-command.ts'
import { addPetugas, tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { createPenugasan } from '../../core/petugas/petugas-store.ts'
import { certificateOf, keyOf, type Party } from '../../demo/simulasi/example-signer.ts'
import { explain } from '../adapters/explain.ts'
import type { Config } from '../settings/config.ts'
import { formatChecks } from './check.ts'
import { judgeStatus } from './judge-status.ts'
import { readFolders } from './read-folders.ts'
import { readRecords } from './read-records.ts'

const testDb = await createTestDatabase()
const { owner } = testDb
const regency = await createRegency(testDb)
const { app, whole } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const kunci = await createMitra(regency)
const token = await tokenPetugas(whole, 'budi', 100)
const ENDING: Party = { nama: 'localhost', oleh: null, tahun: [2021, 2027] }

/** The check as the command prints it on this day. */
async function readOn(day: string, settings: Partial<Config> = {}): Promise<string> {
  await testDb.setJam(`${day}T10:00:00+07:00`)
  const records = await readRecords(whole.db.pools.pekerja, { ...whole.config, ...settings })
  const checks = judgeStatus(whole, records, await readFolders(whole.config), { hasNames: true })
  return formatChecks(checks.filter(({ id }) => id === 'expiry'))
}

test('a token is announced from 31 days before its end to a week after, until it has a successor', async () => {
  assert.match(await readOn('2027-01-17'), /\[baik\]/)
  assert.match(
    await readOn('2027-01-18'),
    /\[periksa\][^]*1 token habis mulai 18 Februari 2027. Buat token baru.*\s+2027-02-18 budi/,
  )
  assert.match(await readOn('2027-02-26'), /\[baik\]/)
  assert.match(await readOn('2027-02-25'), /1 token/)
  await tokenPetugas(whole, 'budi', 30)
  assert.match(await readOn('2027-02-25'), /\[baik\]/)
})

test('an expired token or key says so at every door, with the status and code of an unknown one', async (t) => {
  const ask = (url: string, secret: string, accept = '*/*') =>
    app.inject({ url, headers: { authorization: `Bearer ${secret}`, accept } })
  const { status, code, title, detail } = (await ask('/petugas', token)).json()
  assert.deepEqual([status, code, title], [401, 'sesi.tidak_ada', 'Token ini kedaluwarsa pada 2027-02-18.'])
  assert.match(detail, /token baru/)
  assert.match((await ask('/petugas', token, 'text/html')).body, /Token ini kedaluwarsa/)
  assert.equal((await ask('/petugas', `setara_${'A'.repeat(43)}`)).json().title, 'Anda belum masuk.')
  const practice = createWholeApp(regency, 'latihan').app
  t.after(() => practice.close())
  assert.match(
    (await new Reader(practice).post('/petugas/masuk/token', { token })).body,
    /Token ini kedaluwarsa/,
  )
  await owner.query(`update mitra_kunci set kedaluwarsa = '2027-02-01T05:00Z'`)
  const partner = (await ask('/mitra/izin', kunci)).json()
  assert.deepEqual([partner.status, partner.code], [401, 'mitra.kunci_salah'])
  assert.match(partner.title, /tidak berlaku lagi sejak 2027-02-01/)
})

test('permits, appointments and accreditations are announced until they are renewed', async () => {
  await owner.query(`update penugasan set sampai = '2027-07-01' where peran = 'dpo'`)
  await owner.query(`insert into lembaga (lembaga_id, nama, dasar, mulai, sampai, kecamatan, kode_kabkota)
    values (gen_random_uuid(), 'Yayasan Contoh', 'SK 1', '2026-01-01', '2027-07-01', '{320101}', '3201')`)
  assert.match(await readOn('2027-05-30'), /\[baik\]/)
  assert.match(await readOn('2027-05-31'), /bank-contoh[^]*intan: dpo[^]*Yayasan Contoh/)
  const { mitra_id } = (await owner.query('select mitra_id from mitra')).rows[0]
  await createMitra(regency, { mitra_id, hari_terakhir: '2027-10-31' })
  await act(regency, 'sistem', (a) =>
    createPenugasan(a, {
      petugas_id: regency.petugas.intan,
      peran: 'dpo',
      kode_wilayah: '3201',
      mulai: '2027-07-01',
      sampai: null,
      dasar: 'SK 2',
    }),
  )
  assert.doesNotMatch(await readOn('2027-05-31'), /bank-contoh|intan/)
})

test('a companion is announced until the command that the warning names has extended her term', async () => {
  const lembaga = await addLembaga(whole, { nama: 'Rumah Melati', dasar: 'SK 3', kecamatan: ['320101'] })
  const rina = { nama: 'Rina', lembaga, tanggal_kode_etik: '2026-01-01' }
  const { pendamping_id } = await addPendamping(whole, { ...rina, sampai: '2027-09-01' })
  await addPendamping(whole, rina)
  assert.match(await readOn('2027-08-15'), /setara pendamping tambah.*\s+2027-09-01 Rina/)
  await addPendamping(whole, { ...rina, sampai: '2028-09-01' })
  assert.doesNotMatch(await readOn('2027-08-15'), /Rina/)
  await testDb.setJam('2027-09-02T10:00:00+07:00')
  assert.deepEqual((await owner.query('select pendamping_id from pendamping_kini')).rows, [{ pendamping_id }])
})

test('a term that would end before its start is refused with a next step', async () => {
  const term = { nama: 'Wati', dasar: 'SK 4', mulai: '2027-02-01', sampai: '2027-01-01' }
  for (const add of [
    () => addLembaga(whole, { ...term, kecamatan: ['320101'] }),
    () => addPendamping(whole, { ...term, lembaga: 'Rumah Melati', tanggal_kode_etik: '2026-01-01' }),
    () => addPetugas(whole, { ...term, peran: 'verifikator', wilayah: '3201' }),
  ])
    assert.match(await add().then(String, explain), /sesudah tanggal mulai\.\nPeriksa/)
})

test('the last year of a programme made by form is announced until its owner drafts the next', async () => {
  const make = (desa: string, tahun: number, nomor: number, nama: string, state = 'draf') =>
    owner.query(
      `insert into anggaran (anggaran_id, program, nama, kode_desa, unit, nilai, pagu, mulai, bulan_tahap, jumlah_tahap,
         ditetapkan, dibuang, kode_kabkota)
       values (gen_random_uuid(), $1, $2, $3, 'keluarga', 1, 12, $4, 1, 12, $5, $6, '3201')`,
      [`D${desa}_${tahun}_${nomor}`, nama, desa, `${tahun}-01`, state === 'ditetapkan', state === 'dibuang'],
    )
  await make('3201011003', 2026, 1, 'BLT Dana Desa 2026', 'ditetapkan')
  await make('3201011003', 2026, 2, 'Beasiswa')
  await make('3201011003', 2027, 1, 'BLT Dana Desa 2027', 'dibuang')
  await make('3201011003', 2027, 2, 'Bantuan lansia')
  await make('3201011004', 2027, 1, 'BLT Dana Desa 2027')
  assert.match(await readOn('2026-11-30'), /\[baik\]/)
  assert.match(await readOn('2026-12-01'), /1 program daerah .*\s+2027-01-01 D3201011003_2026_1: BLT/)
  await make('3201011003', 2027, 3, 'BLT dana desa 2027')
  assert.match(await readOn('2026-12-01'), /\[baik\]/)
})

test('the last file of a programme is announced, but not the unused example', async () => {
  assert.match(await readOn('2026-12-15'), /\[baik\]/)
  await owner.query(`insert into penetapan_program (periode, program, kuota, dipegang, penerima, kode_kabkota)
    values ('2026-11', 'BLT_DESA', 1, 0, 0, '3201')`)
  assert.match(await readOn('2026-12-15'), /1 berkas program .*\s+2027-01-01 BLT_DESA/)
})

test('the certificates of signer, registry, root and site are announced', async (t) => {
  const pem = `${keyOf(ENDING).export({ type: 'pkcs8', format: 'pem' })}${certificateOf(ENDING)}`
  const file = join(whole.config.data, 'ending.pem')
  writeFileSync(file, pem)
  const site = createServer({ cert: pem, key: pem }, (socket) => socket.on('error', () => {}).end())
  await new Promise<void>((done) => site.listen(0, 'localhost', done))
  t.after(() => site.close())
  const alamat = `https://localhost:${(site.address() as AddressInfo).port}`
  await owner.query(
    `insert into penandatangan (penandatangan_id, nama, jabatan, dasar, mulai, sertifikat, sidik_kunci, kode_kabkota)
     values (gen_random_uuid(), 'Surya', 'kepala_daerah', 'SK 1', '2025-01-01', $1, repeat('a', 64), '3201')`,
    [certificateOf(ENDING).raw],
  )
  const settings = { alamat, akar_psre: file, dukcapil_url: alamat, dukcapil_sertifikat: file }
  assert.match(await readOn('2026-11-30', settings), /\[baik\]/)
  assert.match(
    await readOn('2026-12-01', settings),
    /\[periksa\][^]*Surya[^]*Dukcapil[^]*PSrE[^]*Sertifikat situs/,
  )
  assert.match(await readOn('2027-01-02', settings), /\[gangguan\]/)
})

test('a year without a decree of holidays is announced until officers enter it', async () => {
  assert.match(await readOn('2027-11-30'), /\[baik\]/)
  assert.match(await readOn('2027-12-01'), /Mulai 1 Januari 2028 hari libur/)
  await owner.query(
    `insert into hari_libur (peristiwa_id, tanggal, kode_wilayah, libur, nama, dasar, petugas_id)
     values (gen_random_uuid(), '2028-02-28', '3201', true, 'Cuti bersama', 'SKB', $1)`,
    [regency.petugas.agus],
  )
  assert.match(await readOn('2027-12-01'), /\[baik\]/)
})

test('the end of the calendar and of the partitions is announced', async () => {
  assert.doesNotMatch(await readOn('2035-11-30'), /jadwal/)
  assert.match(await readOn('2035-12-01'), /2036-01-01 jendela_hari\s+2036-01-01 penetapan_butir$/m)
})

test('the browser may take as long for a passkey as its challenge lasts', async () => {
  const { timeout } = JSON.parse((await new Reader(app).post('/petugas/masuk/kunci/mulai')).body)
  const { rows } = await owner.query(
    'select extract(epoch from max(kedaluwarsa) - jam())::float8 as left_s from tantangan',
  )
  assert.equal(timeout / 60_000, Math.round(rows[0].left_s / 60))
})

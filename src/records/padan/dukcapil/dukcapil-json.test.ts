import assert from 'node:assert/strict'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { after, test } from 'node:test'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, actor, createRegency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { correctIndividu } from '../perbaikan/correct-individu.ts'
import { createDukcapilClient } from './dukcapil-client.ts'
import { comparePadan, type PersonAsked, type StatusPadan } from '../pemadanan.ts'
import { runPutaran } from '../run-round.ts'
import { PADAN_VALIDITY } from '../tasks.ts'

const SITI: PersonAsked = {
  nik: '3201015708610001',
  no_kk: '3201010101100001',
  nama_lengkap: 'Siti Aminah',
  tanggal_lahir: '1961-08-17',
  presisi_tanggal: 'hari',
  jenis_kelamin: 'P',
  nama_ibu_kandung: null,
}
const AGREED = { NAMA_LGKP: 'Sesuai (100)', TGL_LHR: 'Sesuai', JENIS_KLMIN: 'Sesuai' }
const DATA = { NAMA_LGKP: 'SITI AMINAH', TGL_LHR: '17-08-1961', JENIS_KLMIN: 'Perempuan' }

let rows: readonly object[] = []
const server = createServer((_, response) => {
  const content = rows.map((row) => ({ NIK: SITI.nik, ...row }))
  response.setHeader('content-type', 'application/json').end(JSON.stringify({ content }))
})
await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
const testDb = await createTestDatabase()
after(async () => {
  server.close()
  await testDb.close()
})

function clientOf(kontrak: 'data' | 'cocok', ...answer: readonly object[]) {
  rows = answer
  return createDukcapilClient({ url, kontrak, timeoutMs: 30_000, tries: 1 })
}

async function ask(kontrak: 'data' | 'cocok', ...answer: readonly object[]): Promise<StatusPadan> {
  const jawaban = (await clientOf(kontrak, ...answer)([SITI])).get(SITI.nik)
  assert.ok(jawaban)
  return comparePadan(SITI, jawaban).status
}

test('a match needs "Sesuai" for the name and the birth date, and no flag that cannot be read', async () => {
  const wanted: [object, StatusPadan][] = [
    [{}, 'padan'],
    [{ NAMA_LGKP: ' SESUAI (97,5) ', NO_KK: null }, 'padan'],
    [{ NAMA_LGKP: 'Tidak Sesuai ' }, 'tidak_padan'],
    [{ NAMA_LGKP: 'Tidak Sesuai (12.5)' }, 'tidak_padan'],
    [{ NAMA_LGKP: 'Tidak  Sesuai (86.7)' }, 'padan_sebagian'],
    [{ NAMA_LGKP: null }, 'belum_dicek'],
    [{ TGL_LHR: undefined }, 'belum_dicek'],
    [{ JENIS_KLMIN: 'X' }, 'belum_dicek'],
    [{ NO_KK: false }, 'belum_dicek'],
  ]
  for (const [change, status] of wanted)
    assert.equal(await ask('cocok', { ...AGREED, ...change }), status, JSON.stringify(change))
  assert.equal(await ask('cocok', {}), 'layanan_gangguan')
})

test('data without a name, or with a value that cannot be read, are no match', async () => {
  const wanted: [object, StatusPadan][] = [
    [{}, 'padan'],
    [{ JENIS_KLMIN: 'Wanita', NO_KK: 0 }, 'padan'],
    [{ JENIS_KLMIN: 'Pria' }, 'padan_sebagian'],
    [{ NAMA_LGKP: '' }, 'belum_dicek'],
    [{ NAMA_LGKP: 'Sesuai (100)' }, 'belum_dicek'],
    [{ TGL_LHR: '03/04/70' }, 'belum_dicek'],
  ]
  for (const [change, status] of wanted)
    assert.equal(await ask('data', { ...DATA, ...change }), status, JSON.stringify(change))
  assert.equal(await ask('data', {}), 'layanan_gangguan')
})

test('a remark about the person counts; one about the office, or an unknown one, is an outage', async () => {
  const wanted: [string, StatusPadan][] = [
    ['Data Ditemukan', 'padan'],
    ['Data Ditemukan, Meninggal Dunia', 'meninggal'],
    ['Data Ditemukan, Data Ganda', 'ganda'],
    ['Data Tidak Ditemukan, NIK tidak terdapat di database Kependudukan', 'nik_tidak_ditemukan'],
    ['Data Tidak Ditemukan, NIK tidak sesuai format Dukcapil', 'nik_tidak_ditemukan'],
    ['Data Ditemukan, Status Non Aktif silahkan hubungi Dinas Dukcapil', 'nik_nonaktif'],
    ['Login Gagal', 'layanan_gangguan'],
    ['Kuota Akses Hari ini telah Habis', 'layanan_gangguan'],
    ['IP Address Tidak Sesuai', 'layanan_gangguan'],
    ['IP Client  Tidak terdaftar', 'layanan_gangguan'],
    ['User tidak ditemukan', 'layanan_gangguan'],
    ['Akun diblokir', 'layanan_gangguan'],
  ]
  for (const [RESPON, status] of wanted) {
    assert.equal(await ask('cocok', { ...AGREED, RESPON }), status, RESPON)
    assert.equal(await ask('data', { ...DATA, respon: RESPON }), status, RESPON)
  }
  assert.equal(await ask('data', { ...DATA, RESPONSE_CODE: 11 }), 'meninggal')
  assert.equal(await ask('data', { ...DATA, RESPONSE_CODE: '05' }), 'layanan_gangguan')
  assert.equal(await ask('data', { RESPON: 'Login Gagal' }, DATA), 'layanan_gangguan')
})

test('a match of the old reader is asked again in the next round, and the case stays where it is', async () => {
  const regency = await createRegency(testDb)
  const { perkara_id, warga } = await createCase(regency, 'Siti Aminah', 'lolos')
  await act(regency, 'rina', (a) => correctIndividu(a, warga.individu_id, { nik: SITI.nik }))
  const round = async (nama: string, answer: object) => {
    const deps = { ...regency.setara, findDukcapil: clientOf('cocok', answer), masa: PADAN_VALIDITY }
    const input = { putaran_id: uuidFrom(nama), kode_kabkota: '3201', jenis: 'malam', semua: false } as const
    await runPutaran(deps, actor('sistem'), input)
    return (await testDb.owner.query('select status_padan from individu')).rows[0].status_padan
  }
  const differing = { ...AGREED, NAMA_LGKP: 'Tidak Sesuai (12.5)' }
  assert.equal(await round('first', AGREED), 'padan')
  assert.equal(await round('still valid', differing), 'padan')
  // as the migration leaves every stored result
  await testDb.owner.query('update padan_individu set tanggal_jawaban = null')
  assert.equal(await round('outage', { RESPON: 'Login Gagal' }), 'padan')
  assert.equal(await round('again', differing), 'tidak_padan')
  assert.equal((await readCase(regency, perkara_id)).status, 'lolos')
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { findWords } from '../../../platform/lib/language.ts'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { act, createRegency, DESA, DESA_LAIN } from '../../../../test/support/regency.ts'
import { findKantorDesa, listKantor } from '../../../core/petugas/kantor-store.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { STAGES } from './desa-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
after(() => app.close())
const ask = clientOf(app)

await createCase(regency, 'Bu Sariyem', 'daftar_awal')
await createCase(regency, 'Pak Karto', 'tidak_disepakati')
await createCase(regency, 'Mama Yohana', 'diajukan', 'desa', DESA_LAIN)
await createCase(regency, 'Sri Wahyuni', 'diajukan', 'khusus')
const dewi = await createCase(regency, 'Dewi Lestari', 'tidak_disepakati')
await act(regency, 'sistem', (a) =>
  sealIndividu(a, { ...dewi.warga, sumber: 'warga', tanggal_sumber: '2026-11-02' }),
)

const NAMES = ['Bu Sariyem', 'Pak Karto', 'Mama Yohana', 'Sri Wahyuni', 'Dewi Lestari']
/** The people named on a page. */
async function namesOn(url: string, who: 'rina' | 'mimin' = 'rina'): Promise<string[]> {
  const { statusCode, body } = await ask(who, 'GET', url)
  assert.equal(statusCode, 200, body)
  return NAMES.filter((nama) => body.includes(nama))
}

test('each status of a proposal has a text in plain words, and belongs to one place', () => {
  const statuses = [...new Set(usulan.steps.map(({ ke }) => ke))].toSorted()
  assert.deepEqual(Object.values<readonly string[]>(STAGES).flat().toSorted(), statuses)
  assert.deepEqual(
    statuses.filter((status) => findWords(`jadinya.${status}`) === undefined),
    [],
  )
})

test('an operator finds the proposals of the village, except those of sealed people and on the special path', async () => {
  assert.deepEqual(await namesOn('/petugas/desa'), ['Bu Sariyem', 'Pak Karto'])
  const { body } = await ask('rina', 'GET', '/petugas/desa')
  assert.equal(body.split('/petugas/kasus/').length - 1, 2, 'not even a row without a name')
  assert.deepEqual(await namesOn('/petugas/desa', 'mimin'), ['Mama Yohana'])
  assert.deepEqual(await namesOn('/petugas/desa?cari=SARI&tempat=&periode='), ['Bu Sariyem'])
  assert.deepEqual(await namesOn('/petugas/desa?tempat=belum'), ['Pak Karto'])
  assert.deepEqual(await namesOn('/petugas/desa?periode=2026-10'), [])
  assert.match((await ask('rina', 'GET', '/petugas/desa')).body, /Menunggu musyawarah desa/)
  assert.equal((await ask('budi', 'GET', '/petugas/desa')).statusCode, 403)
})

test('before the meeting is recorded, its decisions lead to where that is done', async () => {
  await createCase(regency, 'Bu Awal', 'daftar_awal', 'desa', DESA_LAIN)
  const { body } = await ask('mimin', 'GET', '/petugas/usulan/decideMusyawarah')
  assert.match(body, /Catat dulu siapa yang hadir[^<]*<a href="\/petugas\/musyawarah">/)
  assert.doesNotMatch(body, /<input[^>]*name="musyawarah_id"/)
})

test('somebody at the counter is proposed for the village’s list and gets the ticket; sent twice it is one proposal', async () => {
  const url = '/petugas/desa/startUsulan'
  const typed: [string, string][] = [
    ['kode_desa', DESA],
    ['nama_lengkap', 'Mbah Warsih'],
  ]
  const wrong = fillForm(app, 'rina', url, [...typed, ['nik', '0000000000000000']])
  await assert.rejects(wrong, /NIK/, 'a NIK that can’t be one is to be mended')
  const ids: [string, string] = ['peristiwa_id', '01a1c32f-0100-7a53-995a-09920b6b65a9']
  const [first, again] = [
    await fillForm(app, 'rina', url, [...typed, ids]),
    await fillForm(app, 'rina', url, [...typed, ids]),
  ]
  const tiketOf = ({ body }: { body: string }) => /3201[0-9A-Z]{8}/.exec(body)?.[0]
  assert.ok(tiketOf(first))
  assert.match(first.body, /untuk orangnya sekarang: PIN-nya tidak ditampilkan lagi/)
  assert.equal(tiketOf(again), tiketOf(first))
  const { body } = await ask('rina', 'GET', '/petugas/desa?cari=warsih')
  assert.equal(body.split('Mbah Warsih').length, 2)
})

test('the village writes down how people reach its office, and they read it; another village can’t', async () => {
  const url = '/petugas/desa/recordKantorDesa'
  assert.match((await ask('rina', 'GET', '/petugas/desa')).body, /Warga belum tahu alamat/)
  const typed: [string, string][] = [
    ['kode_desa', DESA],
    ['nama_kantor', 'Kantor Kelurahan Pondok Rajeg'],
    ['alamat_kantor', 'Jalan Balai 1'],
    ['jam_buka', 'Senin sampai Jumat'],
    ['nomor_telepon', '(021) 875-0001'],
  ]
  await fillForm(app, 'rina', url, typed)
  assert.match(
    (await ask('rina', 'GET', '/petugas/desa')).body,
    /Warga membaca: Kantor Kelurahan Pondok Rajeg/,
  )
  const shown = await findKantorDesa(testDb.db.publik, DESA)
  assert.deepEqual([shown?.alamat_kantor, shown?.nomor_telepon], ['Jalan Balai 1', '0218750001'])
  assert.deepEqual(await listKantor(testDb.db.publik), [], 'it is no social office')
  await assert.rejects(fillForm(app, 'mimin', url, typed))
  assert.equal(await findKantorDesa(testDb.db.publik, DESA_LAIN), null)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporClient, fieldsOf, fileForm, resultsOf } from '../../../../test/support/files/impor.ts'
import { act, createRegency, DESA, type OfficerName } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { approveImpor } from '../register/approve-impor.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { close, drain, form, get, submit } = await createImporClient(regency)
after(async () => {
  await close()
  await testDb.close()
})

type Fields = Record<string, string>
const REGISTER = { tujuan: 'register', asal: 'Desa', tanggal: '2026-11-01' }
const ELSEWHERE = '3201011002'
const HEAD = 'nik,nama_lengkap,tanggal_lahir,kode_desa,alamat'
const WARSIH = `3201014103700001,Warsih,1970-03-01,${DESA},Kp. Satu`
const DARMI = `3201014204710002,Darmi,1971-04-02,${DESA},Kp. Dua`
const KARTO = `,Kartowiryo,1940-05-03,${DESA},Kp. Dua`
const ENAH = `3201014406730004,Enah,1973-06-04,${DESA},Kp. Dua`

/** Sends a file, and returns what can be done with its sheet. */
async function upload(lines: readonly string[], purpose: Fields = REGISTER, who: OfficerName = 'agus') {
  const sent = await form(fileForm('daftar.csv', `${lines.join('\n')}\n`, purpose), who)
  const at = String(sent.headers.location)
  const impor_id = at.split('/').at(-2) ?? ''
  let { body } = await get(at, who)
  return {
    at,
    first: body,
    async look(fields: Fields): Promise<string> {
      ;({ body } = await submit(at, { ...fieldsOf(body), tampilkan: '0.1.', ...fields }, who))
      return body
    },
    async store() {
      assert.equal((await submit(at, fieldsOf(body), who)).statusCode, 303)
      await drain()
      const approval: object = { peristiwa_id: uuidFrom(impor_id), impor_id }
      if (purpose['tujuan']) await act(regency, who, (own) => approveImpor.call(own, approval))
      await drain()
      return (await get(`/impor/${impor_id}`, who)).json()
    },
  }
}

const told = (body: string): string[] => Object.values(resultsOf(body))
const marked = (body: string) => [...body.matchAll(/<td class="marked[^>]*>([^<]*)/g)].map(([, cell]) => cell)
const count = async (from: string): Promise<number> =>
  (await testDb.owner.query(`select count(*)::int as n from ${from}`)).rows[0].n

const residents = await upload([HEAD, WARSIH, DARMI, KARTO, ENAH])
await residents.store()

test('each row says what storing then does with it; looking only logs who was compared', async () => {
  const counts = () =>
    Promise.all(['individu', 'impor_beda', `audit where jenis = 'individu.open'`].map(count))
  const [people, differences, opened = 0] = await counts()
  const sarno = `3201010507740005,Sarno,1974-07-05,${DESA},<b>=1+1</b>`
  const sheet = await upload([
    HEAD,
    WARSIH,
    DARMI.replace('Kp. Dua', 'Jl. Mawar'),
    KARTO,
    ENAH,
    sarno,
    sarno,
    `12345,Tarmi,1975-08-06,${DESA},`,
    ',Jumadi,1976-09-07,3204052001,',
    `3201010810770008,,1977-10-08,${DESA},`,
  ])
  assert.deepEqual(told(sheet.first), [
    'Sama',
    'Berubah: alamat',
    'Sama',
    'Sama',
    'Baru',
    'Ikut: sudah ada di baris sebelumnya',
    'Baru: periksa NIK',
    'Perlu dilihat: di luar wilayah Anda',
    'Perlu dilihat: tanpa nama',
  ])
  assert.deepEqual(marked(sheet.first), ['Jl. Mawar', '12345', '3204052001', ''])
  assert.match(sheet.first, /<td>&lt;b>=1\+1&lt;\/b><\/td>/)
  assert.deepEqual(await counts(), [people, differences, opened + 4])
  const { jumlah_tersimpan, jumlah_ditolak, ringkasan } = await sheet.store()
  assert.deepEqual([jumlah_tersimpan, jumlah_ditolak, ringkasan.sama, ringkasan.berubah], [2, 2, 3, 1])
})

test('read again, a stored file finds its own people, also one without a NIK', async () => {
  assert.deepEqual(told((await get(residents.at, 'agus')).body), ['Sama', 'Sama', 'Sama', 'Sama'])
})

test('the results follow what the list is said to be', async () => {
  const lines = [HEAD, ENAH, `3201010911780009,Ngadiman,1978-11-09,${DESA},`]
  const sheet = await upload(lines)
  assert.deepEqual(told(await sheet.look({ daftar: 'pkh' })), ['Berubah: PKH', 'Baru: PKH'])
  assert.deepEqual(told(await sheet.look({ daftar: 'meninggal' })), [
    'Berubah: dilaporkan meninggal',
    'Tidak ikut: tidak ditemukan di register',
  ])
  const proposals = await upload([...lines, ENAH], {}, 'rina')
  assert.deepEqual(told(proposals.first), [
    'Sama: ikut diusulkan',
    'Baru',
    'Tidak ikut: sudah ada di baris sebelumnya',
  ])
  assert.equal((await proposals.store()).jumlah_tersimpan, 2)
})

test('a file of deciles tells whose decile is new, the same or changed', async () => {
  const ranks = (...rows: string[]) => upload([`${HEAD},desil`, ...rows], { ...REGISTER, tujuan: 'desil' })
  const known = await upload([
    `${HEAD},desil`,
    `3201011001600011,Paimin,1960-01-10,${DESA},,2`,
    `3201011102610012,Sukardi,1961-02-11,${DESA},,2`,
  ])
  await known.store()
  const sheet = await ranks(
    '3201011001600011,,,,,2',
    '3201011102610012,,,,,5',
    `${WARSIH},1`,
    '3201011203620013,,,,,1',
  )
  assert.deepEqual(told(sheet.first), [
    'Sama',
    'Berubah: desil',
    'Baru: desil',
    'Perlu dilihat: keluarganya tidak ditemukan',
  ])
  assert.deepEqual((await sheet.store()).ringkasan, { sama: 1, berubah: 1, baru: 1, tak_ada: 1 })
})

test('a sheet is the same with and without a sealed person, and for a village without another’s people', async () => {
  const hiding = `3201015304800021,Lasmini,1980-04-13,${DESA},Kp. Lima`
  const stranger = `3201015405810022,Ponirah,1981-05-14,${ELSEWHERE},Kp. Enam`
  const probe = (row: string): string[] => {
    const [nik, nama, lahir] = row.split(',')
    const guesses = [`${nik},${nama}`, `${nik},`, `,${nama}`, `${nik},${nama} (alm)`]
    return guesses.map((who) => `${who},${lahir},${DESA},Kp. Lain,3`)
  }
  const lines = [`${HEAD},desil`, ...probe(hiding)]
  const sheets = [
    await upload([...lines, ...probe(stranger)], {}, 'rina'),
    await upload([HEAD, hiding.replace('Lasmini', 'Tukiyem'), stranger], {}, 'rina'),
    await upload(lines),
    await upload(lines, { ...REGISTER, tujuan: 'desil' }),
    await upload(['nik,nama_lengkap', '3201015304800021,Lasmini', '3201015304800021,']),
    await upload(['nik,Klien', '3201015304800021,Lasmini']),
  ]
  const look = () => Promise.all(sheets.map((sheet) => sheet.look({})))
  const before = await look()
  assert.deepEqual(
    before.map((body) => told(body).length),
    [8, 2, 4, 4, 2, 1],
  )
  await (await upload([`${HEAD},tersegel`, `${hiding},sendiri`, `${stranger},`])).store()
  assert.equal(await count(`individu where protection_level = 'tersegel'`), 1)
  assert.deepEqual(await look(), before)
})

test('the form of a sheet with 500 columns can be sent', async () => {
  const more = Array.from({ length: 495 }, (_, n) => `tanya_${n}`)
  const rows = [WARSIH, ENAH, KARTO].map((row, n) => row + (n ? ',merah' : ',biru').repeat(more.length))
  const { at, first } = await upload([`${HEAD},${more.join()}`, ...rows])
  assert.deepEqual(told(first), ['Sama', 'Sama', 'Sama'])
  assert.equal((await submit(at, fieldsOf(first), 'agus')).statusCode, 303)
})

test('paging keeps the answers, and a row far down knows those above', async () => {
  const twice = `3201011506820031,Wagiran,1982-06-15,${DESA},`
  const sheet = await upload([
    HEAD,
    twice,
    ...Array<string>(5_000).fill(',,,,'),
    DARMI.replace('Dua', 'Tujuh'),
    twice,
  ])
  assert.deepEqual(resultsOf(await sheet.look({ tampilkan: '0.5001.berubah' })), { 5003: 'Berubah: alamat' })
  assert.deepEqual(resultsOf(await sheet.look({ 'kolom.4': '' })), { 2: 'Baru' })
  assert.deepEqual(told(await sheet.look({ tampilkan: '0.5001.' })), [
    'Sama',
    'Ikut: sudah ada di baris sebelumnya',
  ])
})

test('a file that would be refused says so, and calls nobody new', async () => {
  const { first } = await upload([HEAD, WARSIH, `3.20101E+15,Rusak,1980-01-01,${DESA},`])
  assert.match(first, /rusak oleh aplikasi lembar kerja/)
  assert.deepEqual(new Set(told(first)), new Set(['Perlu dilihat: berkas belum bisa dipakai']))
})

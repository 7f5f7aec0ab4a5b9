import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { csvOf, inventFamilies, tableOf, xlsxOf } from '../../../../test/support/aid/invented-lists.ts'
import { createImporClient, fieldsOf, fileForm, resultsOf } from '../../../../test/support/files/impor.ts'
import { act, actor, createRegency, DESA, type OfficerName } from '../../../../test/support/regency.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { continueImpor } from '../impor-jobs.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { accept, app, as, close, deps, drain, form, get, submit } = await createImporClient(regency)
after(async () => {
  await close()
  await testDb.close()
})

/** A list of aid from the village of Pondok Rajeg: titles, numbered columns, and dates with the month first. */
const aidList = (...people: string[]) => `BNBA BLT DESA TAHUN 2023;;;;
;;;;
NO;NO KTP;NAMA PENERIMA;TGL LAHIR;JK
1;2;3;4;5
${people.join('\n')}
`
const send = async (file: string, nama?: OfficerName) => {
  const sent = await form(fileForm('bnba.csv', file), nama)
  assert.equal(sent.statusCode, 303, sent.body)
  return String(sent.headers.location)
}
const store = async (file: string) => String((await accept(fileForm('bnba.csv', file))).headers.location)
const people = async (...names: string[]) =>
  (
    await testDb.owner.query(
      `select nama_lengkap, tanggal_lahir::text as lahir, jenis_kelamin, kode_desa from individu
       where nama_lengkap = any ($1) order by nama_lengkap`,
      [names],
    )
  ).rows

test('a file with other names is read only after the officer has seen the first people; the next one is filled in', async () => {
  const at = await send(
    aidList(
      '1;3201010107730145;MAWARDI;07/01/1973;LAKI-LAKI',
      '2;3201014705610001;NUR AINI;05/07/1961;PEREMPUAN',
    ),
  )
  assert.match(at, /\/kolom$/)
  await drain()
  assert.deepEqual(await people('MAWARDI'), [], 'nothing is read before')
  const { body } = await get(at)
  assert.match(
    body.replaceAll(/<[^>]+>/g, ' '),
    /Begini akan disimpan[\s\S]*MAWARDI[\s\d]+1 Juli 1973[\s\S]*NUR AINI[\s\d]+7 Mei 1961/,
  )
  assert.match((await get(at.replace('/kolom', ''))).body, /Pastikan kolomnya/)
  assert.equal((await submit(at, fieldsOf(body))).statusCode, 303)
  await drain()
  assert.deepEqual(await people('MAWARDI', 'NUR AINI'), [
    { nama_lengkap: 'MAWARDI', lahir: '1973-07-01', jenis_kelamin: 'L', kode_desa: DESA },
    { nama_lengkap: 'NUR AINI', lahir: '1961-05-07', jenis_kelamin: 'P', kode_desa: DESA },
  ])
  const next = await send(aidList('1;3201010107640098;BUSMAN;07/01/1964;LAKI-LAKI'))
  assert.equal((await submit(next, fieldsOf((await get(next)).body))).statusCode, 303)
  await drain()
  assert.equal((await people('BUSMAN'))[0]?.lahir, '1964-07-01')
})

test('the officer corrects a column and looks again before anything is stored; another village is asked for itself', async () => {
  const file = aidList('1;3201010107800001;JAMIL;01/07/1980;L')
  const at = await send(file, 'mimin')
  assert.match(at, /\/kolom$/)
  const fields = fieldsOf((await get(at, 'mimin')).body)
  assert.equal(fields['kolom.2'], 'nama_lengkap')
  const looked = await submit(at, { ...fields, 'kolom.2': 'nama_ibu_kandung', tampilkan: 'ya' }, 'mimin')
  assert.match(looked.body, />Ibu kandung<\/th>[\s\S]*<td>JAMIL/)
  const wrong = await submit(at, { ...fields, 'kolom.2': 'nik' }, 'mimin')
  assert.equal(wrong.statusCode, 422)
  assert.match(wrong.body, /sama-sama dipilih sebagai NIK/)
  assert.equal((await get(at)).statusCode, 404, 'only who sent the file')
  await submit(at, { ...fields, bulan_dulu: '' }, 'mimin')
  await drain()
  assert.equal((await people('JAMIL'))[0]?.lahir, '1980-07-01')
  assert.equal((await submit(at, fields, 'mimin')).statusCode, 404, 'it is answered')
})

const textOf = async (at: string) =>
  (await get(at)).body.replaceAll(/<[^>]+>/g, ' ').replaceAll('&quot;', '"')
const inVillage = (count: number) =>
  inventFamilies(count).map((family) => family.map((one) => ({ ...one, kode_desa: DESA })))

test('a clean file is stored without a question, and its page has the account', async () => {
  const at = await store(csvOf(tableOf(inVillage(1).flat())).bytes)
  await drain()
  assert.match(await textOf(at), /Selesai[\s\S]*4 baris: 3 orang, 1 judul/)
  assert.equal((await get(at.replace('/petugas', ''))).json().rincian[0], '4 baris: 3 orang, 1 judul.')
})

test('before anything is stored the officer sees sheets, hidden rows and unknown words, and says each once', async () => {
  const [one = [], two = [], three = []] = inVillage(3).map((family) =>
    family.map((person, n) => ({
      ...person,
      pekerjaan: n === 0 ? 'Ngojek' : '',
      nama_ibu_kandung: n === 1 ? '' : 'Sumi',
    })),
  )
  const { bytes } = await xlsxOf(
    { Satu: tableOf(one), Dua: tableOf(two), Tiga: tableOf(three) },
    ([sheet]) => {
      if (sheet) sheet.getRow(4).hidden = true
    },
  )
  const [before = '', behind = ''] = fileForm('rw.xlsx', '\0').split('\0')
  const sent = await app.inject({
    method: 'POST',
    url: '/petugas/impor',
    headers: { ...as('rina'), 'content-type': 'multipart/form-data; boundary=--batas' },
    payload: Buffer.concat([Buffer.from(before), bytes, Buffer.from(behind)]),
  })
  const at = String(sent.headers.location)
  assert.match(await textOf(at), /Ngojek[\s\S]*12 baris: 8 orang, 3 judul, 1 tersembunyi/)
  assert.deepEqual(resultsOf((await get(at)).body), {
    2: 'Perlu dilihat: baru; periksa pekerjaan; barisnya tetap ikut',
    3: 'Baru',
    4: 'Tidak ikut: tersembunyi',
  })
  const fields = fieldsOf((await get(at)).body)
  const word = Object.keys(fields).find((name) => name.startsWith('kata.pekerjaan')) ?? ''
  const job = /value="(transportasi)"/i.exec((await get(at)).body)?.[1] ?? ''
  const said = { ...fields, [word]: job, 'lembar.1': 'tidak', tersembunyi: 'ya' }
  const looked = await submit(at, { ...said, tampilkan: 'ya' })
  assert.match(looked.body, /6 orang[\s\S]*<td>transportasi/)
  assert.deepEqual(fieldsOf(looked.body), { ...said, baris_tampil: '0.0.2' })
  assert.equal((await submit(at, { ...said, 'lembar.0': '', 'lembar.2': '' })).statusCode, 422)
  const third = await submit(at, { ...said, tampilkan: '2.1.' })
  assert.deepEqual(Object.values(resultsOf(third.body)), ['Baru', 'Baru', 'Baru'])
  await submit(at, fieldsOf(third.body))
  await drain()
  const { rows } = await testDb.owner.query(
    'select individu_id from individu where nama_lengkap = any ($1)',
    [[...one, ...two, ...three].map(({ nama_lengkap }) => nama_lengkap)],
  )
  const fakta = await act(regency, 'sistem', (own) =>
    findFaktaBulk(
      own,
      rows.map((row) => row.individu_id),
    ),
  )
  const jobs = [...fakta.values()].map(({ pekerjaan }) => pekerjaan ?? 0)
  assert.deepEqual(
    jobs.sort((a, b) => a - b),
    [0, 0, 0, 0, 14, 14],
  )
  const done = at.replace('/kolom', '')
  assert.match(await textOf(done), /Perbaiki baris 3 di lembar Satu[\s\S]*Perbaiki baris 3 di lembar Tiga/)
  assert.match((await get(`${done}/hasil.csv`)).body, /"Tiga, baris 3"/)
})

test('an unknown word far down a long file is asked about too, before anything is stored', async () => {
  const rows = `,Orang Jauh,${DESA},\n`.repeat(25_000)
  const at = await store(`nik,nama_lengkap,kode_desa,pekerjaan\n${rows},Orang Akhir,${DESA},ngojek\n`)
  await drain()
  assert.match(await textOf(at), /Menunggu Anda/)
  assert.match(await textOf(`${at}/kolom`), /ngojek[\s\S]*25\.001 orang/)
  assert.deepEqual(await people('Orang Jauh'), [])
})

test('while its job fails, the page of a file says so; afterwards it is stored', async () => {
  const at = await store(`nik,nama_lengkap,kode_desa\n,Pak Macet,${DESA}\n`)
  await testDb.owner.query(`alter table individu add constraint macet check (nama_lengkap <> 'Pak Macet')`)
  const job = () => continueImpor(deps, actor('sistem'), { impor_id: at.split('/').at(-1) })
  await assert.rejects(job())
  assert.match(await textOf(at), /Terhenti karena gangguan[\s\S]*belum tersimpan seluruhnya/)
  assert.doesNotMatch(await textOf(at), /boleh ditutup/)
  await testDb.owner.query('alter table individu drop constraint macet')
  await job()
  assert.match(await textOf(at), /Selesai/)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createImporClient, fieldsOf, fileForm } from '../../../../test/support/impor.ts'
import { createRegency, DESA, type OfficerName } from '../../../../test/support/regency.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { close, drain, form, get, submit } = await createImporClient(regency)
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
const people = async (...names: string[]) =>
  (
    await testDb.owner.query(
      `select nama_lengkap, tanggal_lahir::text as lahir, jenis_kelamin, kode_desa from individu
       where nama_lengkap = any ($1) order by nama_lengkap`,
      [names],
    )
  ).rows

test('a file with other names is read only after the officer has seen the first people; the next one is not asked about', async () => {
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
    /Orang pertama[\s\S]*Lahir\s+1 Juli 1973[\s\S]*Orang kedua[\s\S]*Lahir\s+7 Mei 1961/,
  )
  assert.match((await get(at.replace('/kolom', ''))).body, /Pastikan kolomnya/)
  assert.equal((await submit(at, fieldsOf(body))).statusCode, 303)
  await drain()
  assert.deepEqual(await people('MAWARDI', 'NUR AINI'), [
    { nama_lengkap: 'MAWARDI', lahir: '1973-07-01', jenis_kelamin: 'L', kode_desa: DESA },
    { nama_lengkap: 'NUR AINI', lahir: '1961-05-07', jenis_kelamin: 'P', kode_desa: DESA },
  ])
  const next = await send(aidList('1;3201010107640098;BUSMAN;07/01/1964;LAKI-LAKI'))
  assert.doesNotMatch(next, /\/kolom$/)
  await drain()
  assert.equal((await people('BUSMAN'))[0]?.lahir, '1964-07-01')
})

test('the officer corrects a column and looks again before anything is stored; another village is asked for itself', async () => {
  const file = aidList('1;3201010107800001;JAMIL;01/07/1980;L')
  const at = await send(file, 'mimin')
  assert.match(at, /\/kolom$/)
  const fields = fieldsOf((await get(at, 'mimin')).body)
  assert.equal(fields['kolom.2'], 'nama_lengkap')
  const looked = await submit(at, { ...fields, 'kolom.2': 'nama_ibu_kandung', lihat: 'ya' }, 'mimin')
  assert.match(looked.body.replaceAll(/<[^>]+>/g, ' '), /Ibu kandung\s+JAMIL/)
  const wrong = await submit(at, { ...fields, 'kolom.2': 'nik' }, 'mimin')
  assert.equal(wrong.statusCode, 422)
  assert.match(wrong.body, /tiap pilihan untuk satu kolom/)
  assert.equal((await get(at)).statusCode, 404, 'only who sent the file')
  await submit(at, { ...fields, bulan_dulu: '' }, 'mimin')
  await drain()
  assert.equal((await people('JAMIL'))[0]?.lahir, '1980-07-01')
  assert.equal((await get(at, 'mimin')).statusCode, 404, 'it is answered')
})

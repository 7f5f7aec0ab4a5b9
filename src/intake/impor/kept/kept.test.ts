import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createImporClient,
  fieldsOf,
  fileForm,
  findUnanswered,
  part,
} from '../../../../test/support/files/impor.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../../../../test/support/office-client.ts'
import { act, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { draftLayout } from '../../../core/table/draft-layout.ts'
import { keepOfficeLayout, listDoorLayouts } from '../../../core/table/office-layout.ts'
import { findLayout, listLayouts } from '../../../platform/lib/formats/table/named-layout.ts'
import { layoutRoutes } from './layout-routes.tsx'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const impor = await createImporClient(regency)
const office = createOfficeApp(doorsOf(regency), layoutRoutes(regency.setara))
after(async () => {
  await Promise.all([impor.close(), office.close()])
  await testDb.close()
})

const PAGE = '/petugas/impor/susunan'
const as = (nama: OfficerName) => ({ authorization: `Bearer ${tokenOf(nama)}` })
const get = (nama: OfficerName, url: string) => office.inject({ url, headers: as(nama) })
const textOf = (body: string) => body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const idsOf = async (nama: OfficerName) =>
  [...(await get(nama, PAGE)).body.matchAll(/forgetSusunan\?susunan_id=([0-9a-f-]{36})/g)].map(
    ([, id = '']) => id,
  )

/** Sends the form of an act, with a layout's file if there is one. */
function take(nama: OfficerName, tindakan: string, fields: Record<string, string>, file?: string) {
  const parts = Object.entries({ peristiwa_id: randomUUID(), ...fields }).map(([name, value]) =>
    part(`name="${name}"`, value),
  )
  if (file !== undefined) parts.push(part('name="berkas_susunan"; filename="susunan.json"', file))
  const headers = { ...as(nama), 'content-type': 'multipart/form-data; boundary=--batas' }
  return office.inject({
    method: 'POST',
    url: `/petugas/susunan/${tindakan}`,
    headers,
    payload: `${parts.join('')}----batas--\r\n`,
  })
}

/** Sends a file of proposals, and gives the answers if it asks. Returns the questions that had no default. */
async function send(nama: OfficerName, rows: readonly string[], answers?: Record<string, string>) {
  const at = String((await impor.form(fileForm('daftar.csv', `${rows.join('\n')}\n`), nama)).headers.location)
  const { body } = await impor.get(at, nama)
  if (at.endsWith('/kolom')) {
    const sent = await impor.submit(at, { ...fieldsOf(body), ...answers }, nama)
    if (answers) assert.equal(sent.statusCode, 303, textOf(sent.body))
  }
  await impor.drain()
  return findUnanswered(body)
}
const word = (kolom: string, kata: string) => `kata.${kolom}.${Buffer.from(kata).toString('base64url')}`
const stored = async (...names: string[]) =>
  (
    await testDb.owner.query('select nama_lengkap from individu where nama_lengkap = any ($1) order by 1', [
      names,
    ])
  ).rows.map((row) => row.nama_lengkap)
const SHUFFLED = 'Kahanan,Jeneng,Nomer Penduduk'

test('what one village maps by hand reads its next file, and another village’s after that has seen what it means', async () => {
  await send(
    'rina',
    [
      'Nomer Penduduk,Jeneng,Kahanan',
      '3201010107730145,MAWARDI,HD',
      '3201010705610001,NURDIN,MT',
      '3201010107640098,BUSMAN,ikut Sukarta',
    ],
    {
      'kolom.0': 'nik',
      'kolom.1': 'nama_lengkap',
      'kolom.2': 'status_dasar',
      [word('status_dasar', 'HD')]: 'hidup',
      [word('status_dasar', 'MT')]: 'meninggal',
      [word('status_dasar', 'ikut Sukarta')]: 'pindah',
    },
  )
  assert.deepEqual(
    await send('rina', [
      SHUFFLED,
      'HD,JAMIL,3201010107800001',
      'MT,KARTA,3201010107500001',
      'HD,SAMSUL,3201010107510001',
    ]),
    [],
  )
  assert.deepEqual(await stored('MAWARDI', 'NURDIN', 'BUSMAN', 'JAMIL', 'KARTA'), ['JAMIL', 'MAWARDI'])

  const [susunan_id = ''] = await idsOf('rina')
  assert.equal(
    (await take('rina', 'nameSusunan', { susunan_id, nama_susunan: 'Daftar kader' })).statusCode,
    303,
  )
  const file = (await get('rina', `${PAGE}/${susunan_id}/susunan.json`)).body
  assert.doesNotMatch(
    JSON.stringify((await testDb.owner.query('select * from susunan')).rows) + file,
    /sukarta|mawardi|320101010/i,
  )
  assert.deepEqual(await idsOf('mimin'), [])
  assert.equal((await get('mimin', `${PAGE}/${susunan_id}/susunan.json`)).statusCode, 404)

  const { body } = await take('mimin', 'takeSusunan', {}, file)
  assert.match(
    textOf(body),
    /Daftar kader.*Kahanan Status dasar Menentukan siapa dianggap meninggal.*MT = meninggal/,
  )
  assert.deepEqual(await idsOf('mimin'), [], 'nothing is kept before it was seen')
  assert.equal((await take('mimin', 'takeSusunan', { ...fieldsOf(body), dilihat: 'ya' })).statusCode, 303)
  assert.deepEqual(
    await send('mimin', [
      SHUFFLED,
      'HD,ODANG,3201010207800001',
      'MT,ENDUN,3201010207500001',
      'HD,OMAN,3201010207510001',
    ]),
    [],
  )
  assert.deepEqual(await stored('ODANG', 'ENDUN'), ['ODANG'])
})

test('a screen reader hears whose link it is, and names in Indonesian on an English page', async () => {
  const { body } = await office.inject({ url: PAGE, headers: { ...as('rina'), cookie: 'bahasa=en' } })
  assert.equal(body.match(/visually-hidden">: <span lang="id">Daftar kader</g)?.length, 3)
  for (const { name } of listLayouts().filter(({ doors }) => doors.includes('usulan')))
    assert.ok(body.includes(`<span lang="id">${name}<`), name)
})

test('a forgotten layout reads no file, and nobody forgets that of another office', async () => {
  const [theirs = ''] = await idsOf('mimin')
  assert.equal((await take('rina', 'forgetSusunan', { susunan_id: theirs })).statusCode, 422)
  await act(regency, 'rina', ({ tx }) => sql`delete from susunan where susunan_id = ${theirs}`.execute(tx))
  assert.ok((await idsOf('mimin')).includes(theirs))
  for (const susunan_id of await idsOf('rina')) await take('rina', 'forgetSusunan', { susunan_id })
  assert.deepEqual(await idsOf('rina'), [])
  await send('rina', [SHUFFLED, 'HD,UDIN,3201010307800001'])
  assert.deepEqual(await stored('UDIN'), [])
})

test('a file that is no layout, that of another role, or one with somebody in it is refused, and says why', async () => {
  const columns = [{ as: 'nik' }, { as: 'status_pkh' }]
  const answer = draftLayout('jawaban', { headings: ['NIK', 'Hasil Akhir'], columns })
  const json = (change: object) => JSON.stringify({ ...answer, doors: ['usulan'], ...change })
  const person = {
    recognise: { all: ['NIK'], marks: [], least: 0 },
    columns: [
      { heading: 'NIK', as: 'nik' },
      { heading: 'Bpk. Sukarta', as: '' },
    ],
  }
  for (const [file, reason] of [
    ['nik,nama', /bukan berkas susunan/],
    ['[]', /rusak di bagian \//],
    [
      json({ columns: [{ heading: 'NIK', as: 'nik', codes: 'lain' }] }),
      /rusak di bagian \/columns\/0\/codes/,
    ],
    [JSON.stringify(answer), /tidak dikirim oleh peran Anda/],
    [json(person), /seperti data seseorang/],
    [json({ name: 'Milik 3201010107730145' }), /seperti data seseorang/],
  ] as const)
    assert.match(textOf((await take('rina', 'takeSusunan', { dilihat: 'ya' }, file)).body), reason)
  assert.deepEqual(await idsOf('rina'), [])
  assert.match(
    textOf((await take('budi', 'takeSusunan', {}, JSON.stringify(answer))).body),
    /Hasil Akhir .*\(PKH\) Bisa menghentikan bantuan/,
  )
})

test('nothing is kept of a head that may be somebody’s row', async () => {
  const columns = [{ as: 'nik' }, { as: 'nama_lengkap' }, { as: '' }]
  for (const headings of [
    ['3201010107730145', 'MAWARDI', 'L'],
    ['3201 0101 0773 0145', 'MAWARDI', 'L'],
    ['', 'MAWARDI', 'L'],
    ['-', 'MAWARDI', 'L'],
    ['belum rekam', 'MAWARDI', 'L'],
    ['KTP dibawa anak', 'MAWARDI', '7 Januari 1973'],
    ['NIK', 'Nama', 'Keluarga Pak Mawardi'],
  ])
    await act(regency, 'agus', (own) => keepOfficeLayout(own, 'pembayaran', { headings, columns }))
  await act(regency, 'agus', (own) =>
    keepOfficeLayout(own, 'pembayaran', { headings: ['MAWARDI', 'L'], columns: columns.slice(1) }),
  )
  assert.deepEqual(await idsOf('agus'), [])
})

test('an office’s layout is that of one door, and not of a file with many other columns', async () => {
  const headings = ['NIK', 'Nama KPM', 'Status Salur', 'Nominal Cair']
  const columns = ['nik', '', 'keadaan', 'jumlah'].map((name) => ({ as: name }))
  await act(regency, 'agus', async (own) => {
    await keepOfficeLayout(own, 'pembayaran', { headings, columns })
    const found = findLayout(
      'pembayaran',
      ['No', ...headings.toReversed()],
      await listDoorLayouts(own, 'pembayaran'),
    )
    assert.deepEqual(found?.columns, [null, ...columns.toReversed()])
    assert.equal(findLayout('peserta', headings, await listDoorLayouts(own, 'peserta')), null)
    assert.equal(
      findLayout('pembayaran', [...headings, 'Desa', 'Bank'], await listDoorLayouts(own, 'pembayaran')),
      null,
    )
  })
})

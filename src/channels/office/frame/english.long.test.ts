import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { findIndonesian, readTexts } from '../../../../test/support/pages/indonesian.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../../../../test/support/office-client.ts'
import { createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))

const PLACES = /Kabupaten Bogor|Pondok Rajeg|Cibinong/g

function open(nama: OfficerName, bahasa: string, url: string, payload?: object) {
  const cookie = `petugas=${tokenOf(nama)}; bahasa=${bahasa}`
  const headers = { cookie, accept: 'text/html', 'sec-fetch-site': 'same-origin' }
  return app.inject({ method: payload ? 'POST' : 'GET', url, headers, ...(payload && { payload }) })
}

function langOfText(html: string, text: string): string | undefined {
  return readTexts(html).findLast((one) => one.text === text)?.lang
}

test('the address chooses the language, the browser keeps it, and the switch leads back to the same page', async () => {
  const before = await open('budi', '', '/petugas/tugas?jenis=usulan&urut=desa')
  assert.match(
    before.body,
    /<html lang="id".*href="\/en\/petugas\/tugas\?jenis=usulan&amp;urut=desa"[^>]* lang="en"[^>]*><svg.*?<\/svg>English</,
  )
  const { headers } = await open('budi', '', '/en/petugas/tugas?jenis=usulan&urut=desa')
  assert.equal(headers.location, '/petugas/tugas?jenis=usulan&urut=desa')
  assert.match(String(headers['set-cookie']), /^bahasa=en;.*Max-Age=31536000/)
  const { body } = await open('budi', 'en', '/petugas/tugas?jenis=usulan&urut=desa')
  assert.match(
    body,
    /<html lang="en".*href="\/id\/petugas\/tugas\?jenis=usulan&amp;urut=desa"[^>]* lang="id".*<h1>Proposals</,
  )
  for (const other of ['id', 'jv'])
    assert.match(
      String((await open('budi', 'en', `/${other}/petugas`)).headers['set-cookie']),
      /^bahasa=;.*Max-Age=0/,
    )
  assert.equal((await open('budi', '', '/jv/petugas/telaah')).headers.location, '/petugas/telaah')
  assert.match((await open('budi', 'fr', '/petugas')).body, /<html lang="id"/)
})

test('names and notes stay as they were written, also where they are words of the program', async () => {
  const { perkara_id } = await createCase(regency, 'Selesai', 'terverifikasi_lapangan')
  const url = `/petugas/kasus/${perkara_id}`
  const kata = 'Belum ada di antara 1.000 kasus yang paling mendesak.'
  const step = {
    [`${perkara_id}.langkah`]: 'requestCompletion.perlu_dilengkapi',
    [`${perkara_id}.kata`]: kata,
    [`${perkara_id}.urutan`]: String((await readCase(regency, perkara_id)).urutan),
  }
  assert.equal((await open('budi', 'en', url, { peristiwa_id: uuidFrom('minta'), ...step })).statusCode, 303)
  const { body } = await open('budi', 'en', url)
  assert.deepEqual([langOfText(body, 'Selesai'), langOfText(body, kata)], ['id', 'id'])
  assert.deepEqual([langOfText(body, 'To be completed'), langOfText(body, 'The person')], ['en', 'en'])
  assert.match(body, /Names, notes and some tables stay in Indonesian/)
  assert.deepEqual(findIndonesian(body.replace(/<title.*<\/title>/, ''), PLACES), [])
})

test('the words that are prepared for the person, and the API, are the same in both languages', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Painem', 'terverifikasi_lapangan')
  const prepared = async (bahasa: string) =>
    (await open('budi', bahasa, `/petugas/kasus/${perkara_id}`)).body.match(/data-kata="[^"]+"/g)
  assert.ok((await prepared('en'))?.length)
  assert.deepEqual(await prepared('en'), await prepared(''))
  for (const url of [`/api/v1/perkara/${perkara_id}`, '/api/openapi.json']) {
    const ask = (cookie: string) =>
      app.inject({ url, headers: { authorization: `Bearer ${tokenOf('budi')}`, cookie } })
    const english = await ask('bahasa=en')
    assert.deepEqual([english.statusCode, english.body], [200, (await ask('')).body])
  }
})

test('a file that an English page hands out is the Indonesian one', async () => {
  const [english, indonesian] = await Promise.all(
    ['en', ''].map((one) => open('hendra', one, '/petugas/kemajuan.csv')),
  )
  assert.match(String(english?.headers['content-type']), /text\/csv/)
  assert.equal(english?.body, indonesian?.body)
})

test('a page without English is marked as Indonesian inside the English frame, which says so', async () => {
  const { body } = await open('budi', 'en', '/petugas/panduan/verifikasi')
  assert.deepEqual(
    ['This page is only in Indonesian.', 'Sign out', 'Panduan lain'].map((text) => langOfText(body, text)),
    ['en', 'en', 'id'],
  )
  assert.deepEqual(findIndonesian(body, PLACES), [])
})

test('dates follow the language', async () => {
  await createCase(regency, 'Pak Slamet', 'terverifikasi_lapangan')
  assert.match((await open('budi', 'en', '/petugas/bulan')).body, /closes \d+ Nov, 23:59 WIB/)
  assert.match((await open('budi', '', '/petugas/bulan')).body, /ditutup \d+ Nov, 23\.59 WIB/)
})

test('a refusal is English, and so is the page for who has not signed in', async () => {
  const refused = await open('rina', 'en', '/petugas/tugas?jenis=pengaduan')
  assert.equal(refused.statusCode, 403)
  assert.equal(langOfText(refused.body, 'This task is not for your role.'), 'en')
  const { body } = await app.inject({
    url: '/petugas/tugas?jenis=usulan',
    headers: { cookie: 'bahasa=en', accept: 'text/html' },
  })
  assert.equal(langOfText(body, 'Sign in first'), 'en')
  assert.match(body, /href="\/id\/petugas\/tugas"/)
})

test('pages that are read at the same time keep their languages apart', async () => {
  const chosen = ['en', '', 'en', '', '', 'en']
  const pages = await Promise.all(chosen.map((bahasa) => open('budi', bahasa, '/petugas/tugas?jenis=usulan')))
  assert.deepEqual(
    pages.map(({ body }) => [body.includes('days left'), body.includes('hari lagi')]),
    chosen.map((bahasa) => [bahasa === 'en', bahasa === '']),
  )
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findIndonesian } from '../support/pages/indonesian.ts'
import { linksOf, openEveryRole } from '../support/pages/menu.ts'

const { app, ask } = await openEveryRole()
const ENGLISH = 'bahasa=en'
/** The officers of this register are named after their roles. */
const NAMES = /Kabupaten Bogor|^(verifikator|admin_kabkota)$/g

test('the sign-in pages are English for who chose it, and lead to the other language', async () => {
  const before = await app.inject({ url: '/petugas/masuk' })
  assert.equal(linksOf(before.body).find(({ text }) => text === 'English')?.href, '/en/petugas/masuk')
  const headers = { cookie: ENGLISH, 'sec-fetch-site': 'same-origin' }
  const wrong = { nama_masuk: 'siapa.saja', sandi: 'bukan sandinya sendiri', angka: '123456' }
  const first = await app.inject({ url: '/petugas/masuk', headers })
  const refused = await app.inject({ method: 'POST', url: '/petugas/masuk/sandi', headers, payload: wrong })
  assert.match(refused.body, /The sign-in name, the password or the 6-digit code does not match/)
  for (const { body } of [first, refused]) {
    assert.match(body, /<html lang="en"/)
    assert.deepEqual(findIndonesian(body, NAMES), [])
  }
  assert.equal(linksOf(first.body).find(({ text }) => text === 'Bahasa Indonesia')?.href, '/id/petugas/masuk')
})

test('the public pages follow their address, whatever the officer chose', async () => {
  assert.match((await app.inject({ url: '/cek', headers: { cookie: ENGLISH } })).body, /<html lang="id"/)
})

test('the search box finds a task by its English words, and the account is English', async () => {
  const found = await ask('verifikator', '/petugas/cari', { nama: 'record a death' }, ENGLISH)
  assert.ok(linksOf(found.body).some(({ text }) => text.startsWith('Record a report of death')))
  const invite = await ask('admin_kabkota', '/petugas/cari', { nama: 'invite officer' }, ENGLISH)
  assert.ok(linksOf(invite.body).some(({ href }) => href === '/petugas/petugas/invitePetugas'))
  const account = await ask('verifikator', '/petugas/akun', undefined, ENGLISH)
  for (const { body } of [found, invite, account]) {
    assert.doesNotMatch(body, /This page is only in Indonesian/)
    assert.deepEqual(findIndonesian(body, NAMES), [])
  }
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import type { FastifyInstance } from 'fastify'
import { STYLE } from '../../platform/web/css/stylesheet.ts'
import { OFFLINE, SURAT_SCRIPT } from '../../platform/web/client/offline.ts'
import { addressOf, BAHASA } from '../../platform/lib/words/words.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'

const PAGES = [
  '/',
  '/keliru',
  '/kemudahan',
  '/sms-kertas',
  '/lainnya',
  '/cek',
  '/cek?wilayah=32',
  '/cek?wilayah=3201011003',
  '/kasus',
  '/bulan/2026-11',
  '/bulan/2026-11/3201',
  '/bulan/2026-10',
  '/daftar',
  '/surat',
  '/surat/pengesahan',
  '/daftar?wilayah=3201011003',
]
/** What one TCP connection may send before it waits for the first acknowledgement: ten segments of 1,460 bytes. */
const FIRST_FLIGHT_BYTES = 14_336

let app: FastifyInstance
before(() => {
  app = createSampleApp()
})
after(() => app.close())

test('every page exists in every language, declares its language, and links to the other three', async () => {
  for (const path of PAGES)
    for (const bahasa of BAHASA) {
      const { statusCode, body } = await app.inject(addressOf(bahasa, path))
      assert.equal(statusCode, 200, path)
      assert.match(body, new RegExp(`^<!doctype html><html lang="${bahasa}"`))
      for (const other of BAHASA.filter((one) => one !== bahasa))
        assert.match(body, new RegExp(`rel="alternate" lang="${other}" hreflang="${other}"`))
      assert.match(body, /<h1/)
    }
})

test('the first visit is one response of at most 14,336 bytes in total', async () => {
  for (const path of PAGES)
    for (const bahasa of BAHASA) {
      const answer = await app.inject({
        url: addressOf(bahasa, path),
        headers: { 'accept-encoding': 'gzip', 'sec-fetch-site': 'none' },
      })
      const head = Object.entries(answer.headers).reduce(
        (sum, [key, value]) => sum + key.length + String(value).length + 4,
        17,
      )
      const total = head + answer.rawPayload.length
      assert.ok(total <= FIRST_FLIGHT_BYTES, `${addressOf(bahasa, path)}: ${total}`)
    }
})

test('every public service is at most two links from the front page', async () => {
  const linksOn = async (url: string): Promise<string[]> =>
    [...(await app.inject(url)).body.matchAll(/<a [^>]*href="(\/[^"]*)"/g)].map(([, path = '']) => path)
  const first = await linksOn('/')
  const second = await Promise.all(first.filter((path) => PAGES.includes(path)).map(linksOn))
  const reached = new Set([...first, ...second.flat()])
  const wanted =
    `/cek /usul /sanggah /kasus /kunjungi /aduan /berhenti /pelayanan /bulan /angka /daftar /log /bantuan
    /bantuan/data /bantuan/aksesibilitas /pendamping /petugas/masuk /formulir.pdf /formulir.pdf?besar=ya
    /formulir.pdf?jenis=sanggahan /formulir.pdf?jenis=keberatan`.split(/\s+/)
  assert.deepEqual(
    wanted.filter((path) => !reached.has(path)),
    [],
  )
})

test('no inline script, no style attribute, no request to other servers, no image file', async () => {
  for (const path of PAGES) {
    const { body, headers } = await app.inject(path)
    assert.doesNotMatch(
      [OFFLINE.path, OFFLINE.cariPath, SURAT_SCRIPT.path].reduce(
        (rest, path) => rest.replace(`<script type="module" src="${path}"></script>`, ''),
        body,
      ),
      /<script|javascript:|\son\w+=|\sstyle=|<img|<iframe|<object/,
    )
    const hosts = [...body.matchAll(/(?:href|src|action)="([^"]*)"/g)].map(([, url = '']) => url)
    assert.ok(
      hosts.every((url) => /^(?:\/|#|data:image\/svg\+xml,|tel:|sms:|https:\/\/wa\.me\/)/.test(url)),
      hosts.join(' '),
    )
    assert.ok(String(headers['content-security-policy']).includes(STYLE.csp))
  }
})

test('the style sheet is inside the page for visitors from other sites, else a separate file; no cookie', async () => {
  for (const [from, isWithin] of [
    ['none', true],
    ['cross-site', true],
    ['same-site', true],
    ['same-origin', false],
    [undefined, false],
  ] as const) {
    const { body, headers } = await app.inject({ url: '/', headers: from ? { 'sec-fetch-site': from } : {} })
    assert.equal(body.includes('<style>'), isWithin, from)
    assert.equal(body.includes(`<link rel="stylesheet" href="${STYLE.path}"`), !isWithin, from)
    assert.match(String(headers.vary), /Sec-Fetch-Site/)
  }
  const sheet = await app.inject({ url: STYLE.path, headers: { 'accept-encoding': 'gzip' } })
  assert.equal(gunzipSync(sheet.rawPayload).toString(), STYLE.css)
  assert.match(String(sheet.headers['cache-control']), /immutable/)
})

test('no cookie before there is something to store', async () => {
  for (const path of PAGES) assert.equal((await app.inject(path)).headers['set-cookie'], undefined, path)
})

test('a foreign page can’t make its readers continue somebody else’s form; old browsers can still send their own', async () => {
  const send = async (headers: Record<string, string>) =>
    (await app.inject({ method: 'POST', url: '/usul/lanjut', payload: { kode: 'ABCDE-FGHJK-1' }, headers }))
      .statusCode
  for (const headers of [
    { 'sec-fetch-site': 'cross-site' },
    { 'sec-fetch-site': 'same-site' },
    { origin: 'https://contoh.id' },
    { origin: 'null' },
  ] as const)
    assert.equal(await send(headers), 403, JSON.stringify(headers))
  for (const headers of [
    { 'sec-fetch-site': 'same-origin' },
    { 'sec-fetch-site': 'none' },
    { origin: 'http://localhost:80' },
    {},
  ] as const)
    assert.notEqual(await send(headers), 403, JSON.stringify(headers))
})

test('gzip only for clients that accept it', async () => {
  for (const [accept, expected] of [
    ['gzip, deflate, br', 'gzip'],
    ['br, gzip;q=0.5', 'gzip'],
    ['gzip;q=0', undefined],
    ['identity', undefined],
  ] as const) {
    const { headers } = await app.inject({ url: '/', headers: { 'accept-encoding': accept } })
    assert.equal(headers['content-encoding'], expected, accept)
  }
})

test('the month: numbers as text beside the picture, and nothing but numbers', async () => {
  const { body } = await app.inject('/bulan/2026-11')
  assert.match(
    body,
    /<svg class="grafik" role="img" aria-labelledby="grafik-status-judul grafik-status-temuan"/,
  )
  assert.match(
    body,
    /<desc[^>]*>Ada 410 usulan atau lebih. 320 atau lebih sudah ditetapkan masuk daftar.<\/desc>/,
  )
  assert.match(body, /<th[^>]*scope="row"[^>]*>Disetujui Kementerian Sosial<\/th><td[^>]*>310</)
  assert.match(body, /1–17 November 2026/)
  assert.match(body, /NIK bukan 16 angka/)
})

test('a month without proposals says so; an unknown month or regency gives 404', async () => {
  assert.match((await app.inject('/bulan/2026-10')).body, /Belum ada daerah yang punya angka/)
  for (const url of [
    '/bulan/2026-13',
    '/bulan/2021-01',
    '/bulan/kemarin',
    '/bulan/2026-11/32',
    '/bulan/2026-11/9999',
    '/bulan/2026-11/x',
  ])
    assert.equal((await app.inject(url)).statusCode, 404, url)
  const now = await app.inject('/jv/bulan')
  assert.equal(now.statusCode, 303)
  assert.equal(now.headers.location, '/jv/bulan/2026-11')
})

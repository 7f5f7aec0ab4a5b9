import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { fillQuestions, Reader } from '../../../test/support/browser.ts'
import { createCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createRegency, DESA } from '../../../test/support/regency.ts'
import { mainOf } from '../../../test/support/pages/visitor.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { OFFICERS } from '../../demo/simulasi/month/officers.ts'
import { scenesUntil } from '../../demo/simulasi/month/last-months.ts'
import { scenesOfMonth } from '../../demo/simulasi/month/month.ts'
import { PLAYED_AGENT, type Receipt } from '../../demo/simulasi/month/visitor.ts'
import { createSetaraApp } from '../server/public-app.ts'
import { addPetugas } from '../../core/petugas/petugas-command.ts'
import ID from '../../platform/lib/words/id.json' with { type: 'json' }
import { hasText, textOf } from '../../platform/lib/words/words.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { demoDoorRoutes, doorOf } from './demo-door.ts'
import type { DemoNotes } from './demo-notes.ts'
import { formatTryOuts } from './format-try-outs.ts'
import { TOUR_STEPS } from '../../platform/web/tour-bar.tsx'
import { TourGuests } from './tour-guests.ts'
import { tourRoutes } from './tour-routes.tsx'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
after(() => testDb.close())

const COMPLAINT = {
  jenis: { jenis: 'potongan' },
  tempat: { kode_desa: DESA },
  cerita: { cerita: 'Bantuan dipotong Rp20.000.' },
}

for (const purpose of ['nyata', 'latihan'] as const)
  test(`a register created as ${purpose} does not allow signing in without a token, also not by a direct request`, async () => {
    // the demo's officers exist here by name, but still nobody can sign in
    const { nama, peran } = OFFICERS.verifikator
    await addPetugas(regency.setara, { nama, peran, wilayah: '3201', dasar: 'SK Uji', mulai: '2022-01-01' })
    const { app, whole, routes } = createWholeApp(regency, purpose)
    const front = await app.inject('/')
    assert.doesNotMatch(front.body, /Coba sebagai|\/coba/)
    assert.deepEqual(
      routes.filter((route) => / (\/en)?\/coba/.test(route)),
      [],
    )
    for (const one of [...PERAN_PETUGAS, 'pendamping', 'tur/kunjungan', 'bulan'])
      for (const method of ['GET', 'POST'] as const) {
        const answer = await app.inject({
          method,
          url: doorOf(one),
          headers: { origin: 'http://localhost:80' },
        })
        assert.deepEqual([answer.statusCode, answer.cookies], [404, []], `${method} ${one}`)
      }
    assert.throws(() => demoDoorRoutes(whole))
    assert.throws(() => tourRoutes(whole, { day: () => null, tryOuts: () => [] }))
    await app.close()
  })

test('by SMS, without an operator: the page answers like the real number, and the conversation goes on', async () => {
  const { app } = createWholeApp(regency, 'contoh')
  assert.match((await app.inject('/')).body, /SMS.{1,40}081100000000/)
  const send = async (body: Record<string, string | string[]>) => {
    const payload = new URLSearchParams(
      Object.entries(body).flatMap(([name, all]) => [all].flat().map((one) => [name, one])),
    ).toString()
    const headers = { 'content-type': 'application/x-www-form-urlencoded' }
    return (await app.inject({ method: 'POST', url: '/coba/sms', payload, headers })).body
  }
  const first = await send({ nomor: '089900000001', kata: 'CEK' })
  assert.match(first, /Di desa mana tinggal sekarang/)
  const next = await send({
    nomor: '089900000001',
    pesan: 'Pondok Rajeg Cibinong',
    dari: ['CEK', 'Di desa mana?'],
  })
  const english = {
    method: 'POST',
    url: '/en/coba/sms',
    payload: { nomor: '089900000002', kata: 'CHECK' },
  } as const
  assert.match((await app.inject(english)).body, /You:<\/strong> CHECK.*village/s)
  assert.match(next, /Anda:<\/strong> CEK.*Setara:<\/strong> Di desa mana\?.*Siapa nama lengkapnya/s)
  await app.close()
})

test('the demo’s own page lists the people to try, and the front page only links to it; before the officers exist it asks the reader to wait', async () => {
  const { app } = createWholeApp(regency, 'contoh')
  assert.deepEqual((await app.inject('/')).body.match(/href="\/coba[^"]*/g), ['href="/coba'])
  const front = await app.inject('/coba?bagian=peran')
  for (const peran of PERAN_PETUGAS) assert.ok(front.body.includes(`href="${doorOf(peran)}"`), peran)
  const tokens = Object.fromEntries(Object.keys(OFFICERS).map((name) => [name, ''])) as DemoNotes['tokens']
  const notes = { tokens, stories: {}, done: 0, fates: [], receipts: [] }
  const printed = formatTryOuts('http://contoh.test', notes, loadWilayah(), 'contoh')
  const addresses = [...printed.matchAll(/http:\/\/contoh\.test(\/coba\/\S+)/g)].map(([, path = '']) => path)
  assert.deepEqual(
    addresses,
    [...PERAN_PETUGAS, 'pendamping'].map((peran) => doorOf(peran)),
    'the terminal names the same',
  )
  for (const url of addresses) assert.ok([303, 503].includes((await app.inject(url)).statusCode), url)
  const entered = await app.inject(doorOf('verifikator'))
  assert.deepEqual([entered.statusCode, entered.headers.location], [303, '/petugas'])
  const early = await app.inject({ url: doorOf('menteri'), headers: { accept: 'text/html' } })
  assert.equal(early.statusCode, 503)
  assert.match(early.body, /masih disiapkan/)
  await app.close()
})

test('who reads English finds the doors described in English, and comes through them to English pages', async () => {
  const { app } = createWholeApp(regency, 'contoh')
  const reader = new Reader(app)
  let front = ''
  for (const query of ['', '?bagian=peran', '?bagian=tur', '?bagian=pasang'])
    front += mainOf((await reader.get(`/en/coba${query}`)).body)
  const signs = Object.keys(ID).filter((key) => /^contoh\.(pintu|tur|kisah|pasang)\./.test(key))
  for (const key of signs) {
    assert.ok(hasText('en', key) && front.includes(textOf('en', key)), key)
    if (key.endsWith('.kata')) assert.ok(!front.includes(textOf('id', key)), key)
  }
  assert.doesNotMatch(front, /(href|action)="\/(coba|usul|kasus)/)
  for (const door of ['verifikator', 'pendamping', 'sms', 'tur/usul', 'tur/verifikasi'])
    for (const [start, bahasa] of [
      ['/en', 'en'],
      ['', 'id'],
    ]) {
      const { statusCode, body } = await reader.get(start + doorOf(door))
      assert.deepEqual([statusCode, /<html lang="(\w+)"/.exec(body)?.[1]], [200, bahasa], door)
    }
  await app.close()
})

test('visitors come in as one companion, also at once and after a restart, and may propose somebody', async () => {
  for (const _ of ['first start', 'second start']) {
    const { app } = createWholeApp(regency, 'contoh')
    const enter = async (reader: Reader) => {
      assert.match((await reader.get(doorOf('pendamping'))).body, /Neneng Hasanah/)
      assert.equal((await reader.get('/pendamping/usulan')).statusCode, 200)
      assert.equal(reader.path, '/pendamping/usulan')
    }
    await Promise.all([new Reader(app), new Reader(app)].map(enter))
    await app.close()
  }
  assert.equal((await testDb.owner.query('select from pendamping')).rowCount, 2)
})

test('until the first scene the tour asks to wait, and so does a step whose letter does not exist', async () => {
  const { app, whole } = createWholeApp(regency, 'contoh')
  assert.equal((await app.inject(doorOf('tur/surat'))).statusCode, 503)
  const playing = createSetaraApp(whole, undefined, {
    day: () => null,
    tryOuts: () => [],
    isPlaying: () => true,
  })
  assert.match((await playing.inject('/coba')).body, /Tur masih disiapkan/)
  for (const step of TOUR_STEPS)
    assert.equal((await playing.inject(doorOf(`tur/${step}`))).statusCode, 503, step)
  await Promise.all([app.close(), playing.close()])
})

test('the tour says that a family was paid only when its month has passed, and a broken month can be tried again', async () => {
  const { app: unused, whole } = createWholeApp(regency, 'contoh')
  const months: PromiseWithResolvers<Receipt | null>[] = []
  const passMonth = () => {
    const month = Promise.withResolvers<Receipt | null>()
    months.push(month)
    return month.promise
  }
  const helpers = () => ({ passMonth, visit: async () => {} })
  const app = createSetaraApp(whole, undefined, { day: () => null, tryOuts: () => [], helpers })
  const reader = new Reader(app)
  assert.match((await reader.get(doorOf('tur/bantuan'))).body, /Tidak ada usulan untuk diteruskan/)
  await createCase(regency, 'Bu Sariyem', 'layak', 'langsung')
  await reader.get(doorOf('tur/bulan'))
  assert.match(
    (await reader.get(doorOf('tur/bantuan'))).body,
    /Langkah 4 dari 10.*menunggu bulan berikutnya/s,
  )
  for (const _ of ['pressed', 'again'])
    assert.match((await reader.post(doorOf('bulan'))).body, /sedang berjalan/)
  assert.equal(months.length, 1)
  months[0]?.reject(new Error('no answer'))
  await setImmediate()
  assert.match((await reader.get(doorOf('bulan'))).body, /Bulannya tidak selesai/)
  await reader.post(doorOf('bulan'))
  months[1]?.resolve({ tiket: '3201ABCDEFGH', pin: '482913' })
  await setImmediate()
  assert.match((await reader.get(doorOf('tur/bantuan'))).body, /Langkah 10 dari 10.*sudah dibayar.*482913/s)
  await Promise.all([app.close(), unused.close()])
})

test('while the months are played, the tour says how far they are, and keeps a visitor away from their cases', async () => {
  const guests = new TourGuests()
  const { app } = createWholeApp(
    regency,
    'contoh',
    {},
    {
      day: () => ({ hari: '2026-10-12', nama: 'adegan.verifikasi', nomor: 18, jumlah: 78 }),
      isPlaying: () => true,
      guests: () => guests,
      tryOuts: () => [],
    },
  )
  const reader = new Reader(app)
  assert.match((await reader.get('/coba')).body, /adegan 18 dari 78.*<progress[^>]* value="17" max="78"/s)
  assert.match((await reader.get(doorOf('tur/usul'))).body, /Langkah 1 dari 10/)
  await createCase(regency, 'Pak Karto', 'diajukan', 'langsung')
  for (const step of TOUR_STEPS.slice(1))
    assert.match((await reader.get(doorOf(`tur/${step}`))).body, /Tidak ada usulan untuk diteruskan/, step)
  const { rows } = await testDb.owner.query<{ id: string }>('select perkara_id as id from perkara')
  const petugas = (await app.inject(doorOf('verifikator'))).cookies[0]?.value ?? ''
  const isRefused = async (tur: string): Promise<boolean> => {
    const { body } = await app.inject({
      method: 'POST',
      url: `/petugas/kasus/${rows[0]?.id}`,
      cookies: { petugas, tur },
      headers: { 'sec-fetch-site': 'same-origin', accept: 'text/html' },
    })
    return body.includes('masih memainkan bulannya')
  }
  assert.equal(await isRefused(`verifikasi.${rows[1]?.id}`), true)
  assert.equal(await isRefused(`verifikasi.${rows[0]?.id}`), false, 'their own proposal')
  assert.equal(await isRefused(''), true, 'not on the tour')
  const visitor = new Reader(app)
  const played = new Reader(app, undefined, { 'user-agent': PLAYED_AGENT })
  for (const one of [visitor, played]) await fillQuestions(one, '/aduan', COMPLAINT)
  const { rows: sent } = await testDb.owner.query<{ id: string }>(
    `select perkara_id as id from perkara where jenis = 'pengaduan'`,
  )
  assert.deepEqual(sent.map(({ id }) => guests.cases.has(id)).toSorted(), [false, true], 'only the visitor’s')
  await app.close()
})

test('every scene that the terminal names has its text, and no other scene has one', () => {
  const names = [...scenesUntil('2026-12-23'), ...scenesOfMonth('2026-11')].flatMap(
    ([, , nama]) => nama || [],
  )
  assert.deepEqual(new Set(Object.keys(ID).filter((key) => key.startsWith('adegan.'))), new Set(names))
})

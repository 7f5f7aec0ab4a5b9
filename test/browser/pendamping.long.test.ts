import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { createSharedCountsForTest } from '../support/citizen/shared-counts.ts'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { addCaseRoutes } from '../../src/channels/citizen/case/case-routes.tsx'
import { createApp } from '../../src/platform/http/app.ts'
import type { PasskeyOrigin } from '../../src/platform/keys/passkey.ts'
import { addPendamping, pausePendamping } from '../../src/fieldwork/pendamping/pendamping-command.ts'
import { pendampingRoutes } from '../../src/channels/companion/companion-routes.tsx'
import { CASE_ACTS } from '../../src/main/assembly/features.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { findCatatan } from '../../src/core/perkara/catatan.ts'
import { getRow } from '../../src/core/perkara/perkara-store.ts'
import { requestCompletion } from '../../src/intake/usulan/small-acts.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { BAHASA, addressOf } from '../../src/platform/lib/words/words.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { answerQuestions, Reader } from '../support/browser.ts'
import { assertFit } from '../support/axe.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { addAuthenticator, findPort } from '../support/outside/authenticator.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, createRegency, WINDOW_OPEN } from '../support/regency.ts'
import { createPendampingForTest, dampingi, dampinganOf } from '../support/citizen/pendamping.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const yusuf = await createPendampingForTest(regency, 'Pak Yusuf')
const { berkas } = setara

let app: FastifyInstance
let browser: Browser
let context: BrowserContext
let page: Page
let asal: PasskeyOrigin
before(async () => {
  await testDb.setJam(WINDOW_OPEN)
  const port = await findPort()
  asal = { origin: `http://localhost:${port}`, rpID: 'localhost' }
  app = createApp({
    logger: pino({ level: 'silent' }),
    findActor: async () => null,
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: true,
    proxies: 0,
    routes: [
      pendampingRoutes({
        caseActs: CASE_ACTS,
        ...setara,
        asal,
        berkas,
        wilayah: loadWilayah(),
        sharedCounts: createSharedCountsForTest(),
      }),
      (to) => addCaseRoutes(to, { ...caseWeb(setara), now: () => new Date() }),
    ],
  })
  await app.listen({ port, host: '127.0.0.1' })
  browser = await openChromium()
  context = await browser.newContext()
  page = await context.newPage()
  await addAuthenticator(page)
})
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function press(on: Page, text: string): Promise<void> {
  await on.click(`main button:has-text("${text}")`)
}

async function signIn(on: Page): Promise<void> {
  await on.goto(`${asal.origin}/pendamping`)
  await on.waitForURL('**/pendamping/masuk')
  await press(on, 'Masuk dengan kunci sandi')
  await on.waitForURL('**/pendamping')
}

test('a device is registered with the code, only once, and its passkey signs its owner in', async () => {
  await page.goto(`${asal.origin}/pendamping/daftar`)
  await page.fill('#kode', ningsih.kode.toLowerCase())
  await press(page, 'Buat kunci sandi')
  await page.waitForURL('**/pendamping/masuk')
  await press(page, 'Masuk dengan kunci sandi')
  await page.waitForURL('**/pendamping')
  assert.match(await page.innerText('header'), /Bu Ningsih\s+Rumah Singgah Melati/)
  const [cookie] = (await context.cookies()).filter((one) => one.name === 'pendamping')
  assert.ok(cookie?.httpOnly)
  assert.equal(cookie.sameSite, 'Strict')
  const { rows } = await testDb.owner.query('select encode(token_hash, $1) as hash from pendamping_sesi', [
    'escape',
  ])
  assert.ok(rows.every((row) => !row.hash.includes(cookie.value)))

  const other = await browser.newPage()
  await addAuthenticator(other)
  await other.goto(`${asal.origin}/pendamping/daftar`)
  await other.fill('#kode', ningsih.kode)
  await press(other, 'Buat kunci sandi')
  await other.waitForSelector('#belum-berhasil:not([hidden])')
  assert.match(await other.innerText('#belum-berhasil'), /minta kode baru kepada Dinas Sosial/)
  await other.close()
})

test('signing in again ends the browser’s earlier session', async () => {
  const cookie = (await context.cookies()).map(({ name, value }) => `${name}=${value}`).join('; ')
  const isOpen = async (): Promise<boolean> =>
    (await app.inject({ url: '/pendamping', headers: { cookie } })).statusCode === 200
  assert.equal(await isOpen(), true)
  await page.goto(`${asal.origin}/pendamping/masuk`)
  await press(page, 'Masuk dengan kunci sandi')
  await page.waitForURL('**/pendamping')
  assert.equal(await isOpen(), false)
})

test('a case from the form to the receipt; only its companion has it in the list', async () => {
  await page.goto(`${asal.origin}/pendamping/usulan`)
  await press(page, 'Lanjut')
  assert.match(await page.title(), /^Kesalahan: /)
  assert.equal(await page.locator('.govuk-error-summary li').count(), 2)
  await page.check('input[value=semua]')
  await page.check('input[value=cap_jempol]')
  await page.setInputFiles('#bukti', {
    name: 'jempol.png',
    mimeType: 'image/png',
    buffer: Buffer.from('foto'),
  })
  await page.fill('#cari', 'Pondok Rajeg Cibinong')
  await press(page, 'Lanjut')
  const form = new Reader(app)
  for (const { name, value } of await context.cookies()) form.setCookie(name, value)
  await form.get('/pendamping/usulan/tempat')
  await answerQuestions(form, {
    tempat: { kode_desa: '3201011001', alamat_jenis: 'tetap' },
    nama: { nama_lengkap: 'Bu Sariyem' },
    lahir: { tahun: '1961' },
    punya_nik: { punya_nik: 'belum' },
    kelamin: {},
    ibu: {},
    keadaan: {},
    cara: {},
    kabar: {},
  })
  await page.goto(`${asal.origin}/pendamping/usulan/periksa`)
  await page.click('form[action$="/kirim"] button')
  assert.match(await page.innerText('main'), /Serahkan tiket dan PIN/)
  await page.reload()
  assert.match(await page.innerText('main'), /Tidak ada yang tersimpan dua kali/, 'and no PIN again')
  await page.goto(`${asal.origin}/pendamping/kasus`)
  await page.click('main table a')
  assert.match(
    await page.innerText('main'),
    /Bu Sariyem[^]*10 November 2027[^]*Sudah sampai di petugas[^]*Cap jempol/,
  )

  const foreign = await dampingi(regency, berkas, yusuf, dampinganOf('Pak Made'))
  const answers = []
  for (const tiket of [foreign.tiket, '000000000000', 'x']) {
    const answer = await page.goto(`${asal.origin}/pendamping/kasus/${tiket}`)
    answers.push(
      `${answer?.status()} ${(await page.innerText('main')).replace(/[0-9a-f]{8}-[0-9a-f-]+/, '')}`,
    )
  }
  assert.match(answers[0] ?? '', /^404 /)
  assert.equal(new Set(answers).size, 1, 'another’s ticket, nobody’s and none are one answer')
})

test('an officer asks something: the companion reads until when, and answers in the client’s name', async () => {
  const { tiket } = await dampingi(regency, berkas, ningsih, dampinganOf('Pak Sarman'))
  const { rows } = await testDb.owner.query('select perkara_id from tiket where tiket = $1', [tiket])
  const { perkara_id } = rows[0]
  const asked = { perkara_id, peristiwa_id: uuidFrom('tanya'), ke: 'perlu_dilengkapi' } as const
  await act(regency, 'budi', (a) => requestCompletion.take(a, [{ ...asked, kata: 'Siapa nama ibunya?' }]))
  await page.goto(`${asal.origin}/pendamping/kasus/${tiket}`)
  assert.match(await page.innerText('main'), /Batasnya 24 November 2026[\s\S]*Siapa nama ibunya\?/)
  await press(page, 'Kirim jawaban')
  assert.match(await page.title(), /^Kesalahan: /)
  await page.fill('#jawaban', 'Namanya Tukiyem.')
  await press(page, 'Kirim jawaban')
  assert.match(await page.innerText('main'), /Sudah sampai di petugas[\s\S]*Keterangan dilengkapi/)
  const said = await act(regency, 'budi', async (a) => findCatatan(a, usulan, await getRow(a, perkara_id)))
  assert.ok(said.some(({ jenis, isi }) => jenis === 'jawaban' && isi === 'Namanya Tukiyem.'))
})

test('a wrong date of birth: the client gets a ticket for the correction, and what happens next', async () => {
  await page.goto(`${asal.origin}/pendamping/kasus`)
  await page.click('main table a')
  await page.click('a[href$="/perbaikan"]')
  await page.check('input[value=tanggal_lahir]')
  await page.fill('#salah', '1961')
  await page.fill('#benar', '17 Agustus 1962')
  await page.fill('#bukti', 'KTP lama')
  await press(page, 'Kirim permintaan')
  assert.match(await page.innerText('main'), /Serahkan tiket dan PIN[\s\S]*Petugas membandingkannya/)
})

test('the client withdraws the consent with ticket and PIN, without signing in', async () => {
  const receipt = await dampingi(regency, berkas, ningsih, dampinganOf('Ibu Ratmi'))
  const own = await browser.newPage({ javaScriptEnabled: false })
  await own.goto(`${asal.origin}/kasus/cabut`)
  await own.fill('#tiket', receipt.tiket)
  await own.fill('#pin', '000000' === receipt.pin ? '000001' : '000000')
  await press(own, 'Cabut persetujuan')
  assert.match(await own.innerText('.govuk-error-summary'), /tidak cocok/)
  await own.fill('#pin', receipt.pin)
  await press(own, 'Cabut persetujuan')
  assert.match(await own.innerText('main'), /Persetujuan sudah dicabut[\s\S]*PIN Anda sekarang baru/)
  await own.close()
  await page.goto(`${asal.origin}/pendamping/kasus`)
  assert.doesNotMatch(await page.innerText('main'), /Ibu Ratmi/)
  const gone = await page.goto(`${asal.origin}/pendamping/kasus/${receipt.tiket}`)
  assert.equal(gone?.status(), 404)
})

test('a session ends after half an hour without a request, after twelve hours, on sign-out and on suspension', async () => {
  const isIn = async () => {
    await page.goto(`${asal.origin}/pendamping`)
    return new URL(page.url()).pathname === '/pendamping'
  }
  const at = (minutes: number) =>
    testDb.setJam(new Date(Date.parse('2026-11-12T00:00:00Z') + minutes * 60_000).toISOString())
  await at(0)
  await signIn(page)
  await at(29)
  assert.ok(await isIn())
  await at(58)
  assert.ok(await isIn())
  await at(88)
  assert.equal(await isIn(), false)
  await at(100)
  await signIn(page)
  for (let minutes = 100; minutes < 100 + 720; minutes += 20) {
    await at(minutes)
    assert.ok(await isIn(), `${minutes}`)
  }
  await at(100 + 720)
  assert.equal(await isIn(), false)
  await signIn(page)
  await page.click('.who summary')
  await page.click('.who button')
  await page.waitForURL('**/pendamping/masuk')
  assert.equal(await isIn(), false)
  await signIn(page)
  await pausePendamping(setara, 'Bu Ningsih')
  assert.equal(await isIn(), false)
  await press(page, 'Masuk dengan kunci sandi')
  await page.waitForSelector('#belum-berhasil:not([hidden])')
  await pausePendamping(setara, 'Bu Ningsih', true)
  assert.equal(await isIn(), false, 'a session that was ended stays ended')
})

test('a signature is accepted once, and only for our own origin', async () => {
  const captured: string[] = []
  page.on('request', (request) => {
    if (request.method() === 'POST' && request.url().endsWith('/masuk'))
      captured.push(request.postData() ?? '')
  })
  await signIn(page)
  const post = (payload: string, headers: Record<string, string> = {}) =>
    app.inject({
      method: 'POST',
      url: '/pendamping/masuk',
      payload,
      headers: { 'content-type': 'application/json', ...headers },
    })
  const again = await post(captured[0] ?? '')
  assert.equal(again.statusCode, 401)
  assert.equal(again.headers['set-cookie'], undefined)
  const crossSite = await post(captured[0] ?? '', { 'sec-fetch-site': 'cross-site' })
  assert.equal(crossSite.json().code, 'sesi.asal_lain')
  const { code } = (await post('{"id":"AAAA","response":{}}')).json()
  assert.equal(code, 'pendamping.kunci_salah', 'a passkey nobody knows is answered like a wrong one')
})

test('only the two pages with passkeys load an extra script; no foreign script runs', async () => {
  const scriptsOf = (body: string) => [...body.matchAll(/<script[^>]*src="([^"]+)"/g)].map(([, src]) => src)
  for (const path of ['/pendamping/masuk', '/pendamping/daftar']) {
    const { headers, body } = await app.inject({ url: path, headers: { host: new URL(asal.origin).host } })
    assert.match(String(headers['content-security-policy']), /default-src 'none'.*script-src 'self';/)
    assert.ok(scriptsOf(body).some((src) => src?.startsWith('/kunci-')))
  }
  for (const path of ['/pendamping', '/kasus/cabut', '/pendamping/usulan', '/pendamping/kasus'])
    assert.ok(scriptsOf((await app.inject(path)).body).every((src) => src?.startsWith('/ponsel-')))
})

test('without scripts the page says what to do instead, also when the button was pressed', async () => {
  const plain = await browser.newPage({ javaScriptEnabled: false })
  await plain.goto(`${asal.origin}/pendamping/masuk`)
  assert.match(await plain.innerText('main'), /antar warga ke kantor desa/)
  await press(plain, 'Masuk dengan kunci sandi')
  assert.match(await plain.innerText('main'), /antar warga ke kantor desa/)
  await plain.close()
})

test('a visitor who is not signed in can neither send nor see anything', async () => {
  for (const url of [
    '/pendamping/kasus',
    '/pendamping/usulan',
    '/pendamping/kasus/000000000000',
    '/jv/pendamping/kasus',
  ]) {
    const answer = await app.inject(url)
    assert.equal(answer.statusCode, 303, url)
    assert.match(String(answer.headers.location), /pendamping\/masuk$/)
  }
  const sent = await app.inject({
    method: 'POST',
    url: '/pendamping/usulan',
    payload: 'x'.repeat(100_000),
    headers: { 'content-type': 'multipart/form-data; boundary=b' },
  })
  assert.equal(sent.statusCode, 401)
})

test('every page, and the languages in turn: axe finds nothing, nothing scrolls sideways', async () => {
  const { kode } = await addPendamping(setara, {
    nama: 'Bu Ningsih',
    lembaga: 'Rumah Singgah Melati',
    tanggal_kode_etik: '2026-01-05',
  })
  assert.equal(kode.length, 17)
  const state = await context.storageState()
  const narrow = await browser.newContext({ storageState: state, viewport: { width: 320, height: 640 } })
  const seen = await narrow.newPage()
  const { tiket } = await dampingi(regency, berkas, ningsih, dampinganOf('Bu Sempit'))
  const paths = [
    '',
    '/masuk',
    '/daftar',
    `/kasus/${tiket}`,
    '/usulan',
    '/unggah',
    '/laporan',
    '/lembaga',
  ].map((path) => `/pendamping${path}`)
  const others = BAHASA.filter((one) => one !== 'id')
  for (const [n, path] of [...paths, '/kasus/cabut'].entries())
    for (const bahasa of ['id' as const, ...others.filter((_, at) => IS_FULL || at === n % others.length)]) {
      const answer = await seen.goto(asal.origin + addressOf(bahasa, path))
      assert.equal(answer?.status(), 200)
      assert.equal(new URL(seen.url()).pathname, addressOf(bahasa, path), 'still signed in')
      await assertFit(seen, `${bahasa} ${path} at 320`, bahasa === 'id' ? 'html' : 'main')
    }
  await narrow.close()
})

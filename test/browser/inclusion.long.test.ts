import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createRegency, type Regency } from '../support/regency.ts'
import { Typist } from './keyboard.ts'
import { assertSaid, type Count, measure, visitAll } from './count-journeys.ts'
import { createListed, JOURNEYS, type Person, SWITCH, VISITORS } from './other-journeys.ts'
import { submit } from './states.ts'

// The eight people of docs/reference/accessibility.md: each uses the program alone, without scripts, and gets a ticket.

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let browser: Browser
let base: string
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await createListed(regency)
  const { setara } = regency
  app = createSampleApp({ setara, publik: testDb.db.publik, cases: caseWeb(setara) })
  base = await app.listen({ port: 0 })
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function withPage(options: BrowserContextOptions, use: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.newContext({ javaScriptEnabled: false, ...options })
  try {
    await use(await context.newPage())
  } finally {
    await context.close()
  }
}

/** Presses the page's main button and waits for the next page. */
const next = (page: Page) => submit(page, 'main form:has(.govuk-button)')

/** Reads ticket and PIN from the receipt, and the case from the database. */
async function receipt(page: Page) {
  const [tiket = '', pin = ''] = await page.locator('strong.kode').allInnerTexts()
  assert.match(tiket, /^[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}$/)
  assert.match(pin, /^\d{6}$/)
  const { rows } = await testDb.owner.query(
    `select t.pengusul, p.perkara_id, p.jalur, i.nik_bi, i.nomor_sementara from tiket t join perkara p using (perkara_id)
     join individu i on i.individu_id = p.individu_id where tiket = $1`,
    [tiket.replaceAll('-', '')],
  )
  assert.equal(rows.length, 1)
  return { tiket, pin, usulan: rows[0] }
}

/** The text that a screen reader reads in the main part, line by line. */
const hear = async (page: Page) => (await page.locator('main').ariaSnapshot()).split('\n')

test('a blind person: every page by its headings, labels and names alone, read in order', () =>
  withPage({}, async (page) => {
    await page.goto(`${base}/usul`)
    for (const [question, answer] of [
      ['Siapa yang ingin Anda usulkan?', 'Saya sendiri'],
      ['Apa yang Anda minta?', 'Masuk daftar calon penerima bantuan (DTSEN)'],
    ] as const)
      await page.getByRole('group', { name: question }).getByRole('radio', { name: answer }).check()
    await page.getByRole('button', { name: 'Mulai' }).click()
    await page.getByLabel('Atau ketik nama desa').fill('Pondok Rajeg')
    await page.getByRole('button', { name: 'Cari desa' }).click()
    await page.getByRole('radio').first().check()
    await page.getByRole('button', { name: 'Lanjut' }).click()
    const heard = await hear(page)
    const order = [
      'heading "Di mana Anda tinggal sekarang?"',
      'term: Desa',
      'group "Apakah ada alamat tetap?"',
      'textbox "Alamat',
    ]
    const places = order.map((part) => heard.findIndex((line) => line.includes(part)))
    assert.ok(
      places.every((place, at) => place > (places[at - 1] ?? -1)),
      heard.join('\n'),
    )
    await page.getByRole('button', { name: 'Lanjut' }).click()
    assert.match(await page.title(), /^Kesalahan: /, 'a fault is the first thing that is heard')
    await page.getByRole('link', { name: 'Pilih salah satu' }).first().click()
    await page.getByRole('radio', { name: 'Ada alamat tetap', exact: true }).check()
    await page.getByLabel('Siapa nama Anda?').fill('Rahmat Hidayat')
    for (const [label, value] of [
      ['Tanggal', '3'],
      ['Bulan', '5'],
      ['Tahun', '1970'],
    ] as const)
      await page.getByLabel(label, { exact: true }).fill(value)
    await page.check('#punya_nik')
    await next(page)
    await page.fill('#nik', '3201010305700001')
    await next(page)
    const needs = await hear(page)
    assert.match(
      needs.join('\n'),
      /group "Apa yang memudahkan Anda\?"[^]*heading[^]*checkbox "Bahasa isyarat"/,
    )
    assert.ok(!needs.some((line) => /- img/.test(line)), 'the drawings are not read')
    await page.getByRole('checkbox', { name: 'Surat dibacakan' }).press('Space')
    await page.getByRole('checkbox', { name: /^Melihat/ }).press('Space')
    for (let left = 2; left > 0; left--) await next(page)
    assert.match((await hear(page)).join('\n'), /Yang memudahkan[^]*Surat dibacakan[^]*Melihat/)
    await next(page)
    const { usulan } = await receipt(page)
    assert.equal(usulan.jalur, 'langsung')
    assert.equal(usulan.pengusul, 'diri')
    assert.ok(usulan.nik_bi)
  }))

/** Completes the form from the question about sex: with or without NIK, and with other boxes to tick. */
async function finish(page: Page, options: { nik?: string; tick?: readonly string[] }): Promise<void> {
  await page.check(options.nik ? '#punya_nik' : '#punya_nik-2')
  await next(page)
  if (options.nik) await page.fill('#nik', options.nik)
  while (!page.url().endsWith('/periksa')) {
    for (const name of options.tick ?? []) {
      const box = page.getByRole('checkbox', { name })
      if ((await box.count()) > 0) await box.check()
    }
    await next(page)
  }
  await next(page)
}

/**
 * Fills in the form up to the question about sex: for oneself, with the village chosen by URL, and only a year of
 * birth.
 */
async function begin(page: Page, nama: string, bahasa = ''): Promise<void> {
  await page.goto(`${base}${bahasa}/usul`)
  await page.check('#untuk')
  await page.check('#minta')
  await next(page)
  await page.goto(`${base}${bahasa}/usul/tempat?wilayah=3201011001`)
  await page.check('#alamat_jenis-2')
  await page.fill('#nama_lengkap', nama)
  await page.fill('#lahir-tahun', '1955')
}

test('a deaf person: sign language is one of the choices, no telephone is needed, the case continues in writing', () =>
  withPage({}, async (page) => {
    await begin(page, 'Laras Kusuma')
    await finish(page, { tick: ['Bahasa isyarat'] })
    const { tiket, pin, usulan } = await receipt(page)
    assert.equal(usulan.jalur, 'langsung')
    await page.goto(`${base}/kasus`)
    await page.fill('#tiket', tiket)
    await page.fill('#pin', pin)
    await submit(page)
    await page.click('summary:has-text("Tambah keterangan")')
    await page.fill('#isi-addBukti-isi', 'Saya tuli. Hubungi lewat pesan tertulis.')
    await page.click('form:has(#isi-addBukti-isi) button')
    await page.waitForLoadState('load')
    assert.match(await page.locator('main').innerText(), /Keterangan Anda sudah kami terima/)
  }))

test('a person who uses a switch: only the keyboard', () =>
  withPage({}, async (page) => {
    const hands = new Typist(page, base)
    await hands.open('/usul')
    await hands.mark('Saya sendiri')
    await hands.mark('Masuk daftar calon penerima bantuan')
    await hands.press('Mulai')
    await hands.type('Atau ketik nama desa', 'karadenan')
    await hands.press('Cari desa')
    await hands.mark('Karadenan')
    await hands.press('Lanjut')
    await hands.mark('Ada alamat tetap')
    await hands.type('Siapa nama Anda?', 'Yusuf')
    await hands.type('Tahun', '1968')
    await hands.mark('Belum punya NIK')
    for (let at = 0; at < 8 && !page.url().endsWith('/periksa'); at++) await hands.press('Lanjut')
    await hands.press('Kirim usulan')
    await receipt(page)
  }))

test('a person who reads with difficulty: easy-to-read pages, and no page with many words', () =>
  withPage({}, async (page) => {
    await page.goto(`${base}/bantuan/mudah/cara-kerja`)
    const lines = await page.locator('.mudah li').allInnerTexts()
    assert.ok(lines.length > 4 && lines.every((line) => line.split(' ').length <= 8), lines.join('\n'))
    await begin(page, 'Ujang')
    const counts: Record<string, number> = {}
    await page.check('#punya_nik-3')
    for (let at = 0; at < 8 && !page.url().endsWith('/periksa'); at++) {
      const words = (await page.locator('main').innerText()).split(/\s+/).length
      counts[page.url().split('/').at(-1) ?? ''] = words
      await next(page)
    }
    await next(page)
    await receipt(page)
    assert.ok(Math.max(...Object.values(counts)) <= 120, JSON.stringify(counts))
  }))

test('a person with an old telephone on 2G: no script, 320 pixels, few and small responses', () =>
  withPage({ viewport: { width: 320, height: 480 } }, async (page) => {
    const { pages, bytes, requests } = await measure(page, async () => {
      await begin(page, 'Mama Yohana')
      await finish(page, {})
      await receipt(page)
    })
    assert.ok(pages <= 8, `${pages} pages`)
    assert.ok(requests <= 50, `${requests} requests`)
    assert.ok(bytes <= 130_000, `${bytes} bytes for all pages together`)
  }))

test('a person without NIK, KTP or fixed address: a provisional number and help to get documents', () =>
  withPage({}, async (page) => {
    await begin(page, 'Wa Ode')
    await page.check('#punya_nik-2')
    while (!page.url().endsWith('/periksa')) await next(page)
    await page.getByRole('link', { name: 'Surat atau saksi' }).click()
    await page.getByRole('checkbox', { name: 'Dua orang yang bisa menjadi saksi' }).check()
    await next(page)
    await next(page)
    const { usulan } = await receipt(page)
    assert.match(usulan.nomor_sementara, /^T-/)
    const { rows } = await testDb.owner.query(
      "select status from perkara where akar_id = $1 and jenis = 'rujukan'",
      [usulan.perkara_id],
    )
    assert.deepEqual(rows, [{ status: 'dibuka' }])
  }))

for (const [bahasa, nama] of [
  ['jv', 'Ngatinah'],
  ['su', 'Euis'],
] as const)
  test(`a person who speaks ${bahasa}: the whole form in that language`, () =>
    withPage({}, async (page) => {
      await begin(page, nama, `/${bahasa}`)
      assert.equal(await page.locator('html').getAttribute('lang'), bahasa)
      await finish(page, {})
      await receipt(page)
      assert.equal(await page.locator('html').getAttribute('lang'), bahasa)
    }))

test('a person who is proposed by a neighbour: the neighbour only learns that the proposal came in', () =>
  withPage({}, async (page) => {
    await begin(page, 'Mbah Surip')
    await page.check('#punya_nik-2')
    await next(page)
    await page.goto(`${base}/usul/untuk`)
    await page.check('#untuk-3')
    await next(page)
    await page.goto(`${base}/usul/kelamin`)
    await finish(page, {})
    const { usulan, tiket, pin } = await receipt(page)
    assert.equal(usulan.pengusul, 'lain')
    await page.goto(`${base}/kasus`)
    await page.fill('#tiket', tiket)
    await page.fill('#pin', pin)
    await submit(page)
    assert.match(await page.locator('main').innerText(), /hanya disampaikan kepada orang yang diusulkan/)
  }))

const counted = new Map<Person, readonly Count[]>()

for (const person of VISITORS)
  test(`check, objection and appeal: ${person.siapa}`, async () => {
    counted.set(person, await visitAll(app, regency, person))
  })

test('check, objection and appeal: with a switch, only the keyboard', async () => {
  const counts: Count[] = []
  for (const journey of Object.values(JOURNEYS))
    await withPage({ viewport: { width: 320, height: 480 } }, async (page) => {
      const walk = { hands: new Typist(page, base), person: SWITCH, regency }
      counts.push(await measure(page, () => journey(walk)))
    })
  counted.set(SWITCH, counts)
})

test('docs/reference/accessibility.md says how many pages and bytes each of these journeys took', () => {
  assert.equal(counted.size, VISITORS.length + 1, 'a journey did not come to its end')
  assertSaid(counted)
})

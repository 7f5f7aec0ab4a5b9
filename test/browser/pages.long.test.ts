import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, BrowserContextOptions, Page, Response } from 'playwright-core'
import type { Accessibility } from '../../src/channels/citizen/help/help.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { OFFLINE } from '../../src/platform/web/client/offline.ts'
import { addressOf, BAHASA, type Bahasa } from '../../src/platform/lib/words/words.ts'
import { AXE, assertFit, assertHtmlFits, overflowPx } from '../support/axe.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { openChromium } from '../support/chromium.ts'
import { root } from '../support/cluster.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { findHtmlFaults, structureOf } from '../support/pages/html.ts'
import { createRegency } from '../support/regency.ts'
import { PAGE_STATES, SENT_PAGE_STATES, preparePages, submit, useCookies } from './states.ts'
import { IS_FULL, listPairwise } from '../support/pairwise.ts'

const SMALL = { width: 320, height: 640 }
/** A window of 1280 px with text at 200%. */
const ENLARGED = { width: 640, height: 450 }
const NAMES = [...Object.keys(PAGE_STATES), ...Object.keys(SENT_PAGE_STATES)]
const CHECK_OF_VILLAGE = '/cek?wilayah=3201011003'

let testDb: TestDatabase
let app: FastifyInstance
let browser: Browser
let base: string
let siap: Awaited<ReturnType<typeof preparePages>>
before(async () => {
  testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  app = createSampleApp({
    ...{ setara: regency.setara, publik: testDb.db.publik, cases: caseWeb(regency.setara) },
  })
  base = await app.listen({ port: 0 })
  siap = await preparePages(app, regency)
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

/** Opens every kind of page, and calls `look` for each, with the answer that the server sent. */
async function visitAll(
  options: BrowserContextOptions,
  look: (page: Page, name: string, answer: Response) => Promise<void>,
): Promise<void> {
  const guide = { base, tickets: siap.tickets }
  for (const [cookieHeader, list] of [
    [siap.filled, PAGE_STATES],
    [siap.sent, SENT_PAGE_STATES],
  ] as const)
    await withPage(options, async (page) => {
      await useCookies(page.context(), base, cookieHeader)
      let answer: Response | undefined
      page.on('response', (response) => {
        if (response.request().isNavigationRequest() && response.status() !== 303) answer = response
      })
      for (const [name, visit] of Object.entries(list)) {
        await visit(page, guide)
        assert.ok(answer, name)
        await look(page, name, answer)
      }
    })
}

/** Sends the request of a page again, in another language. */
async function askIn(bahasa: Bahasa, page: Page, answer: Response): Promise<string> {
  const request = answer.request()
  const data = request.postDataBuffer()
  const translated = await page.request.fetch(base + addressOf(bahasa, request.url().slice(base.length)), {
    method: request.method(),
    headers: { accept: 'text/html', origin: base, 'content-type': request.headers()['content-type'] ?? '' },
    ...(data && { data }),
  })
  assert.equal(translated.status(), answer.status(), translated.url())
  return translated.text()
}

async function withPage<T>(options: BrowserContextOptions, use: (page: Page) => Promise<T>): Promise<T> {
  const context = await browser.newContext(options)
  try {
    return await use(await context.newPage())
  } finally {
    await context.close()
  }
}

test('each page in each language: valid HTML; axe finds nothing, A to AAA; sizes fit; nothing scrolls sideways at 320 px or with text at 200%', () =>
  visitAll({ viewport: SMALL }, async (page, name, answer) => {
    const sent = await answer.text()
    assert.deepEqual(findHtmlFaults(sent), [], name)
    await assertFit(page, name)
    await assertSizes(page, name)
    await page.setViewportSize(ENLARGED)
    assert.ok((await overflowPx(page)) <= 0, `${name} scrolls sideways with enlarged text`)
    await page.setViewportSize(SMALL)
    if (name === 'petugas') return // officers' pages keep their language in a cookie
    const others = BAHASA.filter((one) => one !== 'id')
    const nomor = NAMES.indexOf(name)
    for (const [bahasa, size] of listPairwise(nomor, others, [SMALL, ENLARGED])) {
      const html = await askIn(bahasa, page, answer)
      assert.match(html, new RegExp(`<html lang="${bahasa}"`))
      assert.deepEqual(findHtmlFaults(html), [], `${bahasa} ${name}`)
      // the languages take turns at being drawn, unless one has other elements
      const isTurn = IS_FULL || name === 'depan' || bahasa === others[nomor % others.length]
      if (!isTurn && structureOf(html).main === structureOf(sent).main) continue
      // the frame is the same on all pages of a language, and sizes in all languages
      await assertHtmlFits(page, html, `${bahasa} ${name}`, name === 'depan' ? 'html' : 'main', size)
    }
  }))

/** Every control is at least 40 px high, every text at least 16 px. */
async function assertSizes(page: Page, name: string): Promise<void> {
  const small: string[] = await page.evaluate(`[...document.querySelectorAll(
    'main button, main select, main input:not([type=hidden]), main textarea, main summary, .kaki a, ' +
    '.govuk-language-navigation a, .tautan-besar, .pilihan__tautan')]
    .filter((e) => e.getBoundingClientRect().height > 0 && e.getBoundingClientRect().height < 40)
    .map((e) => e.outerHTML.slice(0, 80))`)
  assert.deepEqual(small, [], name)
  const tiny: string[] = await page.evaluate(`[...document.querySelectorAll('body *')]
    .filter((e) => e.textContent.trim() && parseFloat(getComputedStyle(e).fontSize) < 16 && !e.children.length)
    .map((e) => e.outerHTML.slice(0, 80))`)
  assert.deepEqual(tiny, [], name)
}

test('the accessibility statement lists the pages and rules that these tests check', () => {
  const kept: Accessibility = JSON.parse(
    readFileSync(join(root, 'src', 'channels', 'citizen', 'help', 'accessibility.json'), 'utf8'),
  )
  const found = { tanggal: kept.tanggal, axe: AXE.versi, halaman: NAMES, aturan: AXE.aturan, temuan: 0 }
  assert.deepEqual(
    kept,
    found,
    `put this into src/channels/citizen/help/accessibility.json:\n${JSON.stringify(found)}`,
  )
})

test('the complete public check with the keyboard alone, without scripts', async () => {
  await withPage({ javaScriptEnabled: false }, async (page) => {
    await page.goto(base)
    await page.keyboard.press('Tab')
    assert.equal(
      await page.locator(':focus').textContent(),
      'Langsung ke isi',
      'the first stop skips the header',
    )
    await page.keyboard.press('Enter')
    await page.waitForURL(/#isi$/)
    await tabTo(page, 'Cek status')
    await page.keyboard.press('Enter')
    await page.waitForURL('**/cek')
    await tabToName(page, 'cari')
    await page.keyboard.type('sukamaju jonggol')
    await page.keyboard.press('Enter')
    await page.waitForURL('**/cek/desa')
    await tabToName(page, 'wilayah')
    await page.keyboard.press('Space')
    await page.keyboard.press('Enter')
    await page.waitForURL(/wilayah=\d{10}$/)
    await tabToName(page, 'nama_lengkap')
    for (const value of ['Sariyem', '7', '3', '1961']) {
      await page.keyboard.type(value)
      await page.keyboard.press('Tab')
    }
    await page.keyboard.press('Enter')
    await page.waitForURL('**/cek')
    assert.match(await page.locator('h1').innerText(), /Belum ditemukan/)
  })
})

test('the link in the error summary goes to the field', async () => {
  await withPage({ javaScriptEnabled: false }, async (page) => {
    await page.goto(base + CHECK_OF_VILLAGE)
    await submit(page)
    assert.match(await page.title(), /^Kesalahan: /)
    await page.click('.govuk-error-summary a >> nth=0')
    await page.keyboard.type('Sariyem')
    assert.equal(await page.inputValue('#nama_lengkap'), 'Sariyem')
  })
})

test('choosing a village level by level, without scripts, leads to the form', async () => {
  await withPage({ javaScriptEnabled: false }, async (page) => {
    await page.goto(`${base}/cek`)
    await page.getByRole('link', { name: 'Ubah' }).click() // somebody who lives elsewhere
    for (const nama of ['Jawa Barat', 'Kabupaten Bogor', 'Cibinong', 'Harapanjaya']) {
      await page.selectOption('#wilayah', { label: nama })
      await submit(page, 'form[method=get]')
    }
    assert.match(
      await page.locator('.govuk-summary-list').innerText(),
      /Harapanjaya, Cibinong, Kabupaten Bogor/,
    )
    assert.equal(await page.locator('#nama_lengkap').count(), 1)
  })
})

test('a first page needs one request and few later ones, and none to other servers', async () => {
  await withPage({}, async (page) => {
    const asked: string[] = []
    const complaints: string[] = []
    page.on('request', (request) => asked.push(request.url()))
    page.on('console', (message) => complaints.push(message.text()))
    await page.goto(base, { waitUntil: 'networkidle' })
    assert.deepEqual(
      asked.filter((url) => !url.startsWith('data:')),
      [`${base}/`, base + OFFLINE.path],
      'the page itself, and after it the module that no page needs',
    )
    assert.deepEqual(complaints, [], 'the content security policy forbids nothing that the page has')
    await page.goto(`${base}/kasus`, { waitUntil: 'networkidle' })
    await page.goto(`${base}/bantuan`, { waitUntil: 'networkidle' })
    const received: number[] = await page.evaluate(
      "performance.getEntriesByType('resource').map((entry) => entry.transferSize)",
    )
    assert.ok(
      received.length > 0 && received.every((bytes) => bytes === 0),
      'the third page has the style sheet and the module of the second',
    )
  })
})

async function tabTo(page: Page, text: string): Promise<void> {
  await tabUntil(page, async () => (await page.locator(':focus').innerText()).trim() === text, text)
}

async function tabToName(page: Page, name: string): Promise<void> {
  await tabUntil(page, async () => (await page.locator(':focus').getAttribute('name')) === name, name)
}

async function tabUntil(page: Page, isThere: () => Promise<boolean>, wanted: string): Promise<void> {
  for (let i = 0; i < 40; i++) {
    await page.keyboard.press('Tab')
    // the controls inside a player are no elements of the page
    if ((await page.locator(':focus').count()) > 0 && (await isThere())) return
  }
  assert.fail(`the keyboard does not reach ${wanted}`)
}

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { addressOf, BAHASA } from '../../src/platform/lib/words/words.ts'
import { overflowPx } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { fillForms, FORM_STEPS, useCookies } from './states.ts'

const testDb = await createTestDatabase()
const app = createSampleApp({ setara: (await createRegency(testDb)).setara })
const base = await app.listen({ port: 0 })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const SCREEN = { width: 360, height: 640 }
const FIELD_PX = 44
/** A complaint begins with a page that asks nothing: it says who will read it. */
const STEPS = FORM_STEPS.filter((path) => path !== '/aduan')
const OTHERS = [
  '/kunjungi',
  '/cek',
  '/cek?wilayah=3201011003',
  '/kasus',
  '/usul/lanjut',
  '/usul/tempat?ganti=ya',
  '/usul?untuk=diri&minta=perubahan',
  '/usul?keliru=pindah',
]

test('at 360 px every step shows a field, or else its button, on its first screen, in every language', async () => {
  const context = await browser.newContext({ viewport: SCREEN, serviceWorkers: 'block' })
  await useCookies(context, base, (await fillForms(app)).cookieHeader())
  const page = await context.newPage()
  const below: string[] = []
  for (const bahasa of BAHASA)
    for (const path of [...STEPS, ...OTHERS]) {
      await page.goto(base + addressOf(bahasa, path))
      // of a long field, its first line
      const bottom: number =
        await page.evaluate(`[...document.querySelectorAll('main form :is(input, select, textarea, button)')]
        .find((field) => field.checkVisibility()).getBoundingClientRect().top + ${FIELD_PX}`)
      if (bottom > SCREEN.height) below.push(`${page.url().slice(base.length)} ${Math.round(bottom)}`)
    }
  assert.ok(below.length === 0, below.join(', '))
})

/** With Android's font, and the size of text that the reader has set in the browser. */
async function openPhone(text_px = 16): Promise<Page> {
  const page = await browser.newPage({ viewport: SCREEN, serviceWorkers: 'block', bypassCSP: true })
  const settings = await page.context().newCDPSession(page)
  await settings.send('Page.setFontSizes', { fontSizes: { standard: text_px } })
  await page.addInitScript(`const font = new CSSStyleSheet()
    font.replaceSync('* { font-family: Roboto !important }')
    document.adoptedStyleSheets = [font]`)
  await page
    .evaluate("new FontFace('x', 'local(Roboto)').load()")
    .catch(() => assert.fail('install the font Roboto'))
  return page
}

function boxesOf(page: Page, selector: string): Promise<{ top: number; bottom: number }[]> {
  return page.locator(selector).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()))
}

async function assertHeight(page: Page, selector: string, most_px: number): Promise<void> {
  const box = await page.locator(selector).boundingBox()
  assert.ok(box && box.height <= most_px, `${page.url()}: ${selector} is ${box?.height} px high`)
}

test('the front page has all eight ways in on its first screen, and header and footer are one line each', async () => {
  const page = await openPhone()
  for (const bahasa of BAHASA) {
    await page.goto(base + addressOf(bahasa, '/'))
    // a real register has no such banner
    await page.evaluate("document.querySelector('.govuk-phase-banner').remove()")
    const ends = (await boxesOf(page, '.pilihan > li')).map(({ bottom }) => bottom)
    assert.equal(ends.filter((end) => end <= SCREEN.height).length, 8, `${bahasa}: ${ends.join()}`)
    for (const part of ['header', 'footer']) await assertHeight(page, part, 56)
    await page.goto(base + addressOf(bahasa, '/usul'))
    await assertHeight(page, 'header', 56)
  }
})

test('the quick exit stays in sight in the header, and never lies over the field that has the focus', async () => {
  const page = await openPhone()
  await page.goto(`${base}/kunjungi`)
  await page.locator('footer a').first().focus()
  assert.ok((await page.evaluate<number>('scrollY')) > SCREEN.height)
  do {
    await page.keyboard.press('Shift+Tab')
    const [header, exit, focus] = await boxesOf(page, 'header, a[href="/keluar"], :focus')
    assert.ok(header && exit && focus)
    assert.ok(exit.top >= 0 && exit.bottom <= header.bottom)
    assert.ok(focus.top >= header.bottom, `the focus is at ${focus.top} px`)
  } while ((await page.locator('.kembali :focus').count()) === 0)
})

test('with text at 200% nothing scrolls sideways at 360 px, and the header stays one line', async () => {
  const page = await openPhone(32)
  await useCookies(page.context(), base, (await fillForms(app)).cookieHeader())
  for (const bahasa of BAHASA)
    for (const path of ['/', '/kunjungi', '/usul/akomodasi', '/usul/periksa', '/cek', '/bantuan/mudah/hak']) {
      await page.goto(base + addressOf(bahasa, path))
      assert.equal(await page.evaluate('getComputedStyle(document.body).fontSize'), '32px')
      assert.equal(await overflowPx(page), 0, page.url())
      await assertHeight(page, 'header', 56)
    }
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, Page } from 'playwright-core'
import { createSampleApp, NOWHERE } from '../support/citizen/citizen-app.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'

let app: FastifyInstance
let browser: Browser
let base: string
before(async () => {
  app = createSampleApp({ setara: NOWHERE })
  base = await app.listen({ port: 0, host: '127.0.0.1' })
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
})

/**
 * Opens a browser with these voices, because the tests' browser has none. Spoken text is stored in `said`; `end()`
 * ends the current sentence.
 */
async function openWith(voices: readonly string[]): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 320, height: 640 }, bypassCSP: true })
  await context.addInitScript(`
    self.said = []
    const waiting = []
    const voices = ${JSON.stringify(voices.map((lang) => ({ lang, name: lang })))}
    self.SpeechSynthesisUtterance = class extends EventTarget { constructor(text) { super(); this.text = text } }
    self.end = () => { for (const one of waiting.splice(0)) one.dispatchEvent(new Event('end')) }
    Object.defineProperty(self, 'speechSynthesis', { value: {
      getVoices: () => voices,
      get speaking() { return waiting.length > 0 },
      speak: (one) => { said.push([one.lang, one.text]); waiting.push(one) },
      cancel: () => { for (const one of waiting.splice(0)) one.dispatchEvent(new Event('error')) },
    } })`)
  return context.newPage()
}

const said = (page: Page) => page.evaluate<[string, string][]>('said')

test('a page is read in the order of its text, in its own language, and stops on request', async () => {
  const page = await openWith(['en-US', 'id-ID'])
  await page.goto(`${base}/cek?wilayah=3201011003`)
  const button = page.getByRole('button', { name: 'Dengarkan halaman ini' })
  await button.waitFor()
  await assertFit(page, 'with the button')
  await button.press('Enter')
  const texts = await said(page)
  assert.ok(texts.every(([lang]) => lang === 'id-ID'))
  const all = texts.map(([, text]) => text).join(' | ')
  assert.match(all, /^Nama siapa yang ingin dicek\?.*Nama lengkap.*Tanggal lahir/s)
  assert.equal(new Set(texts.map(([, text]) => text)).size, texts.length, 'nothing is read twice')
  const stop = page.getByRole('button', { name: 'Berhenti membaca' })
  await stop.press('Enter')
  await button.waitFor()
  await button.press('Enter')
  await page.evaluate('end()')
  await button.waitFor()
  await page.context().close()
})

test('the English page is read by an English voice', async () => {
  const page = await openWith(['id-ID', 'en-GB'])
  await page.goto(`${base}/en/bantuan`)
  await page.getByRole('button', { name: 'Listen to this page' }).click()
  assert.ok((await said(page)).every(([lang]) => lang === 'en-GB'))
  await page.context().close()
})

test('without a voice for the language of the page there is no button', async () => {
  const page = await openWith(['id-ID'])
  await page.goto(`${base}/su/bantuan`, { waitUntil: 'networkidle' })
  assert.equal(await page.locator('.dengar').count(), 0)
  await page.goto(`${base}/kunjungi`)
  await page.locator('.suara').waitFor({ state: 'detached' })
  await page.goto(`${base}/su/kunjungi`)
  const length_s = await page.evaluate<number>(`new Promise((resolve, reject) => {
    const audio = document.querySelector('.suara audio')
    audio.addEventListener('loadedmetadata', () => resolve(audio.duration))
    audio.addEventListener('error', () => reject(new Error(audio.error.message)))
    audio.preload = 'metadata'
    audio.load()
  })`)
  assert.ok(length_s > 20 && length_s < 180, `a recording of ${length_s} s speaks the questions`)
  await page.context().close()
})

test('hidden text is not read', async () => {
  const page = await openWith(['id-ID'])
  await page.goto(`${base}/bantuan/cara-kerja`)
  await page.evaluate("document.querySelector('main p').hidden = true")
  const hidden = await page.locator('main p').first().textContent()
  await page.getByRole('button', { name: 'Dengarkan halaman ini' }).click()
  assert.ok(!(await said(page)).some(([, text]) => text === hidden?.trim()))
  await page.context().close()
})

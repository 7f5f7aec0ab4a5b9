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
  const context = await browser.newContext({
    viewport: { width: 320, height: 640 },
    bypassCSP: true,
    serviceWorkers: 'block',
  })
  await context.addInitScript(`
    self.said = []
    const waiting = []
    const voices = ${JSON.stringify(voices.map((lang) => ({ lang, localService: !lang.endsWith('remote') })))}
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
  const button = page.getByRole('button', { name: 'Dengarkan' })
  await button.waitFor()
  await assertFit(page, 'with the button')
  await button.press('Enter')
  const texts = await said(page)
  assert.ok(texts.every(([lang]) => lang === 'id-ID'))
  const all = texts.map(([, text]) => text).join(' | ')
  assert.match(all, /^Nama siapa yang ingin dicek\?.*Nama lengkap.*Tanggal lahir/s)
  assert.equal(new Set(texts.map(([, text]) => text)).size, texts.length, 'nothing is read twice')
  const stop = page.getByRole('button', { name: 'Berhenti' })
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
  await page.getByRole('button', { name: 'Listen' }).click()
  assert.ok((await said(page)).every(([lang]) => lang === 'en-GB'))
  await page.context().close()
})

test('without a voice on the device the same button plays the recording, and says when it cannot', async () => {
  const page = await openWith(['id-ID', 'su-remote'])
  await page.goto(`${base}/su/bantuan`)
  assert.equal(await page.locator('.dengar').count(), 0)
  await page.addInitScript(`const { play } = Audio.prototype
    Audio.prototype.play = function () { self.played = this; return play.call(this) }`)
  await page.goto(`${base}/su/kunjungi`)
  assert.equal(await page.locator('audio').count(), 0)
  await page.context().setOffline(true)
  await page.getByRole('button', { name: 'dina basa Indonésia' }).click()
  const again = page.getByRole('button', { name: 'Cobi deui' })
  await again.waitFor()
  await page.context().setOffline(false)
  await again.click()
  await page.waitForFunction('played.currentTime > 0')
  await page.getByRole('button', { name: 'Eureun' }).click()
  assert.equal(await page.evaluate('played.paused'), true)
  const length_s = await page.evaluate<number>('played.duration')
  assert.ok(length_s > 20 && length_s < 180, `a recording of ${length_s} s speaks the questions`)
  await page.context().close()
})

test('without scripts the button unfolds a player, and the header offers the languages', async () => {
  const page = await browser.newPage({ javaScriptEnabled: false })
  await page.goto(base)
  await page.getByText('Bahasa', { exact: true }).click()
  await page.getByRole('link', { name: 'English' }).click()
  assert.equal(await page.locator('audio').isVisible(), false)
  await page.getByText('Listen', { exact: true }).click()
  const [sound] = await Promise.all([page.waitForResponse(/suara/), page.locator('audio').press('Space')])
  assert.equal(sound.headers()['content-type'], 'audio/ogg')
  await page.close()
})

test('hidden text is not read', async () => {
  const page = await openWith(['id-ID'])
  await page.goto(`${base}/bantuan/cara-kerja`)
  await page.evaluate("document.querySelector('main p').hidden = true")
  const hidden = await page.locator('main p').first().textContent()
  await page.getByRole('button', { name: 'Dengarkan' }).click()
  assert.ok(!(await said(page)).some(([, text]) => text === hidden?.trim()))
  await page.context().close()
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, Page } from 'playwright-core'
import { CHECK_LIMITS } from '../../src/channels/citizen/check/check-limits.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'

let testDb: TestDatabase
let app: FastifyInstance
let browser: Browser
let base: string
before(async () => {
  testDb = await createTestDatabase()
  // a limit near zero: every question needs proof of work
  app = createSampleApp({ publik: testDb.db.publik, batas: { ...CHECK_LIMITS, perNetworkAnHour: 1e-6 } })
  base = await app.listen({ port: 0, host: '127.0.0.1' })
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function ask(page: Page): Promise<void> {
  await page.goto(`${base}/cek?wilayah=3201011003`)
  await page.fill('#nama_lengkap', 'Sariyem')
  for (const [part, value] of [
    ['hari', '7'],
    ['bulan', '3'],
    ['tahun', '1961'],
  ] as const)
    await page.fill(`#tanggal_lahir-${part}`, value)
  await page.click('main form button')
}

test('with scripts the browser does the work by itself, says so, and shows the answer; the reader does nothing', async (t) => {
  const page = await browser.newPage({ viewport: { width: 320, height: 640 } })
  const began = performance.now()
  await ask(page)
  await page.locator('form[data-tugas]').waitFor({ state: 'detached', timeout: 60_000 })
  await page.waitForLoadState('load')
  t.diagnostic(`18 bits in ${Math.round(performance.now() - began)} ms`)
  assert.doesNotMatch(await page.locator('main').innerText(), /sedang ramai/)
  await page.close()
})

test('without scripts the page explains the other ways, fits a small screen, and keeps what was typed', async () => {
  const context = await browser.newContext({
    javaScriptEnabled: false,
    viewport: { width: 320, height: 640 },
  })
  const page = await context.newPage()
  await ask(page)
  const main = await page.locator('main').innerText()
  assert.match(main, /kantor desa[\s\S]*SMS dengan kata CEK[\s\S]*Coba lagi/)
  assert.equal(await page.locator('input[name=nama_lengkap]').inputValue(), 'Sariyem')
  await page.click('main form button')
  assert.equal(
    await page.locator('input[name=nama_lengkap]').inputValue(),
    'Sariyem',
    'asked again, still there',
  )
  await context.close()
})

test('axe finds nothing on it', async () => {
  const context = await browser.newContext({ bypassCSP: true, viewport: { width: 320, height: 640 } })
  const page = await context.newPage()
  await page.route('**/kerja-*.js', (route) => route.abort())
  for (const bahasa of ['', '/en', '/jv', '/su']) {
    await page.goto(`${base}${bahasa}/cek?wilayah=3201011003`)
    await page.fill('#nama_lengkap', 'Sariyem')
    for (const [part, value] of [
      ['hari', '7'],
      ['bulan', '3'],
      ['tahun', '1961'],
    ] as const)
      await page.fill(`#tanggal_lahir-${part}`, value)
    await page.click('main form button')
    await page.locator('form[data-tugas]').waitFor()
    assert.match(await page.innerText('main'), /SMS .*CEK .*081100000000/, 'a word to send needs a number')
    await assertFit(page, bahasa, bahasa === '' ? 'html' : 'main')
  }
  await context.close()
})

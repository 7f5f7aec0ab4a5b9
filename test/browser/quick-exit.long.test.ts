import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { EXIT } from '../../src/platform/web/client/offline.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createCase } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
/** A page of ours stands in for the weather forecast, so that the test reaches no other host. */
const AWAY = '/bantuan/hak'
app.addHook('onRequest', async (request) => void delete request.headers['accept-encoding'])
app.addHook('onSend', async (request, reply, payload) => {
  if (reply.getHeader('location') === EXIT.to) reply.header('location', AWAY)
  return request.url === '/sw.js' ? String(payload).replace(EXIT.to, AWAY) : payload
})
const base = await app.listen({ port: 0 })
assert.equal((await app.inject(EXIT.path)).headers.location, AWAY)
assert.ok(!(await app.inject('/sw.js')).body.includes(EXIT.to))
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function openInstalled(): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  await page.goto(base)
  await page.click('a[href="/bantuan"]')
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)')
  await page.reload()
  return page
}

test('three presses of Shift leave the case, and remove the copy that was saved on the telephone', async () => {
  const { tiket, pin } = await createCase(regency, 'Bu Melati')
  const page = await openInstalled()
  await page.goto(`${base}/kasus`)
  await page.fill('#tiket', tiket)
  await page.fill('#pin', pin)
  await page.keyboard.press('Enter')
  await page.locator('main > button.tombol-kedua').click()
  await page.locator('main > button:disabled').waitFor()
  for (let n = 0; n < 3; n++) await page.keyboard.press('Shift')
  await page.waitForURL(base + AWAY)
  assert.equal(await page.evaluate("caches.has('setara-tersimpan')"), false)
  await page.goBack()
  assert.deepEqual([await page.inputValue('#tiket'), await page.inputValue('#pin')], ['', ''])
  await page.context().close()
})

test('an exit without a connection is carried out before the next reader sees the form', async () => {
  const page = await openInstalled()
  await page.goto(`${base}/usul?untuk=diri&minta=masuk_dtks`)
  await page.click('.govuk-button--start')
  await page.waitForURL(`${base}/usul/tempat`)
  await page.context().setOffline(true)
  await page.click('.govuk-exit-this-page__button')
  await page.waitForURL(base + AWAY)
  await page.context().setOffline(false)
  assert.equal((await page.goto(`${base}/usul/periksa`))?.status(), 404)
  await page.context().close()
})

test('a request that waits is sent after an exit, and leaves no ticket on the telephone', async () => {
  const count = async () =>
    (await testDb.owner.query("select from perkara where jenis = 'usulan'")).rows.length
  const before = await count()
  const page = await openInstalled()
  await page.context().setOffline(true)
  await page.goto(`${base}/kunjungi`)
  await page.check('#untuk')
  await page.fill('#nama_lengkap', 'Painem')
  await page.fill('#desa', 'Pondok Rajeg')
  await page.keyboard.press('Enter')
  await page.waitForURL('**/luring/tersimpan')
  await page.click('.govuk-exit-this-page__button')
  await page.waitForURL(base + AWAY)
  await page.context().setOffline(false)
  await page.goto(`${base}/kunjungi`)
  assert.equal(await count(), before + 1)
  assert.equal(await page.evaluate("caches.has('setara-tersimpan')"), false)
  await page.context().close()
})

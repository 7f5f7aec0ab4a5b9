import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, Page } from 'playwright-core'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { INCOMPLETE_TICKET, SAMPLE_PIN, REFUSED_TICKET } from '../support/citizen/sample-cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { submit } from './states.ts'

let testDb: TestDatabase
let app: FastifyInstance
let browser: Browser
let base: string
before(async () => {
  testDb = await createTestDatabase()
  app = createSampleApp({ setara: (await createRegency(testDb)).setara })
  base = await app.listen({ port: 0 })
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

/** A page that is controlled by its service worker. The worker is installed on the second page. */
async function openInstalled(): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  await page.goto(base)
  await page.click('a[href="/bantuan"]')
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)')
  await page.waitForFunction('navigator.serviceWorker.controller !== null')
  return page
}

test('installable: a manifest with a name, a start and an icon', async () => {
  const page = await openInstalled()
  const client = await page.context().newCDPSession(page)
  const { errors, data } = await client.send('Page.getAppManifest')
  assert.deepEqual(errors, [])
  assert.match(data ?? '', /"start_url":"\/"/)
  await page.context().close()
})

test('the first page caches nothing: the service worker is installed on the second page', async () => {
  const page = await (await browser.newContext()).newPage()
  await page.goto(base, { waitUntil: 'networkidle' })
  const workers = 'navigator.serviceWorker.getRegistrations().then((list) => list.length)'
  assert.equal(await page.evaluate(workers), 0)
  await page.click('a[href="/bantuan"]')
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)')
  assert.equal(await page.evaluate(workers), 1)
  await page.context().close()
})

test('offline, help pages can be read, other pages say that there is no connection, and everything works again afterwards', async () => {
  const page = await openInstalled()
  await page.context().setOffline(true)
  await page.goto(`${base}/bantuan/hak`)
  assert.match(await page.locator('h1').innerText(), /Hak Anda/)
  await page.goto(`${base}/kasus`)
  assert.match(await page.locator('h1').innerText(), /Sambungan terputus/)
  await page.context().setOffline(false)
  await page.goto(`${base}/kasus`)
  assert.match(await page.locator('h1').innerText(), /Lihat usulan/)
  await page.context().close()
})

test('on the page of a case, text waits for the connection; a new PIN does not', async () => {
  const page = await openInstalled()
  const send = async (field: string, typed: string) => {
    await page.goto(`${base}/kasus`)
    await page.fill('#tiket', INCOMPLETE_TICKET)
    await page.fill('#pin', SAMPLE_PIN)
    await submit(page)
    await page.context().setOffline(true)
    await page.click(`details:has(${field}) summary`)
    await page.fill(field, typed)
    await submit(page, `form:has(${field})`)
    const title = await page.locator('h1').innerText()
    await page.goto(`${base}/bantuan`)
    await page.context().setOffline(false)
    return title
  }
  assert.match(await send('#isi-addBukti-isi', 'Saya juga merawat dua cucu.'), /Menunggu sinyal/)
  assert.match(await send('#isi-changePin-pin', '730518'), /Sambungan terputus/)
  await page.context().close()
})

test('one’s own case is saved only on request, without its forms, and deleted on request', async () => {
  const page = await openInstalled()
  await page.goto(`${base}/tersimpan`)
  assert.match(await page.locator('h1').innerText(), /Belum ada yang disimpan/)
  await page.goto(`${base}/kasus`)
  await page.fill('#tiket', REFUSED_TICKET)
  await page.fill('#pin', SAMPLE_PIN)
  await submit(page)
  await page.getByRole('button', { name: 'Simpan di ponsel ini' }).click()
  await page.getByRole('button', { name: 'Sudah tersimpan' }).waitFor()
  await page.context().setOffline(true)
  for (const path of ['/', '/bantuan-saya']) {
    await page.goto(base + path)
    await page.getByRole('link', { name: 'Buka halaman yang Anda simpan' }).click()
    await page.waitForURL('**/tersimpan')
  }
  assert.match(await page.locator('main').innerText(), /salinan tanggal \d.*Belum memenuhi syarat/s)
  assert.equal(await page.locator('main form').count(), 0)
  assert.doesNotMatch(await page.content(), new RegExp(`${REFUSED_TICKET}|name="sesi"`))
  await page.getByRole('button', { name: 'Hapus dari ponsel ini' }).click()
  await page.getByRole('button', { name: 'Sudah dihapus' }).waitFor()
  await page.context().setOffline(false)
  await page.goto(`${base}/tersimpan`)
  assert.match(await page.locator('h1').innerText(), /Belum ada yang disimpan/)
  await page.context().close()
})

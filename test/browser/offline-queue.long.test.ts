import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openChromium } from '../support/chromium.ts'
import { createSampleApp } from '../support/citizen-app.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { waitForEmptyQueue } from './states.ts'

const testDb = await createTestDatabase()
const app = createSampleApp({ setara: (await createRegency(testDb)).setara })
const base = await app.listen({ port: 0 })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const BYTES_ALLOWED = 'quotaSize'

async function openInstalled(): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  await page.goto(base)
  await page.click('a[href="/bantuan"]')
  await page.evaluate('navigator.serviceWorker.ready.then(() => undefined)')
  await page.reload()
  return page
}

/** Sends more evidence for a case whose session has ended. Returns the heading of the page that follows. */
async function sendBukti(page: Page, isi: string): Promise<string> {
  const id = '00000000-0000-4000-8000-000000000001'
  const fields = { sesi: 'lama', id, perkara_id: id, ke: '', tindakan: 'addBukti', 'isi.isi': isi }
  const loaded = page.waitForEvent('load')
  await page.evaluate(`{
    const form = document.body.appendChild(Object.assign(document.createElement('form'), { method: 'post', action: '/kasus/tindakan' }))
    for (const [name, value] of Object.entries(${JSON.stringify(fields)}))
      form.append(Object.assign(document.createElement('input'), { name, value }))
    form.submit()
  }`)
  await loaded
  return page.locator('h1').innerText()
}

test('when the storage is full, the page does not say that the form is kept', async () => {
  const page = await openInstalled()
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: base, [BYTES_ALLOWED]: 1 })
  await page.context().setOffline(true)
  assert.equal(
    await sendBukti(page, randomBytes(50_000).toString('hex')),
    'Belum terkirim dan belum tersimpan',
  )
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: base })
  await page.context().close()
})

test('a kept form that the server refuses stays, with its text, until the reader deletes it', async () => {
  const page = await openInstalled()
  await page.context().setOffline(true)
  assert.equal(await sendBukti(page, 'Saya merawat dua cucu.'), 'Tersimpan di ponsel ini')
  await page.context().setOffline(false)
  const refused = page.locator('[data-ditolak]')
  for (const path of ['/bantuan', '/en/bantuan']) {
    await page.goto(base + path)
    assert.match((await refused.textContent()) ?? '', /Saya merawat dua cucu\./)
  }
  await refused.getByRole('button', { name: 'Delete from this telephone' }).click()
  await waitForEmptyQueue(page)
  await page.context().close()
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, Page, Route } from 'playwright-core'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'

let app: FastifyInstance
let browser: Browser
let base: string
before(async () => {
  app = createSampleApp()
  base = await app.listen({ port: 0, host: '127.0.0.1' })
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
})

const RESULTS = '#cari ~ ul a'

async function type(page: Page, text: string): Promise<void> {
  await page.locator('#cari').fill('')
  await page.locator('#cari').pressSequentially(text)
}

/** Does something, and waits until the script has written its list of villages. */
async function afterUpdate(page: Page, act: () => Promise<unknown>): Promise<void> {
  await page.evaluate(`{
    const list = document.querySelector('#cari ~ ul')
    list.append('')
    window.updated = new Promise((done) => new MutationObserver(() => done()).observe(list, { childList: true }))
    null
  }`)
  await act()
  await page.evaluate('window.updated')
}

test('villages are suggested while typing, announced to screen readers, and can be chosen by keyboard', async () => {
  const page = await browser.newPage({ viewport: { width: 320, height: 640 }, bypassCSP: true })
  await page.goto(`${base}/cek`)
  await type(page, 'sukamaju')
  await page.locator(RESULTS).first().waitFor()
  await afterUpdate(page, () => page.locator('#cari').fill('su'))
  assert.equal(await page.locator(RESULTS).count(), 0, 'two letters are nothing to look for')
  await type(page, 'sukamaju jonggol')
  await page.locator(RESULTS).waitFor()
  assert.deepEqual(await page.locator(RESULTS).allInnerTexts(), [
    'Sukamaju, Jonggol, Kabupaten Bogor, Jawa Barat',
  ])
  assert.match(await page.locator('[role=status]').innerText(), /^1 desa cocok/)
  await assertFit(page, 'villages below the field')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await page.locator('#nama_lengkap').waitFor()
  assert.match(await page.locator('main').innerText(), /Sukamaju, Jonggol/)
  assert.ok(!page.url().includes('cari='), 'what was typed stands in no address')
  await page.close()
})

test('too many results, none, and an old village code have messages in the page’s language; a late answer is ignored', async () => {
  const page = await browser.newPage()
  await page.goto(`${base}/en/cek`)
  const status = page.locator('[role=status]')
  await type(page, 'sukamaju')
  await status.filter({ hasText: /first 20/ }).waitFor()
  assert.equal(await page.locator(RESULTS).count(), 20)
  await type(page, 'xyzxyz')
  await status.filter({ hasText: /have not found/ }).waitFor()
  assert.equal(await page.locator(RESULTS).count(), 0)
  const held = Promise.withResolvers<Route>()
  await page.route('**/desa', held.resolve, { times: 1 })
  await page.locator('#cari').fill('sukamaju')
  const late = await held.promise
  await type(page, 'sukamaju jonggol')
  await status.filter({ hasText: /^Villages that match: 1/ }).waitFor()
  // the script has dealt with an answer in the task in which it was parsed
  await page.evaluate(`{
    const { json } = Response.prototype
    window.parsed = new Promise((done) => {
      Response.prototype.json = function () { return json.call(this).finally(() => setTimeout(done)) }
    })
    null
  }`)
  await late.continue()
  await page.evaluate('window.parsed')
  assert.equal(await page.locator(RESULTS).count(), 1)
  await page.close()
})

test('offline the page stays as it is, and its button still works', async () => {
  const page = await browser.newPage()
  await page.goto(`${base}/cek`)
  await page.route('**/desa', (route) =>
    route.request().resourceType() === 'fetch' ? route.abort() : route.continue(),
  )
  await afterUpdate(page, () => page.locator('#cari').fill('sukamaju jonggol'))
  assert.equal(await page.locator(RESULTS).count(), 0)
  await page.keyboard.press('Enter')
  await page.locator('input[type=radio]').waitFor()
  assert.match(await page.locator('main').innerText(), /Jonggol, Kabupaten Bogor/)
  await page.close()
})

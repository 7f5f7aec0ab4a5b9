import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, test } from 'node:test'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { addAngkaRoutes } from '../../src/channels/open/angka/angka-routes.tsx'
import { addKajianRoutes } from '../../src/channels/open/kajian/kajian-routes.ts'
import { addPublicRoutes } from '../../src/measures/survei/public-routes.tsx'
import type { Day } from '../../src/demo/simulasi/month/month.ts'
import { PARTS } from '../../src/channels/open/angka/parts.ts'
import { addressOf, BAHASA } from '../../src/platform/lib/words/words.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { assertFit, overflowPx } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { storeCounts, storeFigures, storeFullMonth } from '../support/measures/figures.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createRegency } from '../support/regency.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await storeCounts(regency, '2026-10')
await storeFigures(regency, '2026-10')
await storeFullMonth(regency, '2026-05')
const deps = { publik: testDb.db.publik, wilayah: loadWilayah() }
const app = createOfficeApp(
  doorsOf(regency),
  (own) => addAngkaRoutes(own, deps),
  (own) => addKajianRoutes(own, deps),
  (own) => addPublicRoutes(own, deps.publik),
)
const base = await app.listen({ port: 0, host: '127.0.0.1' })
// the demo's frame is the tallest
let day: Day | null = null
const { app: demo } = createWholeApp(regency, 'contoh', {}, { day: () => day, tryOuts: () => [] })
const demoBase = await demo.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await demo.close()
  await testDb.close()
})

const SMALL = { width: 320, height: 640 }

async function open(path: string, options: BrowserContextOptions, token = ''): Promise<Page> {
  const context = await browser.newContext(options)
  if (token !== '') await context.addCookies([{ name: 'petugas', value: token, url: base }])
  const page = await context.newPage()
  await page.goto(base + path)
  return page
}

async function follow(page: Page, selector: string): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.locator(selector).first().click()])
}

test('an analyst with a small telephone and no scripts goes from the nation to one indicator, and takes the study', async () => {
  const page = await open('/angka', { viewport: SMALL, javaScriptEnabled: false })
  assert.equal(await page.locator('#lima-t li').count(), 5)
  await follow(page, '#daerah a')
  await follow(page, '#daerah >> text=Kabupaten Bogor')
  const summary = page.url()
  await follow(page, '#corong a')
  assert.match(await page.locator('#corong').innerText(), /Jelas tertinggal: Penyandang disabilitas/)
  const [paid, proposed] = await Promise.all(
    ['4', '0'].map((shade) => page.locator(`#corong ol .batang__${shade}`).boundingBox()),
  )
  assert.equal(((paid?.width ?? 0) / (proposed?.width ?? 1)).toFixed(2), '0.40')
  await page.click('#corong summary')
  assert.match(await page.locator('#corong table').last().innerText(), /SMS/)
  await page.goto(summary)
  await follow(page, '#kajian a')
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('#kajian a >> nth=0')])
  assert.match(download.suggestedFilename(), /^setara-kajian-2026-T4-3201-2026-11-\d\d\.pdf$/)
  assert.equal((await readFile(await download.path())).subarray(0, 4).toString(), '%PDF')
  await page.goto(summary)
  await follow(page, '#lima-t a')
  await follow(page, '.lima > li:nth-child(3) a')
  assert.match(await page.locator('main').innerText(), /78%\s+780 dari 1\.000[\s\S]*Cara menghitungnya/)
})

test('the pages of figures fit 320 px with all their tables open, and axe finds nothing', async () => {
  const page = await open('/angka/cara', { viewport: SMALL })
  const parts = PARTS.map((one) => `${one === 'kebutuhan' ? '/3201' : ''}?bagian=${one}`)
  for (const path of [...parts, '/32/peta', '/indonesia/indikator/mutakhir', '/3201/indikator/corong']) {
    await page.goto(`${base}/angka/2026-10${path}`)
    for (const summary of await page.locator('main details:not([open]) > summary').elementHandles())
      await summary.click()
    await assertFit(page, path)
  }
})

test('the head finds the five T, and each leads to the cases behind it', async () => {
  const page = await open('/petugas/angka', { viewport: { width: 1366, height: 768 } }, tokenOf('hendra'))
  await assertFit(page, 'beranda')
  await page.setViewportSize(SMALL)
  assert.ok((await overflowPx(page)) <= 0)
  const links = await page.locator('.lima a, #corong a').all()
  assert.equal(links.length, 9)
  for (const link of links) {
    const href = (await link.getAttribute('href')) ?? ''
    assert.equal((await page.request.get(base + href)).status(), 200, href)
  }
  const name = await page.locator('.lima > li:nth-child(3) a').innerText()
  await follow(page, '.lima > li:nth-child(3) a')
  assert.ok((await page.locator('h1').innerText()).includes(name))
})

const PHONE = { width: 360, height: 740 }
const DESK = { width: 1366, height: 768 }

/** The whole page with its frame, in each language. It also reflows with text of twice the size. */
async function assertScreens(page: Page, path: string, most: number, onPhone = most): Promise<void> {
  for (const bahasa of BAHASA) {
    await page.goto(demoBase + addressOf(bahasa, path))
    for (const size of [DESK, PHONE]) {
      await page.setViewportSize(size)
      const height = await page.evaluate<number>('document.documentElement.scrollHeight')
      assert.ok(
        height <= (size === PHONE ? onPhone : most) * size.height,
        `${bahasa} ${path} at ${size.width}: ${height} px`,
      )
    }
    await page.evaluate(`document.documentElement.style.fontSize = '200%'`)
    assert.ok((await overflowPx(page)) <= 0, `${bahasa} ${path} at 200 %`)
  }
}

test('a full month of the nation, a province and a regency fits three screens', async () => {
  const page = await open('/angka/2026-05/3201', { viewport: PHONE })
  assert.equal(await page.locator('.sekilas li').count(), 6 + 6 + 5)
  await assertFit(page, 'the summary')
  for (const place of ['', '/32', '/3201']) await assertScreens(page, `/angka/2026-05${place}`, 3)
})

test('the tour’s page is one screen, two on a telephone, also while the months are played', async () => {
  const page = await (await browser.newContext()).newPage()
  await assertScreens(page, '/coba', 1, 2)
  day = { hari: '2026-10-12', nama: 'adegan.verifikasi', nomor: 18, jumlah: 78 }
  await assertScreens(page, '/coba', 1, 2)
})

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { openTicket } from '../../src/administration/akses/ticket/holder.ts'
import { openModel } from '../../src/records/linkage/score-online.ts'
import { addEntryRoutes } from '../../src/channels/citizen/paper/entry-routes.tsx'
import { createNomorFormulir, qrFormulir } from '../../src/channels/citizen/paper/form-words.ts'
import { addressOf, BAHASA } from '../../src/platform/lib/words/words.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase, type TestDatabase } from '../support/database.ts'
import { actor, createRegency, type Regency } from '../support/regency.ts'

/** Three minutes at two keys per second. */
const KEYS_MAX = 360

const padan = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let browser: Browser
let base: string
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({
    deps: {
      // Bu Rina works in only one village, so the form fills it in
      findActor: async () => actor('rina'),
      routes: [
        (to) =>
          addEntryRoutes(to, { ...regency.setara, wilayah: loadWilayah(), sms: '1500', padan: () => padan }),
      ],
    },
  })
  base = await app.listen({ port: 0 })
  browser = await openChromium()
})
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function withPage<T>(options: BrowserContextOptions, use: (page: Page) => Promise<T>): Promise<T> {
  const extraHTTPHeaders = { authorization: 'Bearer token-bu-rina-operator' }
  const context = await browser.newContext({ extraHTTPHeaders, ...options })
  try {
    return await use(await context.newPage())
  } finally {
    await context.close()
  }
}

/** A keyboard that counts its keys. */
function countingKeys(page: Page) {
  const keys = { count: 0 }
  const press = async (key: string) => {
    keys.count += 1
    await page.keyboard.press(key)
  }
  const type = async (text: string) => {
    for (const letter of text) await press(letter)
  }
  return { keys, press, type }
}

test('a complete form with the keyboard alone, without scripts, takes clearly fewer keys than three minutes allow', () =>
  withPage({ javaScriptEnabled: false }, async (page) => {
    await page.goto(`${base}/petugas/formulir`)
    await page.locator('input:focus').waitFor() // the browser sets the focus with some delay
    const { keys, press, type } = countingKeys(page)
    const fill = async (text: string) => {
      await type(text)
      await press('Tab')
    }
    const tick = async (ticks: readonly boolean[]) => {
      for (const isTicked of ticks) {
        if (isTicked) await press('Space')
        await press('Tab')
      }
    }
    await fill(createNomorFormulir()) // the first box has the focus
    await tick([true]) // for herself: a group of radios is one Tab stop
    await press('Tab') // the village is already filled in
    await fill('Kp. Cipayung RT 02 RW 05, sebelah mushola Al-Ikhlas')
    await fill('Siti Nurhaliza Kusumawardhani')
    await fill('17')
    await fill('08')
    await fill('1975')
    await tick([false])
    await fill('3201015708750003')
    await tick([false])
    await fill('Ponirah Wiryosentono')
    await tick([true, true, true, true, true, true, true, true, true])
    await tick([false, false, false, true, false, false, false, false, false])
    await press('Tab') // not pregnant
    await tick([true, false, false, true, true, true, false, false])
    await press('Tab') // the boxes of older sheets stay folded
    await tick([false]) // to be met at home
    for (let stop = 0; stop < 3; stop += 1) await press('Tab') // secrecy, chosen name, helpline
    await fill('0800000001234')
    for (let box = 0; box < 3; box += 1) await press('Tab') // nothing to correct
    await press('Space')
    await Promise.all([page.waitForEvent('framenavigated'), press('Enter')])
    assert.equal(await page.locator('h1').textContent(), 'Tanda terima')
    const [tiket = '', pin = ''] = await page.locator('.tanda-terima dd').allTextContents()
    const typed = [tiket.replaceAll(' ', ''), pin.replace(' ', '')] as const
    assert.ok(await openTicket(regency.setara, ...typed))
    const { rows } = await testDb.owner.query(
      `select h.kriteria_262, p.jalur from tiket join perkara p using (perkara_id)
         join hunian h on h.keluarga_id = p.keluarga_id where tiket = $1`,
      [typed[0]],
    )
    assert.deepEqual(rows, [{ kriteria_262: 8, jalur: 'langsung' }])
    assert.ok(keys.count <= KEYS_MAX, `${keys.count} keys`)
    assert.ok(keys.count > 150, `the form was full: ${keys.count} keys`)
  }))

test('a scanner ends with Enter: the number stays, no error is shown, and the next box gets the focus', () =>
  withPage({ javaScriptEnabled: false }, async (page) => {
    await page.goto(`${base}/petugas/formulir`)
    await page.locator('input:focus').waitFor()
    await page.keyboard.type(qrFormulir(createNomorFormulir()))
    await Promise.all([page.waitForEvent('framenavigated'), page.keyboard.press('Enter')])
    assert.match(await page.inputValue('#nomor'), /^SETARA-F /)
    assert.equal(await page.locator('.govuk-error-summary').count(), 0)
    assert.equal(await page.locator(':focus').getAttribute('name'), 'untuk')
  }))

test('axe finds nothing on the form, its errors and its receipt, in each language; nothing scrolls sideways', async () => {
  for (const bahasa of BAHASA)
    await withPage({ viewport: { width: 320, height: 640 } }, async (page) => {
      const part = bahasa === 'id' ? 'html' : 'main'
      await page.goto(base + addressOf(bahasa, '/petugas/formulir'))
      await assertFit(page, `${bahasa} form`, part)
      await submit(page)
      await assertFit(page, `${bahasa} errors`, part)
      await page.fill('#nomor', createNomorFormulir())
      await page.check('#untuk', { force: true })
      await page.fill('#nama_lengkap', 'Sariyem')
      await page.fill('#lahir-tahun', '1961')
      for (const box of ['tanpa_nik', 'setuju']) await page.check(`#${box}`, { force: true })
      await submit(page)
      await assertFit(page, `${bahasa} receipt`, part)
    })
})

async function submit(page: Page): Promise<void> {
  await Promise.all([page.waitForEvent('framenavigated'), page.click('main form button')])
  await page.waitForLoadState('load')
}

test('the printed receipt: ticket and PIN in large type, and only the necessary text', () =>
  withPage({}, async (page) => {
    await page.goto(`${base}/petugas/formulir`)
    await page.locator('input:focus').waitFor()
    await page.fill('#nomor', createNomorFormulir())
    await page.check('#untuk', { force: true })
    await page.fill('#nama_lengkap', 'Made Sudarsana')
    await page.fill('#lahir-tahun', '1980')
    for (const box of ['tanpa_nik', 'setuju']) await page.check(`#${box}`, { force: true })
    await submit(page)
    await page.emulateMedia({ media: 'print' })
    assert.equal(await page.locator('.kaki').isVisible(), false)
    const sizes: number[] = await page.evaluate(
      `[...document.querySelectorAll('.tanda-terima dd')].map((e) => parseFloat(getComputedStyle(e).fontSize))`,
    )
    assert.ok(sizes.length === 2 && sizes.every((size) => size >= 32))
    assert.doesNotMatch((await page.textContent('body')) ?? '', /Sudarsana|1980/)
  }))

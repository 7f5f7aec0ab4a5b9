import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { startDemo } from '../../src/main/demo/demo.ts'
import type { TourStep } from '../../src/main/demo/tour.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'
import type { OfficeBahasa } from '../../src/platform/lib/language.ts'
import { textOf } from '../../src/platform/lib/words/words.ts'

// A newcomer walks the tour of the demo that `npm start` plays, with fewer families, by links and buttons alone.
const TODAY = '2026-12-09'
const PLAN = { kode_kabkota: '3201', periode: '2026-10', today: TODAY, keluarga: 500, seed: 7 }

const testDb = await createTestDatabase()
const { app, whole } = createWholeApp(await createRegency(testDb), 'contoh')
const address = await app.listen({ host: '127.0.0.1', port: 0 })
const demo = await startDemo(whole, address, PLAN, () => {})
try {
  await demo.played
} finally {
  await demo.stop()
}
await testDb.setJam(`${TODAY}T09:00:00+07:00`)
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const WALKS = [
  {
    bahasa: 'id',
    nama: 'Sariyem Tur',
    hour: '10',
    eligible: /Layak|memenuhi syarat/i,
    invented: /Angka sebelum Oktober 2026 hanya rekaan/,
  },
  {
    bahasa: 'en',
    nama: 'Mary Newcomer',
    hour: '11',
    eligible: /eligible|meet/i,
    invented: /figures before October 2026 are invented/,
  },
] as const

for (const { bahasa, nama, hour, eligible, invented } of WALKS)
  test(`in ${bahasa}: each step of the tour opens its page as the right person, and the first three take one's own proposal along`, async () => {
    await testDb.setJam(`${TODAY}T${hour}:00:00+07:00`)
    const page = await (await browser.newContext({ viewport: { width: 1366, height: 768 } })).newPage()
    await page.goto(address + (bahasa === 'en' ? '/en' : '/'))
    await assertFit(page, 'the demo’s front page')

    await takeStep(page, bahasa, 'usul')
    const ticket = await propose(page, nama)

    await takeStep(page, bahasa, 'kunjungan', 'Dedi Kurniawan')
    assert.equal(await page.locator('main h1').innerText(), nama)
    await click(page, 'main a.button[href^="/petugas/rute/"]')
    const met = { hasil: 'ditemui', setuju: 'true', tanpa_tempat_tinggal: 'false', rekomendasi: 'layak' }
    for (const [name, value] of Object.entries(met)) await page.selectOption(`[name="${name}"]`, value)
    await click(page, 'main form button.plain:not([type])')

    await takeStep(page, bahasa, 'verifikasi', 'Yusuf Hidayat')
    assert.equal(await page.locator('main h1').innerText(), nama)
    await decide(page, 'verifyUsulan.layak')
    await page.goto(`${address}${bahasa === 'en' ? '/en' : ''}/kasus`)
    for (const [name, value] of Object.entries(ticket)) await page.fill(`[name="${name}"]`, value)
    await click(page, 'main form button')
    assert.match(await page.locator('main .govuk-tag').first().innerText(), eligible)

    await takeStep(page, bahasa, 'surat', 'Asep Suherman')
    assert.match(await read(page), /460\/usulan\/Dinsos\/2026-11[^]*Rahmat Hidayat/)

    await takeStep(page, bahasa, 'penetapan', 'Menteri Sosial (contoh)')
    assert.match(
      await read(page),
      /Keputusan Menteri \(contoh\) 2026-11[^]*Keputusan Menteri \(contoh\) 2026-10/,
    )

    await takeStep(page, bahasa, 'angka')
    assert.match(await read(page), /November 2026[^]*5T/)
    assert.match(await read(page), invented)
    await page.context().close()
  })

const read = (page: Page) => page.locator('main').innerText()

async function click(page: Page, selector: string): Promise<void> {
  await Promise.all([page.waitForEvent('domcontentloaded'), page.locator(selector).first().click()])
}

/** Goes back to the tour by the link at the top of the page, and follows a step. */
async function takeStep(page: Page, bahasa: OfficeBahasa, step: TourStep, officer = ''): Promise<void> {
  await page.getByRole('link', { name: textOf(bahasa, 'contoh.depan.tur'), exact: true }).click()
  await page.locator('#tur').waitFor()
  await click(page, `a:text-is("${textOf(bahasa, `contoh.tur.${step}.judul`)}")`)
  assert.equal(await page.locator('html').getAttribute('lang'), bahasa, step)
  assert.ok((await page.locator('header').first().textContent())?.includes(officer), `${step}: as ${officer}`)
}

/** Answers only what the form insists on, as the tour advises: an invented name, Pondok Rajeg, no NIK. */
async function propose(page: Page, nama_lengkap: string): Promise<{ tiket: string; pin: string }> {
  const answers = {
    cari: 'Pondok Rajeg',
    alamat_jenis: 'tetap',
    alamat: 'RT 02 RW 05',
    nama_lengkap,
    umur: '70',
    kelamin: 'P',
    punya_nik: 'belum',
    keadaan: 'lantai_tanah',
  }
  for (let pages = 0; !page.url().endsWith('/periksa'); pages++) {
    assert.ok(pages < 30, await read(page))
    for (const [name, value] of Object.entries(answers)) {
      const choice = page.locator(`main :is([type=radio], [type=checkbox])[name="${name}"][value="${value}"]`)
      const field = page.locator(`main [name="${name}"]:visible`)
      if ((await choice.count()) > 0) await choice.check()
      else if ((await field.count()) > 0) await field.fill(value)
    }
    const village = page.locator('main [type=radio][name="wilayah"]')
    if ((await village.count()) > 0) await village.first().check()
    const isSearch = (await village.count()) === 0 && (await page.locator('main [name="cari"]').count()) > 0
    await click(page, isSearch ? 'form:has([name="cari"]) button' : 'main form button')
  }
  await click(page, 'form[action$="/usul/kirim"] button')
  const [tiket = '', pin = ''] = await page.locator('strong.kode').allInnerTexts()
  return { tiket, pin }
}

/** Chooses a step on the page of a case, and sends it. */
async function decide(page: Page, step: string): Promise<void> {
  await page.locator(`main [name$="langkah"][value^="${step}"]`).first().check()
  await click(page, 'main form:has([name$="langkah"]) button.send')
  assert.equal(await page.locator('main .problem:visible').count(), 0, await read(page))
}

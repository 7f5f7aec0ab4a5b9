import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import type { TourStep } from '../../src/platform/web/tour-bar.tsx'
import { assertFit } from '../support/axe.ts'
import type { OfficeBahasa } from '../../src/platform/lib/language.ts'
import { addressOf, textOf } from '../../src/platform/lib/words/words.ts'

export interface Walk {
  bahasa: OfficeBahasa
  nama: string
  /** The month that the visitor lets pass, and that of the letter if it was signed earlier. */
  periode: string
  signed?: string
  /** What the ticket shows after the visitor's own verification. Null leaves that step to the demo's officers. */
  eligible: RegExp | null
  paid: RegExp
}

/**
 * A newcomer walks the demo's tour by links and buttons alone; in Indonesian they record the visit themselves. Pauses
 * after the proposal, after the visit, after asking for a month, and when that has passed.
 */
export async function* walkTour(browser: Browser, address: string, walk: Walk): AsyncGenerator<Page, void> {
  const { bahasa, nama, periode, signed = periode, eligible, paid } = walk
  const page = await (await browser.newContext({ viewport: { width: 1366, height: 768 } })).newPage()
  await page.goto(address + (bahasa === 'en' ? '/en' : '/'))
  await click(page, `aside a:text-is("${textOf(bahasa, 'umum.percontohanTur')}")`)
  await assertFit(page, 'the demo’s page')
  await click(page, `a:has-text("${textOf(bahasa, 'contoh.depan.mulai')}")`)
  const ticket = await propose(page, nama)
  yield page

  await goOn(page, bahasa, 'kunjungan', 'Dedi Kurniawan')
  assert.equal(await page.locator('main .whose').innerText(), nama)
  assert.ok((await read(page)).includes(textOf(bahasa, 'kantor.arahan.isyarat')))
  if (bahasa === 'id') {
    await click(page, 'main a.button[href^="/petugas/rute/"]')
    const met = { hasil: 'ditemui', setuju: 'true', tanpa_tempat_tinggal: 'false', rekomendasi: 'layak' }
    for (const [name, value] of Object.entries(met)) await page.selectOption(`[name="${name}"]`, value)
    await page.check('[name$=".terpenuhi"][value="isyarat"]')
    await page.selectOption('[name$=".dijawab_sendiri"]', 'true')
    await click(page, 'main form button.plain:not([type])')
    assert.match(page.url(), /\/petugas\/kiriman\/lihat\//, await read(page))
  }
  yield page

  await goOn(page, bahasa, 'verifikasi', 'Yusuf Hidayat')
  assert.equal(await page.locator('main .whose').innerText(), nama)
  if (eligible) {
    await decide(page, 'verifyUsulan.layak')
    await page.goto(address + addressOf(bahasa, '/kasus'))
    for (const [name, value] of Object.entries(ticket)) await page.fill(`[name="${name}"]`, value)
    await click(page, 'main form button')
    assert.match(await read(page), eligible)
  }

  await goOn(page, bahasa, 'bulan')
  await assertFit(page, 'the page of the month')
  await click(page, 'main form button')
  yield page
  await page.locator('main form button').waitFor({ timeout: 0 })
  yield page

  await goOn(page, bahasa, 'surat', 'Asep Suherman')
  assert.match(await read(page), new RegExp(`460/usulan/Dinsos/${signed}[^]*Rahmat Hidayat`))

  await goOn(page, bahasa, 'penetapan', 'Menteri Sosial (contoh)')
  assert.match(await read(page), new RegExp(`\\(contoh\\) ${periode}[^]*2026-12[^]*2026-11[^]*2026-10`))

  await goOn(page, bahasa, 'program', 'Rahmat Hidayat')
  assert.doesNotMatch(await read(page), /Setujui|Approve/)
  assert.match(await page.locator('main h1').innerText(), /Bantuan Lansia/)

  await goOn(page, bahasa, 'angka')
  assert.match(await read(page), /November 2026[^]*5T/)

  await goOn(page, bahasa, 'nama', 'Yusuf Hidayat')
  assert.ok((await page.locator('main tbody [name="pilih"]').count()) > 0, await read(page))

  await goOn(page, bahasa, 'bantuan')
  await click(page, 'main form button')
  assert.match(await read(page), paid)
  await click(page, `#tur-langkah a:text-is("${textOf(bahasa, 'contoh.depan.selesai')}")`)
  assert.equal(await page.locator('#tur-langkah').count(), 0)
  await page.context().close()
}

const read = (page: Page) => page.locator('main').innerText()

async function click(page: Page, selector: string): Promise<void> {
  await Promise.all([page.waitForEvent('domcontentloaded'), page.locator(selector).first().click()])
}

/** Presses Next. In English, no heading, label or button of the page that opens may be Indonesian. */
async function goOn(page: Page, bahasa: OfficeBahasa, step: TourStep, officer = ''): Promise<void> {
  await click(page, `#tur-langkah a:text-is("${textOf(bahasa, 'contoh.depan.lanjut')}")`)
  const bar = await page.locator('#tur-langkah').innerText()
  assert.ok(bar.includes(textOf(bahasa, `contoh.tur.${step}.judul`)), `${step}: ${bar}`)
  assert.equal(await page.locator('html').getAttribute('lang'), bahasa, step)
  assert.ok((await page.locator('header').first().textContent())?.includes(officer), `${step}: as ${officer}`)
  if (bahasa === 'id' || officer === '') return
  const foreign = page.locator('main :is(section, div, h2, thead th, label, legend, button):lang(id)')
  assert.deepEqual(await foreign.allTextContents(), [], step)
}

/** Answers only what the form insists on, as the tour advises: an invented name, Pondok Rajeg, no NIK, sign language. */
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
    akomodasi: 'isyarat',
  }
  for (let pages = 0; !page.url().endsWith('/periksa'); pages++) {
    assert.ok(pages < 30, await read(page))
    const asked = await page.evaluate(() =>
      [...document.querySelectorAll('main [name]')].map((one) => one.getAttribute('name')),
    )
    for (const [name, value] of Object.entries(answers).filter(([one]) => asked.includes(one))) {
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

// Takes the pictures in docs/panduan/gambar of a running program: node --import ./bin/tsx-hook.mjs test/browser/pictures.ts
// [address] [ticket] [PIN], with the demo's ticket marked "Belum menerima". It adds an appeal and an officer to the demo. Of a
// practice register (npm run setara -- latihan) it takes the exercises. Not a test: if you change a page, run it, check the
// pictures and commit them with the change.
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { addPeriode, periodeOf } from '../../src/core/periode/wib.ts'
import type { OfficeBahasa } from '../../src/platform/lib/language.ts'
import { addressOf, textOf } from '../../src/platform/lib/words/words.ts'
import { openChromium } from '../support/chromium.ts'
import { root } from '../support/cluster.ts'

const [alamat = 'http://127.0.0.1:8080', tiket, pin] = process.argv.slice(2)

/** The demo's months end before this one. */
const PLAYED_YEAR = addPeriode(periodeOf(new Date()), -1).slice(0, 4)

/** A page of each duty as its officer sees it in the demo; with a selector, what it leads to on that page. */
const DUTIES = [
  ['antrean-1366', 'verifikator', '/petugas/tugas', ''],
  ['beranda-1366', 'verifikator', '/petugas', ''],
  ['beranda-en-1366', 'verifikator', '/en/petugas', ''],
  ['bnba-1366', 'kepala_opd', '/petugas/bnba?unit=keluarga&bantuan=tidak', ''],
  ['bukaan-1366', 'dpo', '/petugas/bukaan', ''],
  ['desa-1366', 'operator_desa', '/petugas/desa', ''],
  ['impor-beda-1366', 'admin_kabkota', '/petugas/impor', 'td a:has-text("usulan-terbaru")'],
  ['kantor-1366', 'admin_kabkota', '/petugas/kantor', ''],
  ['keberatan-1366', 'pusdatin', '/petugas/tugas?jenis=keberatan', 'td a'],
  ['kejadian-1366', 'pusdatin', '/petugas/tugas?jenis=kejadian&bagian=semua&wilayah=3201', 'td a'],
  ['kelayakan-1366', 'verifikator', '/petugas/tugas?jenis=kelayakan', 'td a'],
  ['kemajuan-kabupaten', 'kepala_opd', '/petugas/kemajuan', ''],
  ['kertas-1366', 'operator_desa', '/petugas/formulir', ''],
  ['kunjungan-320', 'petugas_lapangan', '/petugas/rute', ''],
  ['musyawarah-1366', 'operator_desa', '/petugas/musyawarah', ''],
  ['orang-1366', 'verifikator', '/petugas/tugas?jenis=usulan', 'td a|a[href*="/petugas/keluarga/"]'],
  ['pbi-1366', 'verifikator', '/petugas/tugas?jenis=pbi', 'td a'],
  ['pemadanan-1366', 'verifikator', '/petugas/tugas?jenis=usulan&status=perlu_perbaikan', 'td a'],
  ['penetapan-1366', 'menteri', '/petugas/penetapan', ''],
  ['pengesahan-1366', 'kepala_opd', '/petugas/pengesahan', 'td a'],
  ['perbaiki-orang', 'operator_desa', '/petugas/perbaiki', 'td a[href*="/perbaiki/"]'],
  ['perubahan-1366', 'verifikator', '/petugas/tugas?jenis=perubahan', 'td a'],
  ['program-lansia-1366', 'kepala_opd', `/petugas/program?tahun=${PLAYED_YEAR}`, 'td a[href*="/D3201_"]'],
  ['program-en-1366', 'kepala_opd', `/en/petugas/program/BPNT?tahun=${PLAYED_YEAR}`, ''],
  ['program-1366', 'verifikator', '/petugas/program/PKH/aturan', ''],
  ['sanggahan-1366', 'verifikator', '/petugas/tugas?jenis=sanggahan', 'td a'],
  ['telaah-1366', 'verifikator', '/petugas/telaah', 'table a'],
  ['verifikasi-1366', 'verifikator', '/petugas/tugas?jenis=usulan&status=terverifikasi_lapangan', 'td a'],
  ['wawancara-1366', 'perguruan_tinggi', '/petugas/tugas?jenis=usulan', 'td a|input[type=radio]'],
] as const

/** What these are about begins below the first screen. */
const TALL: readonly string[] = ['impor-beda-1366', 'kunjungan-320', 'program-lansia-1366']

const browser = await openChromium()
const isPractice = (await (await fetch(alamat)).text()).includes('action="/latihan"')
if (isPractice) await takePractice(browser)
else {
  await takeFigures(browser, '/angka', 'angka-1280')
  await takeFigures(browser, '/en/angka', 'angka-en-1280')
  await takeAid(browser, 'id', 'bantuan-360')
  await takeAid(browser, 'en', 'bantuan-en-360')
  await takeCitizen(browser)
  await sendKeberatan(browser)
  await takeDuties(browser)
  await takeFieldApp(browser)
  await takeInvitation(browser)
}
await browser.close()

/** The widow's aid. In the READMEs it stands beside an officer's page, so it has the same height. */
async function takeAid(from: Browser, bahasa: OfficeBahasa, nama: string): Promise<void> {
  const page = await from.newPage({ viewport: { width: 360, height: 768 } })
  await page.goto(`${alamat}${addressOf(bahasa, '/coba')}?bagian=cerita`)
  await page.locator('summary', { hasText: textOf(bahasa, 'contoh.cerita.janda.0') }).click()
  await follow(page, ['details[open] button'])
  await save(page, nama)
  await page.close()
}

async function takeCitizen(from: Browser): Promise<void> {
  const page = await from.newPage({ viewport: { width: 320, height: 640 } })
  if (await openCase(page)) await save(page, 'kasus-320')
  await page.close()
}

/** False when no ticket was given. */
async function openCase(page: Page): Promise<boolean> {
  if (tiket === undefined || pin === undefined) return false
  await page.goto(`${alamat}/kasus`)
  await page.fill('#tiket', tiket)
  await page.fill('#pin', pin)
  return follow(page, ['form button'])
}

/** The demo has no appeal for the ministry, so the holder of the ticket contests a programme that gave them nothing. */
async function sendKeberatan(from: Browser): Promise<void> {
  const page = await from.newPage()
  const form = 'details[open] > form:has([value=contestAid])'
  const fold = page.locator(':is(#saya, #hasil) > .kartu details:has([value=contestAid]) > summary')
  if ((await openCase(page)) && (await fold.count()) > 0) {
    await fold.first().click()
    await page.fill(`${form} textarea`, 'Saya buruh harian, dan dua anak saya masih sekolah.')
    await follow(page, [`${form} button`])
  }
  await page.close()
}

/** Coverage by group. */
async function takeFigures(from: Browser, path: string, nama: string): Promise<void> {
  const page = await from.newPage({ viewport: { width: 1280, height: 1000 } })
  await page.goto(alamat + path)
  // the demo's own regency has the most people
  await page.goto(`${page.url()}/3201?bagian=cakupan`)
  const { y = 0, height = 0 } = (await page.locator('#cakupan').boundingBox()) ?? {}
  await page.setViewportSize({ width: 1280, height: Math.ceil(y + height) })
  await save(page, nama)
  await page.close()
}

async function takeDuties(from: Browser): Promise<void> {
  for (const [nama, peran, path, selectors] of DUTIES) {
    const width = nama.endsWith('-320') ? 320 : 1366
    const page = await from.newPage({ viewport: { width, height: TALL.includes(nama) ? 1200 : 768 } })
    await page.goto(`${alamat}/coba/${peran}`)
    await page.goto(alamat + path)
    const isThere = await follow(page, selectors.split('|'))
    if (!isThere) console.log(`${nama}: nothing on ${path}`)
    else {
      await page.locator('.demo').evaluateAll((bars) => bars.map((bar) => bar.remove()))
      await save(page, nama)
    }
    await page.close()
  }
}

async function takeFieldApp(from: Browser): Promise<void> {
  const page = await from.newPage({ viewport: { width: 320, height: 640 } })
  await page.goto(`${alamat}/coba/petugas_lapangan?ke=/petugas/lapangan/`)
  await page.fill('#pin', '246810')
  await page.click('button[type=submit]')
  await page.locator('.entry').first().waitFor()
  await page.locator('button:enabled', { hasText: 'Ambil daftar' }).waitFor()
  await save(page, 'lapangan-320')
  await page.close()
}

/** Invites a new officer, and opens the link on a telephone. */
async function takeInvitation(from: Browser): Promise<void> {
  const page = await from.newPage({ viewport: { width: 320, height: 900 } })
  await page.goto(`${alamat}/coba/admin_kabkota`)
  await page.goto(`${alamat}/petugas/petugas/invitePetugas`)
  await page.fill('#nama', 'Ratih Wulandari')
  await page.selectOption('#peran', 'verifikator')
  await page.selectOption('#kode_wilayah', '3201')
  await page.fill('#dasar', 'SK Contoh 2/2026')
  await follow(page, ['button.send'])
  const path = /\/petugas\/undangan\/\w+/.exec(await page.innerText('main'))?.[0]
  if (path === undefined) console.log('undangan-320: no invitation was made')
  else {
    await page.context().clearCookies()
    await page.goto(alamat + path)
    await save(page, 'undangan-320')
  }
  await page.close()
}

/** Follows these links, one on each page; an input is a choice to show. False when one is missing. */
async function follow(page: Page, selectors: readonly string[]): Promise<boolean> {
  for (const selector of selectors.filter(Boolean)) {
    const link = page.locator(`main ${selector}`).first()
    if ((await link.count()) === 0) return false
    if (selector.startsWith('input')) await link.check()
    else await Promise.all([page.waitForEvent('framenavigated'), link.click()])
    // what a page loads after it is shown
    await page.waitForLoadState('networkidle')
  }
  return true
}

/** A verifier practises: the exercises, with one of them done. */
async function takePractice(from: Browser): Promise<void> {
  const page = await from.newPage({ viewport: { width: 1366, height: 768 } })
  const press = (selector: string) =>
    Promise.all([page.waitForEvent('framenavigated'), page.locator(selector).first().click()])
  await page.goto(alamat)
  await page.fill('#nama', 'Yusuf Maulana')
  await page.selectOption('#peran', 'verifikator')
  await press('form[action="/latihan"] button')
  const list = page.url()
  await press('form[action*="verifikator.layak"] button')
  await page.locator('input[type=radio]').first().check()
  await press('button.send')
  await page.goto(list)
  await save(page, 'latihan-1366')
  await page.close()
}

async function save(page: Page, nama: string): Promise<void> {
  const size = page.viewportSize() ?? { width: 1280, height: 1000 }
  await page.evaluate('document.fonts.ready')
  const path = join(root, 'docs', 'panduan', 'gambar', `${nama}.png`)
  await page.screenshot({ path, fullPage: true, clip: { x: 0, y: 0, ...size } })
}

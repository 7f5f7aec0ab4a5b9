import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { assertFit } from '../support/axe.ts'
import { fileFromElsewhere, OBSTACLES } from '../support/measures/board.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createRegency, type OfficerName } from '../support/regency.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const base = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

/** From the officer's home page, on a small telephone. */
async function visit(who: OfficerName, use: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.newContext({ viewport: { width: 320, height: 640 }, bypassCSP: true })
  try {
    await context.addCookies([{ name: 'petugas', value: tokenOf(who), url: base }])
    const page = await context.newPage()
    await page.goto(`${base}/petugas`)
    await use(page)
  } finally {
    await context.close()
  }
}

const follow = (page: Page, name: string | RegExp) =>
  page.locator('main').getByRole('link', { name }).first().click()
const send = (page: Page) => page.locator('main form[method=post] button.send').first().click()
const see = (page: Page, text: string | RegExp) => page.locator('main').getByText(text).first().waitFor()

test('Kemendagri announces a policy', () =>
  visit('dian', async (page) => {
    await page.goto(`${base}/petugas/papan`)
    await follow(page, 'Umumkan kebijakan')
    await page.getByLabel('Nomor surat').fill('400.9/12/SJ')
    await page.getByLabel('Judul').fill('Bentuk tim data')
    await page.getByLabel('Apa yang harus dilakukan').fill('Tetapkan tim dengan keputusan kepala daerah.')
    await page.getByLabel('Batas waktu').fill('2027-01-31')
    await send(page)
    await see(page, '400.9/12/SJ: Bentuk tim data')
  }))

test('a head plans from an empty register, tries a budget and takes both papers', () =>
  visit('hendra', async (page) => {
    await page.goto(`${base}/petugas/rencana`)
    await follow(page, 'Ubah masukan')
    await page.getByLabel('Keluarga terdaftar').fill('49.740')
    await page.getByLabel('Pendidikan minimal').selectOption('diploma')
    await assertFit(page, 'inputs')
    await send(page)
    await see(page, 'memperbarui 50% dari 49.740 keluarga')
    await page.getByLabel('Coba anggaran lain').fill('1.000.000.000')
    await page.getByRole('button', { name: 'Hitung lajunya' }).click()
    await see(page, 'Anggaran yang dicoba: Rp1.000.000.000')
    await assertFit(page, 'planner')
    for (const [name, file] of [
      ['lampiran anggaran', 'lampiran-anggaran.xlsx'],
      ['rancangan keputusan', 'rancangan-keputusan.pdf'],
    ] as const) {
      const [download] = await Promise.all([page.waitForEvent('download'), follow(page, name)])
      assert.equal(download.suggestedFilename(), file)
    }
    await follow(page, 'Ubah masukan')
    assert.equal(await page.getByLabel('Keluarga terdaftar').inputValue(), '49740')
  }))

test('a head answers the policy and reports the six obstacles', () =>
  visit('hendra', async (page) => {
    await follow(page, 'Jawab pertanyaan tentang kebijakan')
    await follow(page, 'Bentuk tim data')
    await page.getByLabel('Pelaksanaan').selectOption('terhambat')
    await page.getByLabel('Bila terhambat').selectOption('anggaran')
    await page.getByLabel('Keterangan').fill('Menunggu APBD perubahan.')
    await send(page)
    await follow(page, 'Laporkan hambatan')
    for (const [name, level] of Object.entries(OBSTACLES)) await page.locator(`#${name}`).selectOption(level)
    await send(page)
    await see(page, 'terhambat: Anggaran')
    await assertFit(page, 'own regency')
  }))

test('Kemendagri takes in a file after a wrong one, and reads what blocks the policy', () =>
  visit('dian', async (page) => {
    const angka = {
      periode: '2026-10',
      diperbarui: { part: 120, whole: 4000 },
      mutakhir: null,
      tertunda: null,
    }
    const upload = async (text: string) => {
      const file = { name: 'laporan.json', mimeType: 'application/json', buffer: Buffer.from(text) }
      await page.getByLabel('Berkas laporan').setInputFiles(file)
      await send(page)
    }
    await page.goto(`${base}/petugas/papan`)
    await follow(page, 'Masukkan berkas daerah')
    await upload('{}')
    await see(page, 'Ini bukan berkas laporan dari Setara.')
    await upload(await fileFromElsewhere(regency, '3202', angka))
    await see(page, 'Kabupaten Sukabumi, dibuat 10 November 2026')
    await page.goto(`${base}/petugas/papan`)
    await see(page, '3% dari sekitar 4.000')
    await see(page, 'Menghentikan: Anggaran')
    await assertFit(page, 'board')
    await page.getByLabel('Provinsi').selectOption('32')
    await page.getByRole('button', { name: 'Tampilkan' }).click()
    await see(page, 'Papan daerah: Jawa Barat')
    await follow(page, 'Bentuk tim data')
    await see(page, 'Menunggu APBD perubahan.')
    await assertFit(page, 'policy')
  }))

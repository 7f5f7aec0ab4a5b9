import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { openTableFile, sourceOf } from '../../src/platform/lib/formats/table/table-file.ts'
import { startSession } from '../../src/core/petugas/session-store.ts'
import { createToken } from '../../src/core/petugas/token-store.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, createRegency, DESA, type OfficerName } from '../support/regency.ts'
import { ANNOUNCEMENT, ANSWER_HEAD, csvOf, FRAME_HEAD, registerFamilies } from '../support/measures/survei.ts'
import { createWholeApp } from '../support/whole-app.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
const base = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

async function openAs(who: OfficerName, width: number): Promise<Page> {
  const token = await act(regency, 'sistem', (own) =>
    createToken(own, { petugas_id: regency.petugas[who], hari: 1 }),
  )
  const context = await browser.newContext({ viewport: { width, height: 900 } })
  const begun = await startSession(testDb.db, token)
  await context.addCookies([{ name: 'petugas', value: begun?.session ?? '', url: base }])
  const page = await context.newPage()
  await page.goto(`${base}/petugas`)
  return page
}

async function press(page: Page, name: string | RegExp, role: 'link' | 'button' = 'link'): Promise<void> {
  await Promise.all([
    page.waitForEvent('domcontentloaded'),
    page.locator('main').getByRole(role, { name }).click(),
  ])
}
const send = (page: Page) => Promise.all([page.waitForEvent('domcontentloaded'), page.click('button.send')])
const textOf = (page: Page) => page.locator('main').innerText()

async function upload(page: Page, rows: readonly (readonly unknown[])[]): Promise<void> {
  await page.setInputFiles('[type=file]', {
    name: 'isi.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(csvOf(rows)),
  })
  await send(page)
  // a sheet without faults offers to store it
  if ((await page.locator('.sent-head button.send').count()) > 0) await send(page)
}

async function download(page: Page, name: string): Promise<Buffer> {
  const href = await page.getByRole('link', { name, exact: true }).getAttribute('href')
  return (await page.context().request.get(base + href)).body()
}

async function look(page: Page, name: string): Promise<void> {
  const folder = process.env['SURVEI_SHOTS']
  if (folder) await page.screenshot({ path: `${folder}/${name}.png`, fullPage: true })
  await assertFit(page, name)
}

/** 24 areas of 20 families. Every 19th family is in no register, and every 17th has no NIK at hand. */
const TOWN = Array.from({ length: 480 }, (_, n) => ({
  blok: Math.floor(n / 20) + 1,
  nomor: (n % 20) + 1,
  nama_lengkap: n % 19 === 0 ? 'Pendatang' : `Warga ${n}`,
  nik: `320101010180${String(n + 1).padStart(4, '0')}`,
  miskin: n % 3 !== 0,
  receives: n % 7 < 4,
}))
await registerFamilies(
  regency,
  TOWN.filter((_, n) => n % 19 !== 0).map(({ nama_lengkap, nik, receives }) => ({
    nama_lengkap,
    nik,
    receives,
  })),
)

async function drawSample(page: Page): Promise<void> {
  await page.goto(new URL('/petugas/survei', page.url()).href)
  await press(page, 'Umumkan survei baru')
  await page.selectOption('[name=program_survei]', 'PKH')
  await page.selectOption('[name=bulan_survei]', '2026-10')
  await page.fill('[name=definisi_miskin]', ANNOUNCEMENT.definisi_miskin)
  await page.fill('[name=pelaksana]', ANNOUNCEMENT.pelaksana)
  await send(page)
  await press(page, 'Unggah kerangka')
  const frame = Array.from({ length: 90 }, (_, n) => [
    n < 30 ? 'Kota' : 'Desa',
    `RT ${n}`,
    DESA,
    18 + (n % 5),
  ])
  await upload(page, [FRAME_HEAD, ...frame.with(3, ['Kota', 'RT 3', DESA, 'dua puluh'])])
  assert.match(await textOf(page), /baris 5, Jumlah keluarga: Tulis bilangan bulat/)
  await press(page, 'Kembali ke isian', 'button')
  await upload(page, [FRAME_HEAD, ...frame])
  await press(page, 'Undi blok')
  await page.fill('[name=jumlah_blok]', '24')
  await send(page)
  await look(page, 'cacah')
  assert.match((await download(page, 'Lembar cacah untuk dicetak')).toString('latin1'), /^%PDF/)
  await press(page, 'Unggah hasil cacah')
  const listing = TOWN.map(({ blok, nomor, nama_lengkap }) => [blok, nomor, nama_lengkap, `Gang ${nomor}`])
  await upload(page, [['blok', 'nomor', 'nama_kepala', 'alamat'], ...listing])
  await press(page, 'Lanjut')
  await press(page, 'Undi keluarga')
  await send(page)
}

async function interview(page: Page): Promise<void> {
  const { sheets } = await openTableFile(
    sourceOf(await download(page, 'Berkas jawaban untuk diisi')),
    () => 0,
  )
  const drawn = new Set<string>()
  for await (const records of sheets[0]?.read() ?? [])
    for (const { cells } of records) drawn.add(cells.slice(0, 2).join())
  const answers = TOWN.filter(({ blok, nomor }) => drawn.has(`${blok},${nomor}`)).map((one, n) =>
    n % 10 === 0
      ? [one.blok, one.nomor, 'tidak ditemui']
      : [
          one.blok,
          one.nomor,
          'selesai',
          Number(one.miskin),
          1,
          '',
          one.nama_lengkap,
          n % 17 === 1 ? '' : one.nik,
          '',
          n % 2 ? 'P' : 'L',
          40 + (n % 25),
        ],
  )
  assert.equal(answers.length, 24 * 15)
  await press(page, 'Unggah jawaban')
  await upload(page, [[...ANSWER_HEAD, 'kelamin_kepala', 'umur_kepala'], ...answers])
  await press(page, 'Lanjut')
}

async function review(page: Page, name: string): Promise<void> {
  await press(page, /^Telaah \d+ keluarga/)
  await look(page, name)
  while (!(await textOf(page)).includes('Tidak ada yang menunggu Anda')) {
    for (const answer of await page.getByLabel('Ragu').all()) await answer.check()
    await press(page, 'Simpan pendapat saya', 'button')
  }
  await press(page, 'Kembali ke survei')
}

test('a university goes from its announcement to published estimates, and the office visits who was missed', async () => {
  const university = await openAs('wayan', 1366)
  await drawSample(university)
  await interview(university)
  await review(university, 'telaah')
  assert.match(await textOf(university), /menunggu penelaah kedua/)
  const colleague = await openAs('ayu', 320)
  await colleague.goto(university.url())
  await review(colleague, 'telaah-320')
  await look(colleague, 'siap-320')
  await press(colleague, 'Terbitkan hasil')
  await send(colleague)
  await press(colleague, 'Sudah terbit: lihat hasilnya')
  await look(colleague, 'hasil-320')
  assert.match(
    await textOf(colleague),
    /kesalahan eksklusi\.\s+\d+% \(selang 95%: \d+ sampai \d+%\)[^]*360 keluarga yang diundi, 90% menjawab/,
  )
  const officer = await openAs('asep', 1366)
  await press(officer, 'Tawarkan usulan')
  await look(officer, 'tawaran')
  const waiting = await officer.getByRole('link', { name: 'Catat hasilnya' }).count()
  await officer.getByRole('link', { name: 'Catat hasilnya' }).first().click()
  await officer.selectOption('[name=hasil_tawaran]', 'tidak_mau')
  await send(officer)
  assert.equal(await officer.getByRole('link', { name: 'Catat hasilnya' }).count(), waiting - 1)
})

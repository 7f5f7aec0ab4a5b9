import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { BrowserContextOptions } from 'playwright-core'
import { createAskedFamilies } from '../support/records/asked-families.ts'
import { assertFit, overflowPx } from '../support/axe.ts'
import { listPairwise } from '../support/pairwise.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createRegency, type OfficerName, actor } from '../support/regency.ts'
import { Clerk } from './clerk.ts'
import { storeTotals } from '../../src/measures/bnba/stored-totals.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await createAskedFamilies(regency)
const app = createOfficeApp(doorsOf(regency))
const baseURL = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const LAPTOP = { width: 1366, height: 768 }
const PHONE = { width: 320, height: 640 }
/** About a minute, at seven seconds for each. */
const MOST_STEPS = 8

async function sitAs(who: OfficerName, options: BrowserContextOptions): Promise<Clerk> {
  const context = await browser.newContext({ baseURL, ...options })
  await context.addCookies([{ name: 'petugas', value: tokenOf(who), url: baseURL }])
  return new Clerk(await context.newPage())
}

await storeTotals(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
const head = await sitAs('hendra', { viewport: LAPTOP })
const village = await sitAs('rina', { viewport: PHONE, javaScriptEnabled: false })

/** One click or choice: a link or button by its words, a fold, a field by its label, or the number in a row. */
type Step = string | { unfold: string } | { field: string; value: string } | { numberOf: string }

async function take(clerk: Clerk, step: Step): Promise<void> {
  const main = clerk.page.locator('main')
  if (typeof step === 'string') return clerk.go(step)
  if ('unfold' in step) return clerk.unfold(step.unfold)
  if ('numberOf' in step)
    return clerk.press(main.locator('.bars tr', { hasText: step.numberOf }).locator('td a'))
  const field = main.getByLabel(step.field, { exact: true })
  if (await field.getAttribute('type')) await field.fill(step.value)
  else await field.selectOption({ label: step.value })
}

const OWN = 'Laporan'
const NAMES = ['Lihat nama', 'Memeriksa bantuan']

/** The question, the way from the home page, and what then stands there: words, and all the names. */
type Question = readonly [string, readonly Step[], string | RegExp, (readonly string[])?]

// biome-ignore format: one question, one paragraph
const OF_HEAD: readonly Question[] = [
  ['which of the poorest families get nothing',
    ['Termiskin tanpa bantuan', ...NAMES], '2 keluarga Kabupaten Bogor', ['Mbah Karto', 'Sutarno']],
  ['who is disabled and without aid',
    [OWN, { field: 'Bantuan', value: 'tanpa bantuan apa pun' }, { unfold: 'Orangnya' }, { field: 'Disabilitas', value: 'ya' },
      'Tampilkan', ...NAMES], '1 orang', ['Ujang']],
  ['how many are over 60, by village and sex',
    [OWN, { unfold: 'Orangnya' }, { field: 'Umur paling muda', value: '60' }, 'Tampilkan', { field: 'Per', value: 'Desa' },
      { field: 'Menurut', value: 'Jenis kelamin' }, 'Rinci'], /2 orang .*Desa Semua laki-laki Pondok Rajeg 2 2/],
  ['which children are out of school', ['Anak tidak sekolah', ...NAMES], '1 orang', ['Tole']],
  ['who is pregnant without insurance', ['Hamil, tanpa jaminan PBI', ...NAMES], '1 orang', ['Wati']],
  ['who is listed without a NIK', ['Terdaftar, tanpa NIK', ...NAMES], '1 orang', ['Mbah Karto']],
  ['how many families receive each programme',
    ['Menerima bantuan', { field: 'Menurut', value: 'Menerima' }, 'Rinci'], /2 keluarga .*Menerima Keluarga PKH 1 BPNT 1/],
  ['who in one village is eligible for BPNT and does not receive it',
    [OWN, 'Memenuhi syarat BPNT', 'Cibinong', { numberOf: 'Pondok Rajeg' }, 'Menyiapkan kunjungan'], 'Pondok Rajeg', ['Sariyem', 'Sutarno']],
  ['whose payment failed', ['Gagal dibayar', ...NAMES], '1 keluarga', ['Sariyem']],
  ['which families are headed by a woman',
    [OWN, { field: 'Hitung', value: 'Keluarga' }, { unfold: 'Keluarganya' }, { field: 'Kepala keluarga perempuan', value: 'ya' },
      'Tampilkan', ...NAMES], '2 keluarga', ['Sariyem', 'Euis']],
]

// biome-ignore format: one question, one paragraph
const OF_VILLAGE: readonly Question[] = [
  ['which families live in one RT',
    [OWN, { field: 'Hitung', value: 'Keluarga' }, 'Tampilkan', 'Krajan', { numberOf: 'RW 2, RT 1' }, 'Melayani warga'],
    '1 keluarga Pondok Rajeg', ['Sutarno']],
  ['who receives aid, and which', ['Menerima bantuan', ...NAMES], /Sariyem .*RW 03.*PKH/, ['Sariyem']],
  ['which old person lives alone and gets nothing, and what is known of them',
    ['Lansia sendiri', 'Lihat nama', 'Menyiapkan kunjungan', 'Mbah Karto'], /Keluarga Mbah Karto .*Bantuan belum ada .*Desil 2 /],
]

for (const [who, clerk, questions] of [
  ['the head', head, OF_HEAD],
  ['the village, on a telephone without scripts,', village, OF_VILLAGE],
] as const)
  for (const [question, steps, words, names] of questions)
    test(`${who} learns ${question}`, async () => {
      assert.ok(steps.length <= MOST_STEPS)
      await clerk.page.goto('/petugas')
      for (const step of steps) await take(clerk, step)
      await clerk.sees(words)
      if (names)
        assert.deepEqual(await clerk.page.locator('main td a[href*="/keluarga/"]').allInnerTexts(), names)
    })

test('the map leads into a district, and a condition is taken away with one click', async () => {
  await head.page.goto('/petugas/bnba?unit=keluarga&desil=1,2&bantuan=tidak')
  await head.press(head.page.locator('.peta-warna a[href*="wilayah=320101&"] path'))
  await head.sees('2 keluarga Kabupaten Bogor › Cibinong')
  await head.go('Bantuan: tanpa bantuan')
  await head.sees('3 keluarga Kabupaten Bogor › Cibinong')
})

test('each view fits a laptop and a telephone, and axe finds nothing', async () => {
  const { page } = head
  const views = [
    '',
    '?menurut=umur&umur_dari=5',
    '?lihat=nama',
    '?desil=1,2&keperluan=diperiksa',
    '?hamil=ya&jenis_kelamin=L',
  ]
  for (const [n, path] of [...views.map((query) => `/petugas/bnba${query}`), '/petugas'].entries()) {
    await page.goto(path)
    // axe takes the widths in turn
    const examined = listPairwise(n, [path], [LAPTOP, PHONE]).map(([, viewport]) => viewport)
    for (const viewport of [LAPTOP, PHONE]) {
      await page.setViewportSize(viewport)
      if (examined.includes(viewport)) await assertFit(page, path)
      else assert.ok((await overflowPx(page)) <= 0, `${path} scrolls sideways`)
    }
  }
})

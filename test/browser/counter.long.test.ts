import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { cariRoutes } from '../../src/measures/warga/search-routes.tsx'
import { openModel } from '../../src/records/linkage/score-online.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFive, payFive } from '../support/records/family-of-five.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createRegency, DESA, type OfficerName } from '../support/regency.ts'
import { Clerk } from './clerk.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const model = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
const search = cariRoutes({
  ...regency.setara,
  wilayah: loadWilayah(),
  padan: () => model,
  findTasks: () => [],
})
const app = createOfficeApp(doorsOf(regency), search)
const baseURL = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const LAPTOP = { width: 1366, height: 768 }
const MOST_STEPS = 15

async function sitAs(who: OfficerName, path = '/petugas'): Promise<Clerk> {
  const context = await browser.newContext({ baseURL, viewport: LAPTOP, bypassCSP: true })
  await context.addCookies([{ name: 'petugas', value: tokenOf(who), url: baseURL }])
  const page = await context.newPage()
  await page.goto(path)
  return new Clerk(page)
}

const family = await createFive(regency, 'Sutarno', { desil: 2 })
await payFive(regency, family, 'PKH', ['dibayar', 'gagal_omspan'])
await payFive(regency, family, 'BPNT', ['dibayar'])

test('one member is ready for the list of PBI-JKN within 15 clicks, choices and fields', async (t) => {
  const [budi, sri] = [await sitAs('budi'), await sitAs('sri')]
  const steps: [name: string, take: () => Promise<unknown>][] = [
    ['type the name', () => budi.page.fill('.find input[name=nama]', 'Ibu Sutarno')],
    ['Enter', () => Promise.all([budi.page.waitForEvent('load'), budi.page.keyboard.press('Enter')])],
    ['the person', () => budi.go('Ibu Sutarno')],
    ['the purpose', () => budi.go('Orangnya datang')],
    ['the menu', () => budi.unfold('Catat')],
    ['propose', () => budi.go('Usulkan jaminan kesehatan')],
    ['send', () => budi.send()],
    ['second officer: home', () => sri.go('Beranda')],
    ['the first case', () => sri.press(sri.page.locator('main a.button').first())],
    ['eligible', () => sri.tick('Berhak')],
    ['send', () => sri.send()],
  ]
  for (const [, take] of steps) await take()
  t.diagnostic(`${steps.length} steps: ${steps.map(([name]) => name).join(', ')}`)
  const { rows } = await testDb.owner.query(
    'select individu_id, status, sumber_pbi from perkara join pbi using (perkara_id)',
  )
  assert.deepEqual(rows, [
    { individu_id: family.of('Ibu'), status: 'diusulkan', sumber_pbi: 'miskin_terdaftar' },
  ])
  assert.ok(steps.length <= MOST_STEPS)
})

test('the counter’s answers and acts are on the first screen of a laptop, and a member’s page is short', async () => {
  const budi = await sitAs('budi', `/petugas/keluarga/${family.keluarga_id}?keperluan=dilayani`)
  const { page } = budi
  await budi.sees(
    'Desil 2',
    /5 Oktober 2026 \w+, Rp600\.000/,
    /Ibu Sutarno .* kepala dinas sosial paling lambat 11 Nov/,
  )
  const { y = 0, height = Infinity } = (await page.locator('#anggota h2').boundingBox()) ?? {}
  assert.ok(y + height <= LAPTOP.height, `the members begin at ${y + height} px`)
  await assertFit(page, 'family')
  await page.setViewportSize(LAPTOP)
  await budi.go('Ibu Sutarno')
  const length = await page.evaluate('document.documentElement.scrollHeight')
  assert.ok(Number(length) <= 1300, `${String(length)} px`)
})

test('a verifikator enters a family that the search did not find, and gets one receipt to print', async () => {
  const budi = await sitAs('budi', '/petugas/cari')
  await budi.enter({ nama: 'Wagiyem' })
  await budi.go('Cari', 'Masukkan keluarga baru')
  await budi.enter({
    kode_desa: DESA,
    'anggota_keluarga.0.nama_lengkap': 'Wagiyem',
    'anggota_keluarga.1.nama_lengkap': 'Tole',
    'anggota_keluarga.1.hubungan': 'anak',
    program_keluarga: 'BPNT',
  })
  await budi.send()
  await budi.sees(
    'Tanda terima usulan Diterima di Dinas Sosial pada 10 November 2026',
    /Tiket 3201\S+, PIN \d{6}.* Wagiyem Masuk daftar.* Tole Masuk daftar.* Wagiyem Program Sembako \(BPNT\)/,
  )
  await budi.page.evaluate('window.print = () => (document.title = "printed")')
  await budi.page.click('text=Cetak tanda terima')
  assert.equal(await budi.page.title(), 'printed')
  await budi.page.emulateMedia({ media: 'print' })
  assert.doesNotMatch(await budi.page.innerText('body'), /Ctrl|Cetak tanda|Menunggu Anda|Buka halaman/)
  await budi.page.emulateMedia({ media: 'screen' })
  await budi.go('Buka halaman keluarganya')
  await budi.sees('Usulan: BPNT semuanya, 2 orang')
})

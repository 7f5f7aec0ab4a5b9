import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { cariRoutes } from '../../src/measures/warga/search-routes.tsx'
import { imporRoutes } from '../../src/intake/impor/pages/impor-routes.tsx'
import { reviewKejadianPeople } from '../../src/benefits/kelayakan/review-kejadian.ts'
import { openModel } from '../../src/records/linkage/score-online.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { inBench } from '../../src/channels/office/forms/bench.tsx'
import { allOfficeRoutes } from '../support/office-routes.ts'
import type { Step } from '../../src/core/perkara/steps.ts'
import { usulan } from '../../src/intake/usulan/steps.ts'
import { assertFit } from '../support/axe.ts'
import { visit } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createImporClient, fileForm } from '../support/files/impor.ts'
import { NOVEMBER } from '../support/aid/kelayakan.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { createOfficeApp, tokenOf } from '../support/office-client.ts'
import { act, actor, createRegency, DESA, type OfficerName } from '../support/regency.ts'
import { walk, wayTo } from '../support/acts/walk.ts'
import { approveImpor } from '../../src/intake/impor/register/approve-impor.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'

// People come into the register in two other ways than by proposals of a village: all at once, from the file of an older
// register, and in a tent after a flood.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const impor = await createImporClient(regency)
const model = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
const office = createOfficeDeps(regency.setara, impor.deps.wilayah)
const app = createOfficeApp(
  allOfficeRoutes(office),
  inBench(office, [
    imporRoutes(impor.deps),
    cariRoutes({ ...impor.deps, padan: () => model, findTasks: () => [] }),
  ]),
)
const base = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await impor.close()
  await testDb.close()
})

async function openAs(who: OfficerName, path: string, width = 1366): Promise<Page> {
  const context = await browser.newContext({ viewport: { width, height: 768 }, bypassCSP: true })
  await context.addCookies([{ name: 'petugas', value: tokenOf(who), url: base }])
  const page = await context.newPage()
  await page.goto(base + path)
  return page
}

const read = (page: Page) => page.locator('main').innerText()
/** Presses what opens another page, and waits for that page. */
const press = (page: Page, what: string) =>
  Promise.all([page.waitForEvent('domcontentloaded'), page.locator('main').locator(what).first().click()])

const SIKS = `no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,kode_desa,pkh,status_dasar
3201010101100001,3201014107800001,Bu Sariyem,1980-07-01,P,Karsih,kepala keluarga,${DESA},YA,
3201010101100001,,Wagiman,2011-03-02,L,Sariyem,anak,${DESA},,
3201010101100002,3201010203500002,Mbah Karto,1950-03-02,L,Sumi,kepala keluarga,${DESA},YA,mati
`

test('the regency brings its old register in: findings first, then the people; the same file again changes nothing', async () => {
  const page = await openAs('agus', '/petugas/impor/register')
  await assertFit(page, 'register')
  const send = async () => {
    await page.fill('[name=asal]', 'SIKS-NG')
    await page.setInputFiles('[name=berkas]', {
      name: 'siks.csv',
      mimeType: 'text/csv',
      buffer: Buffer.from(SIKS),
    })
    await press(page, 'text=Kirim berkas')
  }
  await send()
  await press(page, 'text=Lihat perubahannya')
  await impor.drain()
  await page.reload()
  assert.match(await read(page), /Belum ada yang disimpan[\s\S]*1 baris tidak disimpan[\s\S]*meninggal/)
  await assertFit(page, 'findings')
  await press(page, 'text=Simpan ke register')
  await impor.drain()
  await page.reload()
  const stored = /Orang baru\s+2[\s\S]*Belum bisa disimpan\s+0\s+Meninggal atau pergi menurut berkas\s+1/
  assert.match(await read(page), stored)
  const address = page.url()

  await page.goto(`${base}/petugas/impor/register`)
  await send()
  assert.equal(page.url(), `${address}?lagi=ya`)
  assert.match(await read(page), stored)
  assert.match(await read(page), /sudah Anda kirim pada 10 November 2026/)

  const budi = await openAs('budi', '/petugas')
  await budi.fill('[type=search]', 'sariyem')
  await budi.keyboard.press('Enter')
  await press(budi, 'a:has-text("Bu Sariyem")')
  await press(budi, 'button')
  assert.match(await read(budi), /Bu Sariyem[\s\S]*Keluarga: 2 orang[\s\S]*Wagiman/)

  await page.goto(`${base}/petugas/impor/register`)
  await page.selectOption('[name=kode_desa]', DESA)
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.click('button:has-text("Unduh berkas")'),
  ])
  assert.match(readFileSync(await file.path(), 'utf8'), /"Bu Sariyem"[\s\S]*"Wagiman"/)
})

test('a sheet passes axe, and is read, changed and sent by keyboard without JavaScript', async () => {
  const head = 'NO,NAMA,NIK,ALAMAT,KODE DESA,STATUS DASAR,KELOMPOK'
  const known = [
    `1,Warsih,3201014103700001,Kp. Satu,${DESA},,Mawar`,
    `2,Darmi,3201014204710002,Kp. Dua,${DESA},,Mawar`,
  ]
  const purpose = { tujuan: 'register', asal: 'Desa', tanggal: '2026-11-10' }
  const first = await impor.accept(fileForm('awal.csv', [head, ...known, ''].join('\n'), purpose), 'agus')
  await impor.drain()
  const impor_id = String(first.headers.location).slice(-36)
  await act(regency, 'agus', (own) =>
    approveImpor.run(own, { peristiwa_id: uuidFrom(impor_id), impor_id }, null),
  )
  await impor.drain()
  const rows = [
    'DAFTAR WARGA PONDOK RAJEG',
    head,
    ...known.map((row) => row.replace('Kp. Dua', 'Jl. Kenanga')),
    `3,Sarno,3201010507740005,Kp. Satu,${DESA},,Melati`,
    `4,Kasim,3201010608750006,Kp. Dua,${DESA},meninggal,Melati`,
    '5,Enah,3201014709760007,Kp. Dua,3204052001,,Mawar\n',
  ]
  const at = String(
    (await impor.form(fileForm('warga.csv', rows.join('\n'), purpose), 'agus')).headers.location,
  )
  for (const width of [360, 1366]) await assertFit(await openAs('agus', at, width), `sheet at ${width}`)

  const context = await browser.newContext({ javaScriptEnabled: false })
  await context.addCookies([{ name: 'petugas', value: tokenOf('agus'), url: base }])
  const page = await context.newPage()
  await page.goto(base + at)
  const tabTo = async (what: string) => {
    for (let n = 0; (await page.locator(`${what}:focus`).count()) === 0; n += 1) {
      assert.ok(n < 60, `Tab does not reach ${what}`)
      await page.keyboard.press('Tab')
    }
  }
  const enter = async (label: string) => {
    await tabTo(`button:has-text("${label}")`)
    await Promise.all([page.waitForEvent('domcontentloaded'), page.keyboard.press('Enter')])
  }
  const results = () => page.locator('.result .tag').allInnerTexts()
  await enter('Berubah 1')
  assert.deepEqual(await results(), ['Berubah: alamat'])
  await tabTo('[name="kolom.3"]')
  await page.keyboard.press('Home')
  await enter('Semua 5')
  assert.deepEqual((await results()).slice(0, 4), ['Sama', 'Sama', 'Baru', 'Tidak ikut: meninggal'])
  await enter('Lihat perubahannya')
  assert.match(await read(page), /Sedang diperiksa/)
})

test('after a flood people are listed by name on a phone, verified, listed until a day, and asked again before it', async () => {
  const ratna = await openAs('ratna', '/petugas/tugas?jenis=kejadian')
  await ratna.click('main summary:text("Baru")')
  await press(ratna, 'text=Buka pendataan kejadian')
  await ratna.selectOption('[name=kode_kabkota]', '3201')
  await ratna.selectOption('[name=jenis_kejadian]', 'bencana')
  await ratna.fill('main [name=nama]', 'Banjir Cibinong')
  await ratna.fill('[name=nomor_kejadian]', 'BNPB 118')
  await ratna.fill('[name=dasar]', 'SK 12/2026')
  await ratna.fill('[name=berlaku_sampai]', '2027-06-30')
  await assertFit(ratna, 'event')
  await press(ratna, 'button.send')

  const asep = await openAs('asep', '/petugas/pendataan', 320)
  await press(asep, 'text=Data orang karena kejadian')
  await asep.selectOption('[name=kode_desa]', DESA)
  await asep.fill('[name=tempat_sekarang]', 'Tenda di lapangan')
  await asep.fill('[name="orang.0.nama_lengkap"]', 'Mak Iyah')
  await asep.fill('[name="orang.0.umur"]', '71')
  await asep.fill('[name="orang.1.nama_lengkap"]', 'Ujang')
  assert.equal(await asep.locator('.baris:visible').count(), 3)
  await assertFit(asep, 'tent')
  await press(asep, 'button.send')
  assert.match(await read(asep), /Mak Iyah[\s\S]*Tiket[\s\S]*Ujang/)

  const { rows } = await testDb.owner.query<{ perkara_id: string }>('select perkara_id from kejadian_orang')
  for (const { perkara_id } of rows) await visit(regency, perkara_id, 'dewi')
  const budi = await openAs('budi', '/petugas/tugas?jenis=usulan')
  await press(budi, 'a.button')
  for (const _ of rows) {
    await budi.keyboard.press('1')
    await press(budi, 'button.send')
  }
  const decided = usulan.steps.find((one) => one.tindakan === 'determine' && one.jalur === 'kemensos') as Step
  for (const { perkara_id } of rows) await walk(regency, usulan, perkara_id, wayTo(usulan, 'layak', decided))
  await playMonth(regency, NOVEMBER)

  await ratna.goto(`${base}/petugas/tugas?jenis=kejadian`)
  await press(ratna, 'a.button')
  assert.match(await read(ratna), /30 Juni 2027[\s\S]*Terdaftar hanya karena kejadian ini\s+2/)
  await ratna.keyboard.press('1')
  await press(ratna, 'button.send')

  await testDb.setJam('2027-05-01T06:00:00+07:00')
  await reviewKejadianPeople(regency.setara, actor('sistem'))
  await budi.goto(`${base}/petugas/tugas?jenis=kelayakan`)
  assert.match(await read(budi), /Mak Iyah/)
  await press(budi, 'a.button')
  assert.match(await read(budi), /Pendataannya hanya untuk sementara[\s\S]*jalan terus/)
  await budi.keyboard.press('1')
  await press(budi, 'button.send')
  const kept = await testDb.owner.query("select status from perkara where jenis = 'kelayakan' order by 1")
  assert.deepEqual(kept.rows, [{ status: 'diperiksa' }, { status: 'layak' }])
})

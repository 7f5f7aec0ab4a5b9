import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { runAnswers } from '../../src/benefits/pbi/bpjs/record-jawaban.ts'
import { runBpjs } from '../../src/benefits/pbi/bpjs/send-bpjs.ts'
import { openChromium } from '../support/chromium.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createByNik, createInsured, payFor } from '../support/aid/pbi.ts'
import { actor, createRegency, type OfficerName } from '../support/regency.ts'
import { assertFit } from '../support/axe.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await payFor(regency, 20)
const app = createOfficeApp(doorsOf(regency))
const base = await app.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await app.close()
  await testDb.close()
})

const SIZES = { narrow: 320, wide: 1366 }
async function openAs(who: OfficerName, path: string, width = SIZES.wide): Promise<Page> {
  const context = await browser.newContext({ viewport: { width, height: 900 } })
  await context.addCookies([{ name: 'petugas', value: tokenOf(who), url: base }])
  const page = await context.newPage()
  await page.goto(base + path)
  return page
}
const shoot = async (page: Page, name: string) => {
  if (process.env['PBI_SHOTS'])
    await page.screenshot({ path: `${process.env['PBI_SHOTS']}/${name}.png`, fullPage: true })
}
/** Presses what opens another page, and waits for that page. */
const press = async (page: Page, what: string) => {
  await Promise.all([page.waitForEvent('domcontentloaded'), page.click(what)])
}
const send = (page: Page) => press(page, 'button.send')

const BOGOR = { kode_kabkota: '3201' }
const PATIENT = { nama: 'Pak Darmo', nik: '3201011203700002' }

test('a hospital asks at night, one officer agrees, BPJS answers by file, and the hospital sees that the card works', async () => {
  await createByNik(regency, PATIENT.nama, PATIENT.nik)
  const hospital = await openAs('warni', '/petugas/peserta', SIZES.narrow)
  await shoot(hospital, 'faskes-kosong')
  await press(hospital, 'text=Minta jaminannya aktif lagi')
  await shoot(hospital, 'faskes-minta')
  await hospital.fill('[name=nik]', PATIENT.nik)
  await hospital.selectOption('[name=keperluan_reaktivasi]', 'darurat')
  await hospital.fill('[name=bukti]', 'Surat keterangan RSUD Cibinong 445/12/2026.')
  await send(hospital)
  assert.match(await hospital.locator('main').innerText(), /Tiket[\s\S]*PIN/)
  await shoot(hospital, 'faskes-tiket')
  await hospital.goto(`${base}/petugas/peserta`)
  assert.match(
    await hospital.locator('main').innerText(),
    /RSUD Cibinong 445\/12\/2026\.\s*diputuskan paling lambat 2[34] jam lagi/,
  )
  await shoot(hospital, 'faskes-daftar')

  // other work is late, but a sick person comes first
  const { perkara_id } = await createCase(regency, 'Bu Menunggu', 'terverifikasi_lapangan')
  await testDb.owner.query(`update perkara set tenggat = '2026-10-01' where perkara_id = $1`, [perkara_id])
  const verifikator = await openAs('budi', '/petugas')
  await shoot(verifikator, 'antrean')
  await press(verifikator, 'main a.button')
  await shoot(verifikator, 'kasus')
  await verifikator.keyboard.press('1')
  await send(verifikator)
  await runBpjs(regency.setara, actor('sistem'), BOGOR)

  const head = await openAs('hendra', '/petugas/peserta')
  await shoot(head, 'peserta')
  const file = await head.getByRole('link', { name: 'Untuk BPJS' }).getAttribute('href')
  const download = await head.context().request.get(`${base}${file}`)
  assert.match(download.headers()['content-disposition'] ?? '', /attachment/)
  const [, row = ''] = (await download.text()).split('\n')
  const acuan = row.split(',')[0]?.replaceAll('"', '')
  await press(head, 'text=Unggah jawaban BPJS')
  const upload = async (isi: string) => {
    const file = { name: 'jawaban.csv', mimeType: 'text/csv', buffer: Buffer.from(isi) }
    await head.setInputFiles('[type=file][name=jawaban_bpjs]', file)
    // of the file as BPJS sent it, to its last line break
    await head.locator('details.folded').evaluate((one) => one.setAttribute('open', ''))
    await head.fill('[name=sidik_bpjs]', createHash('sha256').update(isi).digest('hex').toUpperCase())
    await send(head)
  }
  await upload(`acuan,nik,status,keterangan\n${acuan},${PATIENT.nik},BERES,\n`)
  assert.match(
    await head.locator('[role=alert]').innerText(),
    /baris 2, Status: Tulis AKTIF, NONAKTIF, atau GAGAL/,
  )
  await shoot(head, 'jawaban-salah')
  await press(head, 'text=Kembali ke isian')
  await upload(`acuan,nik,status,keterangan\n${acuan},${PATIENT.nik},AKTIF,\n`)
  assert.match(await head.locator('main').innerText(), /Periksa dulu.*Berubah: Jaminannya dicatat aktif/s)
  await assertFit(head, 'the sheet of an answer')
  await send(head)
  assert.match(await head.locator('main').innerText(), /Jawaban yang dicatat\s*1/)
  await shoot(head, 'jawaban-dicatat')
  const { rows } = await testDb.owner.query("select berkas_id from bpjs_berkas where arah = 'jawaban'")
  await runAnswers(regency.setara, actor('sistem'), { ...BOGOR, berkas_id: rows[0].berkas_id })
  await hospital.reload()
  assert.match(await hospital.locator('main').innerText(), /445\/12\/2026\.\s*aktif/)
  await shoot(hospital, 'faskes-aktif')
})

test('a verifikator proposes the end from the person’s page; the head can’t confirm it yet, and reads why', async () => {
  const { individu_id } = await createInsured(regency, 'Bu Sariyem')
  const page = await openAs('budi', `/petugas/individu/${individu_id}?keperluan=diperiksa`)
  await shoot(page, 'orang')
  await page.click('summary:has-text("Catat")')
  await page.click('text=Usulkan jaminan berhenti')
  await shoot(page, 'usul-berhenti')
  await page.selectOption('[name=alasan]', 'pindah_segmen')
  await page.fill('[name=bukti]', 'Catatan BPJS: iuran dibayar pabrik sejak Maret.')
  await page.fill('[name=kata]', 'Iuran Anda sudah dibayar pabrik tempat Anda bekerja.')
  await send(page)
  await shoot(page, 'usul-berhenti-tiket')
  const head = await openAs('hendra', '/petugas/tugas?jenis=pbi&bagian=semua')
  await shoot(head, 'kepala-antrean')
  const { rows } = await testDb.owner.query('select perkara_id from perkara where individu_id = $1', [
    individu_id,
  ])
  await head.goto(`${base}/petugas/kasus/${rows[0].perkara_id}`)
  await shoot(head, 'kepala-kasus')
  await head.click('text=Langkah lain')
  assert.match(await head.locator('main').innerText(), /kabarnya belum sampai kepada orangnya/)
  const village = await openAs('rina', '/petugas/kabar')
  assert.match(await village.locator('main').innerText(), /Bu Sariyem[\s\S]*diusulkan berhenti/)
  await shoot(village, 'surat')
})

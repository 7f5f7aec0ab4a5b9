import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { nomorSementara } from '../../src/core/penduduk/individu.ts'
import { assertFit } from '../support/axe.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { createCitizen, createRegency, DESA, type OfficerName } from '../support/regency.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { setara } = regency
const office = createOfficeApp(doorsOf(regency))
const citizen = createSampleApp({ setara, cases: caseWeb(setara) })
const [desk, home] = [
  await office.listen({ port: 0, host: '127.0.0.1' }),
  await citizen.listen({ port: 0, host: '127.0.0.1' }),
]
const browser = await openChromium()
after(async () => {
  await browser.close()
  await office.close()
  await citizen.close()
  await testDb.close()
})

async function openAs(who: OfficerName, path: string, width = 1366): Promise<Page> {
  const context = await browser.newContext({ viewport: { width, height: 768 } })
  await context.addCookies([{ name: 'petugas', value: tokenOf(who), url: desk }])
  const page = await context.newPage()
  await page.goto(desk + path)
  return page
}

/** Answers one question of the public form, as it stands on the page. */
async function answer(page: Page, typed: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(typed)) {
    const radio = page.locator(`input[type=radio][name=${name}][value="${value}"]`)
    if ((await radio.count()) > 0) await radio.check()
    else await page.fill(`[name=${name}]`, value)
  }
  await page.click('main form[method=post] button')
}

test('a citizen corrects their date of birth, reads what was changed, and sees who opened the record', async () => {
  await createCitizen(regency, 'Bu Rukiyah')
  const page = await browser.newPage({ bypassCSP: true, viewport: { width: 320, height: 640 } })
  await page.goto(`${home}/usul`)
  await answer(page, { untuk: 'diri', minta: 'perubahan' })
  await answer(page, { keliru: 'tanggal_lahir' })
  await page.goto(`${home}/usul/tempat?wilayah=${DESA}`)
  assert.match(await page.locator('main').innerText(), /Tulis yang benar/)
  const born = { hari: '2', bulan: '3', tahun: '1958' }
  await answer(page, { alamat_jenis: 'tetap', nama_lengkap: 'Bu Rukiyah', ...born, punya_nik: 'lupa' })
  await answer(page, { salah: '17-8-1961', tunjuk: 'Akta lahir', telepon: '' })
  assert.match(
    await page.locator('main').innerText(),
    /Apa yang tertulis sekarang\? 17-8-1961\. .*: Akta lahir/,
  )
  await assertFit(page, 'answers')
  await page.click('main form[method=post] button')
  const [tiket = '', pin = ''] = await page.locator('strong.kode').allInnerTexts()

  const officer = await openAs('budi', '/petugas/tugas?jenis=perubahan')
  await officer.click('main a.button')
  assert.match(await officer.locator('main').innerText(), /Yang keliru\s+Lahir[\s\S]*17 Agustus 1961/)
  await officer.keyboard.press('1')
  await officer.selectOption('select[name$=menurut]', 'dokumen')
  await officer.fill('textarea[name$=bukti]', 'Akta lahir, dilihat di loket.')
  await officer.click('form.decide button.send')

  await page.goto(`${home}/kasus`)
  await page.fill('#tiket', tiket)
  await page.fill('#pin', pin)
  await page.click('main form button')
  const said = await page.locator('main').innerText()
  assert.match(said, /Sudah diperbaiki/)
  assert.match(said, /Sekarang tertulis\s+2 Maret 1958/)
  await page.click('summary:has-text("Siapa yang membuka data Anda")')
  assert.match(await page.locator('main').innerText(), /Pemeriksa di Dinas Sosial/)
  await assertFit(page, 'case')
})

test('the village records a wedding on the person’s page, undoes it, and gives visits from the list', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Joko')
  const bride = await createCitizen(regency, 'Mbak Siti')
  const page = await openAs('rina', `/petugas/individu/${individu_id}?keperluan=dilayani`)
  await page.click('summary:has-text("Catat")')
  await page.click('#catat a:has-text("Perkawinan")')
  await page.fill('[name=nomor_pasangan]', nomorSementara(bride.individu_id))
  await page.selectOption('[name=tinggal]', 'keluarga_baru')
  await page.fill('[name=bukti]', 'Buku nikah, dilihat di loket.')
  await page.click('main form button.send')
  await page.waitForSelector('text=Tersimpan')
  await page.click('a:has-text("Halaman keluarganya")')
  await page.waitForSelector('text=Keluarga: 2 orang')
  await page.click('#anggota a:has-text("Pak Joko")')
  await page.click('a:has-text("Batalkan")')
  await page.fill('[name=bukti]', 'Salah orang, namanya sama.')
  await page.click('main form button.send')
  await page.waitForSelector('text=Tersimpan')
  assert.match(await page.locator('main').innerText(), /dibatalkan/)
  await page.click('a:has-text("Halaman keluarganya")')
  await page.waitForSelector('text=Keluarga: 1 orang')

  await testDb.owner.query("update individu set tanggal_sumber = '2019-01-01'")
  await page.goto(`${desk}/petugas/giliran`)
  await page.click('a:has-text("Bagikan kunjungan")')
  await page.selectOption('[name=pengunjung_id]', { label: 'asep' })
  await page.fill('[name=jumlah_kunjungan]', '2')
  await page.click('main form button.send')
  const visitor = await openAs('asep', '/petugas/giliran', 320)
  assert.equal(await visitor.locator('a:has-text("Catat hasil")').count(), 2)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { Officer } from '../../src/demo/simulasi/month/client.ts'
import { referToPenyedia } from '../../src/demo/simulasi/month/pelayanan.ts'
import { PIHAK } from '../../src/platform/db/installation/pihak.ts'
import { addressOf, BAHASA } from '../../src/platform/lib/words/words.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { createTestDatabase } from '../support/database.ts'
import { tokenOf } from '../support/office-client.ts'
import { createReferralApps, giveOwnTicket, offer } from '../support/aid/pelayanan.ts'
import { createCitizen, createRegency, DESA, type OfficerName, runWithout } from '../support/regency.ts'
import { Clerk } from './clerk.ts'

// A referral to a service, from the first click to the family's page.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { office, site } = createReferralApps(regency)
const desk = await office.listen({ port: 0, host: '127.0.0.1' })
const home = await site.listen({ port: 0, host: '127.0.0.1' })
const browser = await openChromium()
after(async () => {
  await browser.close()
  await office.close()
  await site.close()
  await testDb.close()
})

const citizen = new Clerk(await browser.newPage({ bypassCSP: true, viewport: { width: 320, height: 640 } }))
const officer = new Clerk(await browser.newPage({ bypassCSP: true, viewport: { width: 1366, height: 768 } }))
/** Ten TCP segments, less the headers. */
const MOST_BYTES = 13_500

async function answer(fields: Readonly<Record<string, string>>): Promise<void> {
  await citizen.enter(fields)
  const form = citizen.page.locator(`main form:has([name=${Object.keys(fields)[0]}]:visible)`)
  await citizen.press(form.locator('button').first())
}

async function readTicket() {
  const [tiket = '', pin = ''] = await citizen.page.locator('strong.kode').allInnerTexts()
  return { tiket: tiket.replaceAll('-', ''), pin }
}

async function openOwn(ticket: { tiket: string; pin: string }): Promise<void> {
  await citizen.page.goto(`${home}/kasus`)
  await answer(ticket)
  await citizen.unfoldParts()
}

async function sitAs(who: OfficerName, path: string): Promise<void> {
  await officer.page.context().addCookies([{ name: 'petugas', value: tokenOf(who), url: desk }])
  await officer.page.goto(desk + path)
}

async function openWaiting(nama: string): Promise<void> {
  await sitAs('budi', '/petugas/tugas?jenis=pelayanan')
  await officer.go(nama)
}

async function take(langkah: string, fields: Readonly<Record<string, string>> = {}): Promise<void> {
  await officer.page.locator(`input[value="${langkah}"]`).check({ force: true })
  await officer.send(fields)
}

test('a regency on its own: a wheelchair, from the front page and an empty directory to the family’s page', async () => {
  await runWithout(regency, PIHAK)
  const karto = await createCitizen(regency, 'Karto Suwito')
  await citizen.page.goto(home)
  await assertFit(citizen.page, 'front')
  await citizen.go('Isyarat, suara, huruf besar', 'Minta kursi roda')
  await answer({ cari: DESA })
  await answer({ wilayah: DESA })
  await citizen.sees('belum mencatat satu pun penyedia')
  const need = { layanan: 'alat_bantu', kebutuhan: 'Kursi roda, untuk ke puskesmas.' }
  const who = { nama_lengkap: 'Karto Suwito', lahir: '17-8-1961', telepon: '081234567890' }
  await answer({ ...need, ...who, boleh_dibagi: 'telepon' })
  await citizen.sees('Tanpa persetujuan, permintaan belum bisa dikirim')
  await assertFit(citizen.page, 'form')
  await answer({ setuju: 'sendiri' })
  await assertFit(citizen.page, 'receipt')
  const ticket = await readTicket()
  await citizen.go('Lihat permintaan')
  await citizen.sees('Belum ada data yang diberikan', 'Petugas Dinas Sosial', '13 November 2026')

  await openWaiting('Karto Suwito')
  await officer.go('Buka daftar penyedia', 'Tambah layanan')
  const entry = { nama_pelayanan: 'Kursi roda', nama_penyedia: 'Sentra Harapan', kontak_penyedia: 'Bu Tini' }
  await officer.send({ jenis_pelayanan: 'alat_bantu', ...entry })
  await officer.sees('Kursi roda (Sentra Harapan)')
  await assertFit(officer.page, 'directory')
  await openWaiting('Karto Suwito')
  await officer.page.locator('input[value="sendPelayanan.dirujuk"]').check({ force: true })
  await assertFit(officer.page, 'case')
  await officer.send({ penyedia_id: 'Kursi roda (Sentra Harapan)', dipastikan: 'Ditelepon, ia setuju.' })
  await officer.sees('Lembar rujukan', 'Karto Suwito', 'Nomor telepon')
  assert.doesNotMatch(await officer.read(), /1961|Pondok Rajeg/)
  await assertFit(officer.page, 'sheet')

  const link = new URL((await officer.page.locator('main a[href*="/penyedia?"]').getAttribute('href')) ?? '')
  await citizen.page.goto(home + link.pathname + link.search)
  await assertFit(citizen.page, 'provider')
  await answer({ jawaban: 'sanggup', isi: 'Kami antar hari Senin. Tini.' })
  await citizen.sees('Jawaban Anda sudah tersimpan')
  await openWaiting('Karto Suwito')
  await officer.sees('Kami sanggup. Kami antar hari Senin')
  await take('answerPelayanan.disanggupi', { kata: 'Kursi roda diantar hari Senin.' })
  await openOwn(ticket)
  await citizen.sees('Penyedia sanggup', 'Kursi roda diantar hari Senin')

  await testDb.setJam('2026-11-16T10:00:00+07:00')
  await openWaiting('Karto Suwito')
  await take('finishPelayanan.diberikan', { kata: 'Kursi roda sudah diterima.' })
  await sitAs('budi', `/petugas/keluarga/${karto.individu_id}?keperluan=dilayani`)
  await officer.sees(/Kursi roda \(Sentra Harapan\) untuk Karto Suwito: diberikan 16 November 2026 · Layanan/)
  await assertFit(officer.page, 'family')
  await openOwn(ticket)
  await citizen.sees('Layanan sudah diberikan', 'Saya belum menerima layanannya')
  await assertFit(citizen.page, 'own')
  await openOwn(await giveOwnTicket(regency, karto))
  await citizen.sees('Layanan sudah diberikan', 'Kursi roda (Sentra Harapan)')
})

test('with all parties: training from one’s own page, and the consent is withdrawn', async () => {
  await runWithout(regency, [])
  const layanan = await offer(regency, 'pelatihan', 'Balai Latihan')
  const own = await giveOwnTicket(regency, await createCitizen(regency, 'Siti Aminah'))
  await openOwn(own)
  await citizen.go('Minta layanan sosial')
  await assertFit(citizen.page, 'own-form')
  await answer({ layanan, kebutuhan: 'Ingin belajar menjahit.', setuju: 'sendiri' })
  await citizen.sees('dengan tiket yang sama')
  await assertFit(citizen.page, 'own-sent')
  await openWaiting('Siti Aminah')
  await take('sendPelayanan.dirujuk', { dipastikan: 'Datang ke loket.' })
  await officer.sees('Balai Latihan')
  await openOwn(own)
  await citizen.sees('Pelatihan kerja', 'Menunggu jawaban penyedia')
  await assertFit(citizen.page, 'own-list')
  await openOwn(own)
  await citizen.press(citizen.page.locator('[name=urusan]'))
  await citizen.unfold('Cabut persetujuan')
  await citizen.go('Ya, cabut persetujuan')
  await openWaiting('Siti Aminah')
  await take('tellPenyedia.ditutup')
  await openOwn(own)
  await citizen.press(citizen.page.locator('[name=urusan]'))
  await citizen.sees('Permintaan dibatalkan', 'Penyedia diminta berhenti dan menghapus data')
})

test('the village operator asks from the person’s page, and hands over the ticket', async () => {
  const { individu_id } = await createCitizen(regency, 'Made Wirya')
  await sitAs('rina', `/petugas/individu/${individu_id}?keperluan=dilayani`)
  await officer.go('Rujuk ke layanan sosial')
  await assertFit(officer.page, 'ask')
  await officer.send({ jenis_pelayanan: 'modal', kebutuhan: 'Gerobak bakso.', cara_setuju: 'lisan' })
  await officer.sees('Tiket', /PIN:? \d{6}/)
  await openWaiting('Made Wirya')
  await officer.sees('Gerobak bakso', 'lisan, kepada petugas')
})

test('the demo’s referral ends on the family’s page', async () => {
  const { individu_id } = await createCitizen(regency, 'Eem Suhaemi')
  const as = (who: OfficerName) => new Officer(desk, tokenOf(who))
  await referToPenyedia({ admin: as('agus'), operator: as('rina'), verifikator: as('budi') }, individu_id)
  await sitAs('budi', `/petugas/keluarga/${individu_id}?keperluan=dilayani`)
  await officer.sees('Kursi roda (Sentra Contoh Harapan) untuk Eem Suhaemi: diberikan')
})

test('the form with a directory of forty services is one response of a first flight, in each language', async () => {
  for (let n = 1; n <= 33; n++) await offer(regency, 'modal', `Koperasi Desa Nomor ${n}`)
  for (const bahasa of BAHASA) {
    const url = addressOf(bahasa, `/pelayanan?wilayah=${DESA}`)
    const headers = { 'accept-encoding': 'gzip', 'sec-fetch-site': 'none' }
    const { statusCode, rawPayload } = await site.inject({ url, headers })
    assert.equal(statusCode, 200)
    assert.ok(rawPayload.length <= MOST_BYTES, `${url}: ${rawPayload.length}`)
  }
})

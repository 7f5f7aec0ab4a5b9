import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { AddressInfo } from 'node:net'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { findFakta } from '../../src/core/penduduk/open-individu.ts'
import { assertFit } from '../support/axe.ts'
import { verify } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createFieldOffice } from '../support/field/field-office.ts'
import { createFieldClient } from '../support/field/lapangan.ts'
import { act, runWithout } from '../support/regency.ts'
import { openOffice } from '../support/pages/small-office.ts'
import { Phone } from './field-phone.ts'

// One day without a signal in a regency on its own, and what the office makes of it.
const office = await createFieldOffice()
const { regency } = office
await runWithout(regency)
const base = await office.app.listen({ port: 0, host: '127.0.0.1' })
const { port } = office.app.server.address() as AddressInfo
const browser = await openChromium()
const [asep, dewi] = [await Phone.create(port, browser), await Phone.create(port, browser)]
const page = await (await browser.newContext({ viewport: { width: 1366, height: 768 } })).newPage()
after(async () => {
  for (const phone of [asep, dewi]) await phone.close()
  await browser.close()
  await office.close()
})
const query = async (text: string, ...values: unknown[]) =>
  (await office.testDb.owner.query(text, values)).rows

const family = await office.createFamily('Sariyem', 3, ['1994-03-02', '2015-05-06', '2018-07-08'])
const [DEAD, DISABLED] = ['Anak B Sariyem', 'Anak C Sariyem']
const HOUSE = { latitude: -6.482312, longitude: 106.831123 }

async function type(place: string, text: string): Promise<void> {
  await asep.page.fill(`[id="${place}"]`, text)
}

async function select(place: string, label: string): Promise<void> {
  await asep.page.selectOption(`[id="${place}"]`, { label })
}

async function finish(): Promise<void> {
  await asep.tap(/^Selesai/)
  await asep.rest()
}

async function visitFamily(): Promise<void> {
  await asep.tap(/Sariyem/)
  await asep.choose('hasil', 'Ditemui')
  await asep.choose('setuju', 'Ya')
  await asep.tap('Lanjut', 'Masih sama')
  await asep.page.locator('section', { hasText: DISABLED }).getByText('Masih sama').click()
  await asep.page.locator('section', { hasText: DEAD }).getByText('Ubah').click()
  await asep.choose('anggota.1.keberadaan', 'Meninggal')
  await type('anggota.1.sejak', '2026-09-01')
  await asep.tap('Tambah orang')
  await type('anggota.3.nama_lengkap', 'Aisyah')
  await asep.choose('anggota.3.jenis_kelamin', 'Perempuan')
  await type('anggota.3.tanggal_lahir', '2026-10-20')
  await select('anggota.3.hubungan_keluarga', 'Anak')
  await asep.tap('Lanjut')
  await asep.choose('kesehatan', 'Sulit berjalan atau naik tangga')
  await asep.choose('kesehatan', 'Sedang hamil')
  await asep.tap('Lanjut')
  await type('anggota.0.hamil_bulan', '1')
  assert.equal(await asep.page.locator('[id="anggota.3.hamil_bulan"]').count(), 0, 'the baby is not asked')
  await asep.tap('Kembali')
  await asep.choose('kesehatan', 'Sedang hamil')
  await asep.tap('Lanjut')
  await asep.choose('anggota.2.sulit_berjalan', 'Sama sekali tidak bisa')
  await asep.tap('Lanjut')
  await asep.choose('tanpa_tempat_tinggal', 'Tidak punya')
  await asep.tap('Lanjut', 'Lanjut', 'Lanjut', 'Lanjut')
  await asep.choose('rekomendasi', 'Layak')
  await asep.tap('Lanjut')
  await finish()
}

/** Returns the slip as the officer copies it from the screen. */
async function proposeFamily(): Promise<{ tiket: string; pin: string }> {
  await asep.tap('Usulkan keluarga yang belum terdaftar')
  await select('kode_desa', 'Pondok Rajeg, Cibinong')
  await type('alamat', 'Gubuk di tepi sungai')
  await asep.tap('Lanjut')
  await type('anggota.0.nama_lengkap', 'Mbah Karto')
  await asep.choose('anggota.0.jenis_kelamin', 'Laki-laki')
  await type('anggota.0.umur', '74')
  await select('anggota.0.hubungan_keluarga', 'Kepala keluarga')
  await asep.tap('Lanjut')
  await asep.choose('setuju_titik', 'Ya')
  await asep.context.grantPermissions(['geolocation'])
  await asep.context.setGeolocation({ latitude: -6.5, longitude: 106.8, accuracy: 3500 })
  await asep.tap('Ambil letak di sini')
  await asep.see('Letak ini kurang teliti')
  assert.equal(await asep.page.locator('#titik .good').count(), 0)
  await asep.context.setGeolocation({ ...HOUSE, accuracy: 8 })
  await asep.page.locator('#titik .good', { hasText: '±8 m' }).waitFor()
  await asep.tap('Lanjut')
  await finish()
  const [, tiket = '', pin = ''] = /Tiket (\S+)\s+PIN (\d+)/.exec(await asep.read()) ?? []
  return { tiket, pin }
}

async function openSlip({ tiket, pin }: { tiket: string; pin: string }): Promise<string> {
  await page.goto(`${base}/kasus`)
  await page.fill('#tiket', tiket)
  await page.fill('#pin', pin)
  await Promise.all([page.waitForEvent('load'), page.press('#pin', 'Enter')])
  return (await page.locator('main').textContent()) ?? ''
}

/** From the family's page, with the form as the visit has filled it. */
async function carryOut(finding: RegExp, complete = async (): Promise<void> => {}): Promise<void> {
  await page.goto(`${base}/petugas/keluarga/${family.keluarga_id}?keperluan=diperbaiki`)
  await page.locator('a[href^="/petugas/kiriman/temuan"]', { hasText: finding }).click()
  await page.waitForURL(/temuan/)
  await complete()
  await Promise.all([page.waitForEvent('load'), page.locator('main button.send').first().click()])
}

async function findPerson(nama: string) {
  const found = await query(
    `select individu_id, status_hidup, keluarga_id from individu
     left join anggota_keluarga using (individu_id) where nama_lengkap = $1`,
    nama,
  )
  assert.equal(found.length, 1, nama)
  return found[0]
}

/** The colleague visits all who wait, the verifier agrees, and the regent signs. Returns the rows of the ministry's file. */
async function handOver(): Promise<Record<string, string>[]> {
  const colleague = await createFieldClient(regency).openPhone('dewi')
  for (const { tugas_id } of (await colleague.download()).tugas)
    assert.equal((await colleague.send((await colleague.begin(tugas_id))())).status, 'diterapkan')
  const visited = await query(`select perkara_id from perkara where status = 'terverifikasi_lapangan'`)
  for (const { perkara_id } of visited) await verify(regency, perkara_id, 'layak')
  const desk = await openOffice(regency, '2026-11-10')
  await desk.endorse('usulan')
  const peristiwa_id = randomUUID()
  const path = '/petugas/penyerahan'
  await desk.hendra.send(`${path}/preparePenyerahan`, {
    peristiwa_id,
    kode_kabkota: '3201',
    kegiatan: 'usulan',
  })
  const file = await desk.hendra.send(`${path}/${peristiwa_id}/berkas/daftar.csv`, {
    isi_tanda: '',
    tanda: '',
  })
  return parse(file.body, { columns: true })
}

test('a birth, a death, a disability and an unlisted family, found offline, reach the register, the next list and the hand-over', async () => {
  await asep.install(await office.signIn('asep'))
  await asep.context.setOffline(true)
  asep.setSignal(false)
  await visitFamily()
  const slip = await proposeFamily()
  assert.deepEqual([await asep.counts(), await office.count('kiriman')], [[2, 0, 0], 0])
  assert.match(await openSlip(slip), /Slip ini benar, tetapi usulannya belum tercatat/)
  asep.setSignal(true)
  await asep.context.setOffline(false)
  await asep.see('2 diterima')
  await assertFit(asep.page, 'the slip')
  assert.match(await openSlip(slip), /Diusulkan petugas di lapangan/)

  await page.context().addCookies([{ name: 'petugas', value: await office.signIn('sri'), url: base }])
  await carryOut(/Anggota baru/)
  await carryOut(/Meninggal/, async () => {
    await page.selectOption('#sumber', 'desa')
    await page.fill('#bukti', 'Surat kematian dari desa.')
  })
  const baby = await findPerson('Aisyah')
  assert.equal(baby.keluarga_id, family.keluarga_id)
  assert.equal((await findPerson(DEAD)).status_hidup, 'meninggal')
  const { individu_id } = await findPerson(DISABLED)
  assert.deepEqual((await act(regency, 'budi', (own) => findFakta(own, individu_id))).disabilitas, [
    'berjalan',
  ])
  assert.equal((await findPerson('Mbah Karto')).status_hidup, 'hidup')

  await dewi.install(await office.signIn('dewi'))
  dewi.setSignal(false)
  await dewi.context.grantPermissions(['geolocation'])
  await dewi.context.setGeolocation({ ...HOUSE, latitude: HOUSE.latitude - 0.0045, accuracy: 10 })
  await dewi.tap('Arah dan jarak')
  await dewi.button(/Mbah Karto.*500 m ke utara/).waitFor()
  assert.equal(await dewi.button(/Sariyem/).count(), 0, 'the baby needs no second visit')

  const rows = new Map((await handOver()).map((row) => [row['nama_lengkap'], row]))
  assert.deepEqual(new Set(rows.keys()), new Set(['Aisyah', DISABLED, 'Mbah Karto', 'Sariyem']))
  assert.equal(rows.get(DISABLED)?.['disabilitas'], 'berjalan')
})

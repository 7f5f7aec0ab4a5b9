import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createPengesahanTest } from '../support/aid/pengesahan.ts'
import { runPreview } from '../../src/benefits/penetapan/preview/preview-month.ts'
import { handTiket } from '../../src/core/perkara/citizen/tiket.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { openChromium } from '../support/chromium.ts'
import { createRecipients, individuOf } from '../support/aid/kelayakan.ts'
import { createOfficeApp, doorsOf, tokenOf } from '../support/office-client.ts'
import { playMonth } from '../support/aid/ministry.ts'
import { act, actor, createCitizen, listCitizen, type OfficerName } from '../support/regency.ts'
import { Typist } from './keyboard.ts'

// Bu Sariyem receives Sembako. A neighbour's car stands in her yard, and an officer proposes that she leaves. Everybody
// works in the browser, with the keyboard alone.
const { testDb, regency } = await createPengesahanTest()
await createRecipients(regency, ['Bu Sariyem'])
await testDb.setJam('2026-12-01T09:00:00+07:00')
const office = createOfficeApp(doorsOf(regency))
const site = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
const host = { port: 0, host: '127.0.0.1' }
const [officeUrl, siteUrl] = [await office.listen(host), await site.listen(host)]
const browser = await openChromium()
after(async () => {
  await browser.close()
  await office.close()
  await site.close()
})

async function at(nama: OfficerName, path = '/petugas'): Promise<Typist> {
  const officer = await Typist.sitDown(browser, officeUrl)
  await officer.page.context().addCookies([{ name: 'petugas', value: tokenOf(nama), url: officeUrl }])
  await officer.open(path)
  return officer
}

test('Sri opens the examination from the person’s page', async () => {
  const sri = await at('sri', `/petugas/individu/${individuOf('Bu Sariyem')}?keperluan=diperiksa`)
  await sri.unfold('Catat')
  await sri.press('Periksa kelayakannya')
  await sri.type('Program', 'Program Sembako')
  await sri.type('Mengapa diperiksa', 'Temuan di lapangan')
  await sri.type(/^Bukti/, 'Ada mobil di halaman rumahnya.')
  await sri.send()
  assert.match(await sri.read(), /Kelayakan/)
})

test('Budi proposes that she leaves, with a reason and words for her', async () => {
  const budi = await at('budi')
  await budi.press('Nilai kelayakan penerima')
  await budi.press('Mulai dari yang paling mendesak')
  assert.match(await budi.read(), /Bu Sariyem[\s\S]*Program Sembako[\s\S]*jalan terus/)
  await budi.mark(/^Usulkan keluar/)
  await budi.type('Alasan', 'Belum memenuhi')
  await budi.type(/^Bukti/, 'Mobil tercatat di halaman.')
  await budi.type(/^Kata untuk orangnya/, ' Ada mobil di halaman rumah Anda.')
  await budi.send()
})

test('Rina of the village hands over the letter', async () => {
  const rina = await at('rina', '/petugas/kabar')
  assert.match(await rina.read(), /Bu Sariyem/)
  await rina.download('Cetak 1 surat')
  await rina.send()
})

test('Bu Sariyem reads the reason and until when she may answer, and answers', async () => {
  const perkara_id = await findCase()
  // the ticket and PIN that are printed on her letter
  const [letter] = await act(regency, 'rina', (a) =>
    handTiket(a, [
      { perkara_id, kiriman_id: uuidFrom(perkara_id, 'subjek'), sebagai: 'subjek', kode_kabkota: '3201' },
    ]),
  )
  const sariyem = await Typist.sitDown(browser, siteUrl)
  await sariyem.open('/kasus')
  await sariyem.type('Tiket', letter?.tiket ?? '')
  await sariyem.type('PIN', letter?.pin ?? '')
  await sariyem.press('Buka bantuan saya')
  const page = await sariyem.read()
  assert.match(page, /Ada mobil di halaman rumah Anda[\s\S]*Bantuan Anda jalan terus[\s\S]*15 Desember 2026/)
  assert.match(page, /Sembako\s+Menerima\s+Rp200\.000/)
  await sariyem.type('Jawaban Anda', 'Itu mobil tetangga. Ia parkir di halaman saya.')
  await sariyem.press('Kirim jawaban')
  assert.match(await sariyem.read(), /Jawaban Anda sudah kami terima/)
})

test('Hendra, the second officer, can’t take her out yet; he reads her answer, and she stays', async () => {
  const hendra = await at('hendra', `/petugas/kasus/${await findCase()}`)
  assert.match(await hendra.read(), /Itu mobil tetangga/)
  await hendra.page.locator('summary', { hasText: 'Langkah lain' }).click()
  assert.match(await hendra.read(), /Setuju ia keluar[\s\S]*masih punya waktu untuk menjawab/)
  await hendra.mark(/^Masih layak/)
  await hendra.send()
  const { rows } = await testDb.owner.query("select status from perkara where jenis = 'kelayakan'")
  assert.deepEqual(rows, [{ status: 'layak' }])
})

test('Ratna tries another limit and another quota, the minister publishes, and the next month’s list shows who came in', async () => {
  for (let n = 0; n < 25; n += 1) {
    const { individu_id, keluarga_id } = await createCitizen(regency, `Keluarga ${n}`)
    await listCitizen(regency, individu_id, '2026-11')
    await testDb.owner.query(
      `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 5, '3201')`,
      [keluarga_id],
    )
  }
  await testDb.owner.query(
    'update individu set nik_bi = sha256(individu_id::text::bytea) where nik_bi is null',
  )
  const ratna = await at('ratna', '/petugas/program/BPNT/aturan')
  await ratna.press('Coba angka lain')
  await ratna.type(/^Peringkat tertinggi/, '5')
  await ratna.press('Hitung dampaknya')
  assert.match(await ratna.read(), /Kabupaten Bogor\s+30\s+<15/)
  await ratna.press('Usulkan kepada Menteri')
  await ratna.type('Dasar', 'SK 12/2026')
  await ratna.send()
  const menteri = await at('lestari', '/petugas/program')
  await menteri.press('Setujui dan simpan')
  await ratna.open('/petugas/kuota/recordKuota')
  await ratna.type('Program', 'Program Sembako')
  await ratna.type('Kabupaten atau kota', 'Kabupaten Bogor')
  await ratna.type('Bulan', 'Januari 2027')
  await ratna.type('Jumlah', '13')
  await ratna.type('Dasar', 'SK Dirjen 10/2026')
  await ratna.send()
  await runPreview(regency.setara, actor('sistem'), { periode: '2027-01', kode_kabkota: '3201' })
  await ratna.open('/petugas/penetapan')
  assert.match(await ratna.read(), /Program Sembako \(BPNT\)[^\n]*12/)
  await playMonth(regency, { periode: '2027-01', benih: 'jagung muda', dasar: 'SK 1/2027', kuota: null })
  const agus = await at('agus')
  await agus.press('Program')
  await agus.unfold('Lainnya')
  await agus.press('Daftar penerima bantuan')
  await agus.press('Ambil daftar penerima')
  await agus.type('Program', 'Program Sembako')
  await agus.type('Bulan', 'Januari 2027')
  await agus.type('Isi daftar', 'Hanya')
  await agus.type('Bentuk berkas', 'CSV')
  await agus.send()
  const list = (await agus.download(/^Unduh Program Sembako/)).toString('utf8')
  assert.equal(list.match(/"baru"/g)?.length, 12)
})

async function findCase(): Promise<string> {
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    "select perkara_id from perkara where jenis = 'kelayakan'",
  )
  return rows[0]?.perkara_id ?? ''
}

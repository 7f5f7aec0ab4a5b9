import assert from 'node:assert/strict'
import type { AddressInfo } from 'node:net'
import { after, afterEach, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { recordHunian262 } from '../../src/core/penduduk/hunian/record-hunian.ts'
import { openKejadian } from '../../src/intake/kejadian/acts.ts'
import { findPertemuan } from '../../src/intake/usulan/pertemuan/pertemuan-store.ts'
import { assertFit } from '../support/axe.ts'
import { createCase, readCase, step } from '../support/cases.ts'
import { openChromium } from '../support/chromium.ts'
import { createFieldOffice, type Family } from '../support/field/field-office.ts'
import { giveNeeds } from '../support/field/lapangan.ts'
import { mainOf, textOf } from '../support/pages/visitor.ts'
import { act, DESA, type OfficerName } from '../support/regency.ts'
import { playSurvei } from '../support/measures/survei.ts'
import { Phone } from './field-phone.ts'

const MOST_TAPS = 20
const MOST_BYTES = 60_000

const office = await createFieldOffice()
const { regency } = office
await office.app.listen({ port: 0, host: '127.0.0.1' })
const { port } = office.app.server.address() as AddressInfo
const browser = await openChromium()
const phones: Phone[] = []
afterEach(async () => {
  for (const phone of phones.splice(0)) await phone.close()
})
after(async () => {
  await browser.close()
  await office.close()
})

async function createPhone(nama?: OfficerName): Promise<Phone> {
  const phone = await Phone.create(port, browser)
  phones.push(phone)
  if (nama) await phone.install(await office.signIn(nama))
  return phone
}

/** A family whose home was seen a year ago. */
async function createKnownFamily(nama: string, size: number, born: string[] = []): Promise<Family> {
  const family = await office.createFamily(nama, size, born)
  const seen = {
    keluarga_id: family.keluarga_id,
    kode_kabkota: DESA.slice(0, 4),
    sumber: 'petugas',
    tanggal_sumber: '2025-11-10',
    tanpa_tempat_tinggal: false,
    kepala_tidak_bekerja: true,
    khawatir_makan: true,
    pangan_lebih_separuh: true,
    tanpa_belanja_pakaian: false,
    lantai_tanah: true,
    dinding_bambu: true,
    tanpa_jamban: true,
    listrik_450: null,
    lantai: 8,
    dinding: 4,
    aset: ['sepeda'],
  } as const
  await act(regency, 'sistem', (own) => recordHunian262(own, [seen]))
  return family
}

async function finish(phone: Phone): Promise<void> {
  await phone.tap(/^Selesai/)
  await phone.see('Diterima dan dicatat')
  await phone.rest()
}

test('from the home page a field officer reaches an installable app of at most 60 kB, which asks nothing of other hosts', async (t) => {
  const phone = await createPhone()
  const hosts = new Set<string>()
  phone.context.on('request', (request) => hosts.add(new URL(request.url()).origin))
  await phone.signIn(await office.signIn('asep'))
  await phone.page.goto(`${phone.line.base}/petugas`)
  await phone.page.locator('main').getByRole('link', { name: 'Aplikasi lapangan' }).click()
  await phone.enterPin('Simpan PIN')
  await phone.see('Aplikasi siap dibuka tanpa sinyal.')
  const kept = await phone.page.evaluate<string[]>(
    'caches.keys().then(([name]) => caches.open(name)).then((cache) => cache.keys()).then((all) => all.map(({ url }) => url))',
  )
  let bytes = 0
  for (const url of [...kept, `${phone.line.base}/petugas/lapangan/sw.js`])
    bytes += gzipSync((await office.app.inject(new URL(url).pathname)).rawPayload).length
  t.diagnostic(`${bytes} bytes gzipped`)
  assert.ok(bytes > 10_000 && bytes <= MOST_BYTES, `${bytes} bytes`)
  const cdp = await phone.context.newCDPSession(phone.page)
  const { errors, data = '' } = await cdp.send('Page.getAppManifest')
  assert.deepEqual([errors, JSON.parse(data).display, [...hosts]], [[], 'standalone', [phone.line.base]])
})

test('an unchanged family of five takes at most 20 taps, with its place, and all five cases move on', async (t) => {
  const family = await createKnownFamily('Wirawan', 5)
  const phone = await createPhone('asep')
  await phone.context.grantPermissions(['geolocation'])
  await phone.context.setGeolocation({ latitude: -6.4823, longitude: 106.8311, accuracy: 10 })
  phone.taps = 0
  await phone.tap(/Wirawan/)
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.tap('Lanjut')
  for (let n = 0; n < 5; n++, phone.taps++)
    await phone
      .button(/Masih sama$/)
      .nth(n)
      .click()
  await phone.tap('Lanjut', 'Tidak ada satu pun')
  await phone.tap('Masih sama', 'Masih sama', 'Masih sama', 'Lanjut', 'Ambil letak di sini')
  await phone.see('±10 m')
  await phone.tap('Lanjut')
  await phone.choose('rekomendasi', 'Layak')
  await phone.tap('Lanjut')
  await finish(phone)
  t.diagnostic(`${phone.taps} taps`)
  assert.ok(phone.taps <= MOST_TAPS, `${phone.taps} taps`)
  assert.deepEqual(await office.countSteps(family), [1, 1, 1, 1, 1])
  const current =
    'select lantai, aset, lantai_tanah, listrik_450 from hunian where keluarga_id = $1 order by versi desc limit 1'
  const { rows } = await office.testDb.owner.query(current, [family.keluarga_id])
  assert.deepEqual(rows, [{ lantai: 8, aset: ['sepeda'], lantai_tanah: true, listrik_450: null }])
})

test('a family of five is interviewed for DTSEN without a signal, and its sheet lacks none of those answers', async (t) => {
  const born = ['1980-01-01', '1984-01-01', '2010-01-01', '2016-01-01', '2025-01-01']
  const { keluarga_id } = await createKnownFamily('Darmaji', 5, born)
  await office.askDtsen('ya')
  t.after(() => office.askDtsen('tidak'))
  const phone = await createPhone('asep')
  phone.setSignal(false)
  phone.taps = 0
  await phone.tap(/Darmaji/)
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.tap('Lanjut')
  for (let n = 0; n < 5; n++, phone.taps++)
    await phone
      .button(/Masih sama$/)
      .nth(n)
      .click()
  await phone.tap('Lanjut', 'Tidak ada satu pun', 'Masih sama', 'Masih sama', 'Masih sama')
  const pick = async (place: string, label: string) => {
    await phone.page.selectOption(`[id="${place}"]`, { label })
    phone.taps += 2
  }
  for (const [n, status] of ['Kawin', 'Kawin', 'Belum kawin', 'Belum kawin'].entries()) {
    await pick(`anggota.${n}.status_kawin`, status)
    await phone.choose(`anggota.${n}.sekolah`, n < 2 ? 'Tidak sekolah lagi' : 'Masih sekolah')
  }
  await pick('anggota.0.kedudukan', 'Pekerja bebas pertanian')
  await pick('anggota.0.bidang_kerja', 'Padi dan palawija')
  await pick('anggota.0.jumlah_usaha', 'Tidak punya')
  assert.doesNotMatch(await phone.read(), /Anak E/)
  phone.setSignal(true)
  await assertFit(phone.page, 'DTSEN, anggota')
  await phone.tap('Lanjut', 'Tidak tahu: Nomor pelanggan atau meteran PLN')
  await assertFit(phone.page, 'DTSEN, barang')
  phone.setSignal(false)
  for (const [id, value] of Object.entries({ unit_sepeda: '2', gram_emas: '0' }))
    await phone.page.fill(`#${id}`, value)
  phone.taps += 4
  await phone.tap('Lanjut', 'Lanjut', 'Lanjut')
  await phone.choose('rekomendasi', 'Layak')
  await phone.tap('Lanjut', /^Selesai/)
  t.diagnostic(`${phone.taps} taps, without the place`)
  await phone.rest()
  phone.setSignal(true)
  await phone.send()
  await phone.see('Diterima dan dicatat')
  const headers = { cookie: `petugas=${await office.signIn('budi')}` }
  const { body } = await office.app.inject({
    url: `/petugas/keluarga/${keluarga_id}/dtsen?keperluan=dilayani`,
    headers,
  })
  const sheet = textOf(mainOf(body), ' ')
  assert.match(
    sheet,
    /meteran PLN Tidak tahu .* Kedudukan dalam pekerjaan 6\. Pekerja bebas pertanian .* Sepeda 2 /,
  )
  assert.doesNotMatch(
    sheet,
    /(kawin|Sekolah|Bekerja|pekerjaan|usaha|utama|Disabilitas|menahun|gram\)) Belum diketahui/,
  )
})

test('a visitor reads the instruction first, and says without a signal which need was met', async () => {
  const family = await office.createFamily('Tuli', 2)
  const individu_id = uuidFrom('individu', 'Tuli', '0')
  await giveNeeds(regency, { individu_id, needs: ['isyarat', 'mudah'] })
  const phone = await createPhone('asep')
  phone.setSignal(false)
  await phone.tap(/^Tuli.*Pakai juru bahasa isyarat/)
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.tap('Lanjut')
  for (const n of [0, 1])
    await phone
      .button(/Masih sama$/)
      .nth(n)
      .click()
  await phone.tap('Lanjut')
  await phone.choose('anggota.0.terpenuhi', 'Bahasa isyarat')
  await phone.choose('anggota.0.dijawab_sendiri', 'Ya')
  phone.setSignal(true)
  await assertFit(phone.page, 'Cara menemui')
  await phone.tap('Lanjut', 'Tidak ada satu pun')
  await phone.choose('tanpa_tempat_tinggal', 'Tidak punya')
  await phone.tap('Lanjut', 'Lanjut', 'Lanjut', 'Lanjut')
  await phone.choose('rekomendasi', 'Layak')
  await phone.tap('Lanjut')
  await finish(phone)
  const meetings = await act(regency, 'budi', (own) => findPertemuan(own, 'hasil', family.cases))
  assert.deepEqual(
    [...meetings.values()].flat().map(({ asked, met }) => [asked, met]),
    [[['isyarat', 'mudah'], ['isyarat']]],
  )
})

test('axe finds nothing on any screen at 320 px, and a wrong answer is named where it stands', async () => {
  await createKnownFamily('Sariyem', 2)
  const phone = await createPhone()
  const look = async (text: string) => {
    await phone.see(text)
    await assertFit(phone.page, text)
  }
  await phone.open()
  await look('Masuk dahulu')
  await phone.signIn(await office.signIn('asep'))
  await phone.tap('Coba lagi')
  await look('PIN baru')
  await phone.enterPin('Simpan PIN')
  await look('Daftar berlaku sampai')
  phone.setSignal(false)
  await phone.tap(/Sariyem/, 'Lanjut')
  await look('Belum dijawab.')
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.tap('Lanjut', 'Ubah', 'Masih sama', 'Tambah orang')
  await phone.page.fill('[id="anggota.2.nama_lengkap"]', 'Bayi <b>Sariyem</b>')
  await phone.page.fill('[id="anggota.2.umur"]', '1,5')
  await phone.choose('anggota.2.jenis_kelamin', 'Perempuan')
  await phone.page.selectOption('[id="anggota.2.hubungan_keluarga"]', 'Cucu')
  await phone.tap('Lanjut')
  await look('Isi bilangan 0 sampai 110.')
  await phone.page.fill('[id="anggota.2.umur"]', '1')
  await phone.tap('Lanjut')
  await look('Adakah anggota keluarga')
  await phone.choose('kesehatan', 'Sulit berjalan atau naik tangga')
  await phone.tap('Lanjut', 'Lanjut')
  await look('Isi pada orangnya.')
  await phone.choose('anggota.0.sulit_berjalan', 'Sangat sulit')
  await phone.tap('Lanjut')
  await look('Catatan terakhir')
  await phone.tap('Ada yang berubah')
  await look('Pernah khawatir')
  await phone.tap('Lanjut', 'Ada yang berubah')
  await phone.page.selectOption('#lantai', 'Marmer/granit')
  await phone.tap('Lanjut')
  await look('Tidak cocok dengan “Lantai tanah atau plesteran: Ya”')
  await phone.choose('lantai_tanah', 'Tidak')
  await phone.tap('Lanjut', 'Ada yang berubah')
  await look('Tidak ada satu pun')
  await phone.tap('Lanjut')
  await phone.page.setInputFiles('#foto_depan', {
    name: 'a.jpg',
    mimeType: 'image/jpeg',
    buffer: Buffer.from('no picture'),
  })
  await look('tidak terbaca sebagai foto')
  await phone.tap('Lanjut')
  await look('Ambil letak di sini')
  await phone.tap('Lanjut')
  await phone.choose('rekomendasi', 'Layak')
  await look('Rekomendasi Anda')
  await phone.tap('Lanjut')
  await look('Tanggal kunjungan')
  await phone.tap(/^Selesai/)
  await look('Tidak ada sambungan')
  await phone.tap('Kiriman')
  await look('Betulkan')
  await phone.page.goBack()
  await phone.tap('Kunci')
  await look('Terkunci')
})

test('a second interview shows no earlier answer, and a listing takes one dwelling after another', async () => {
  const { perkara_id } = await createCase(regency, 'Halimah', 'layak')
  const way = [
    ['hendra', 'freezeBatch', 'menunggu_pengesahan'],
    ['hendra', 'recordPengesahan', 'disahkan'],
    ['sistem', 'sendBatch', 'dikirim'],
    ['sistem', 'recordPemadanan', 'padan'],
    ['sistem', 'drawSample', 'qa'],
  ] as const
  for (const [who, tindakan, ke] of way) await step(regency, perkara_id, who, tindakan, ke)
  const university = await createPhone('wayan')
  await university.tap(/Halimah/)
  await university.choose('setuju', 'Ya')
  await university.tap('Lanjut')
  assert.equal(await university.page.locator('input:checked').count(), 0)
  await university.choose('tanpa_tempat_tinggal', 'Punya')
  await university.tap('Lanjut', 'Lanjut')
  await university.choose('kesimpulan', 'Usulan diteruskan')
  await university.tap('Lanjut')
  await finish(university)
  assert.equal((await readCase(regency, perkara_id)).status, 'lolos')

  await playSurvei({ regency, periode: '2026-10' }, 2)
  const phone = await createPhone('ayu')
  for (const [nomor, penghuni] of [
    ['1', 'Dihuni'],
    ['2', 'Kosong'],
  ] as const) {
    await phone.tap(/RT 1/)
    await phone.page.fill('#nomor', nomor)
    await phone.choose('penghuni', penghuni)
    if (penghuni === 'Dihuni') await phone.page.fill('#nama_kepala', 'Mbah Karto')
    await phone.page.fill('#alamat', 'Dekat sumur')
    await phone.tap('Lanjut')
    await finish(phone)
  }
  await phone.see('Terakhir: 2. Dekat sumur')
  assert.deepEqual(await phone.counts(), [0, 0, 2])
})

test('a disaster list needs only names, gives a code for the paper slip at once, and the tickets later', async () => {
  const perkara_id = uuidFrom('kejadian')
  const event = {
    perkara_id,
    peristiwa_id: perkara_id,
    ke: 'pendataan',
    jenis_kejadian: 'bencana',
    nama: 'Banjir Cibinong',
    nomor_kejadian: '12',
    dasar: 'SK 12/2026',
    kode_kabkota: DESA.slice(0, 4),
    berlaku_sampai: '2099-01-01',
  } as const
  await act(regency, 'ratna', (own) => openKejadian.take(own, [event]))
  const phone = await createPhone('asep')
  await phone.tap(/Banjir Cibinong/)
  const village = await phone.page.locator('#kode_desa option', { hasText: 'Pondok Rajeg' }).innerText()
  await phone.page.selectOption('#kode_desa', { label: village })
  await phone.tap('Lanjut', 'Tambah orang')
  await phone.page.fill('[id="anggota.0.nama_lengkap"]', 'Euis')
  await phone.page.fill('[id="anggota.1.nama_lengkap"]', 'Dadang')
  await phone.tap('Lanjut')
  const [, kode] = /Tulis kode (\w{6})/.exec(await phone.read()) ?? []
  await finish(phone)
  assert.match(await phone.read(), new RegExp(`Kode ${kode}[^]*Euis: tiket \\S+[^]*Dadang: tiket \\S+`))
})

test('a form that is corrected before it is sent keeps its answers, and only the correction counts', async () => {
  const family = await createKnownFamily('Tukiman', 1)
  const phone = await createPhone('asep')
  phone.setSignal(false)
  await phone.tap(/Tukiman/)
  await phone.choose('hasil', 'Ditemui')
  await phone.choose('setuju', 'Ya')
  await phone.tap(
    'Lanjut',
    'Masih sama',
    'Lanjut',
    'Tidak ada satu pun',
    'Masih sama',
    'Masih sama',
    'Masih sama',
    'Lanjut',
    'Lanjut',
  )
  await phone.choose('rekomendasi', 'Layak')
  await phone.tap('Lanjut', /^Selesai/, 'Kiriman', 'Betulkan', 'Lanjut', 'Lanjut', 'Lanjut', 'Lanjut')
  await phone.page.fill('#luas_lantai', '24')
  await phone.tap('Lanjut', 'Lanjut', 'Lanjut', 'Lanjut', 'Lanjut', /^Selesai/)
  await phone.rest()
  phone.setSignal(true)
  await phone.send()
  await phone.tap('Kiriman')
  assert.match(await phone.read(), /pembetulan[^]*Diterima dan dicatat[^]*Diganti dengan pembetulan/)
  assert.deepEqual(await office.countSteps(family), [1])
  assert.ok(
    await office.count(
      'hunian where keluarga_id = $1 and luas_lantai = 24 and lantai = 8',
      family.keluarga_id,
    ),
  )
})

test('a second window takes over, so that two never write the same draft', async () => {
  const phone = await createPhone('asep')
  const second = await phone.context.newPage()
  await second.goto(phone.page.url())
  await phone.see('terbuka di jendela lain')
})

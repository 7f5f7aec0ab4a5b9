import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Page } from 'playwright-core'
import { appendSignature } from '../../src/demo/simulasi/append-signature.ts'
import { certificateOf, EXAMPLE_ROOT, type Party, signBytes } from '../../src/demo/simulasi/example-signer.ts'
import { MONTH, openOffice } from './month-office.ts'

// One month of Kabupaten Bogor on an empty register. Everybody works in the browser, the officers with the keyboard
// alone.
/** The regent, with a certificate from the tests' own certificate authority. */
const REGENT: Party = { nama: 'RAHMAT HIDAYAT', oleh: EXAMPLE_ROOT }

// The village writes what people say. In the civil registry, Maryam has another name, and Yohana does not exist.
const HEAD =
  'nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,alamat,rt,rw,kode_desa,sumber_usulan'
const VILLAGE_FILE = [
  HEAD,
  '3201015708610001,Sariyem,1961-08-17,P,Tukinem,kepala keluarga,Jl. Melati 4,001,002,3201011001,musdes',
  '3201014305700002,Maryam,1970-05-03,P,Aminah,kepala keluarga,Jl. Melati 9,001,002,3201011001,musdes',
  ',Yohana Kogoya,1984-02-11,P,Maria Kogoya,kepala keluarga,belakang pasar,003,002,3201011001,musdes',
].join('\n')
const GROUPS = [
  ['Perempuan', 'kader posyandu'],
  ['Penyandang disabilitas', 'dua warga dan pendampingnya'],
  ['Lanjut usia', 'karang werda'],
  ['Organisasi masyarakat', 'karang taruna'],
] as const
const ANSWERS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  untuk: { untuk: 'diri' },
  minta: { minta: 'masuk_dtks' },
  tempat: { cari: 'Pondok Rajeg', alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
  nama: { nama_lengkap: 'Slamet' },
  lahir: { hari: '12', bulan: '3', tahun: '1955' },
  kelamin: { kelamin: 'L' },
  punya_nik: { punya_nik: 'ada' },
  nik: { nik: '3201011203550003' },
  keadaan: { keadaan: 'lantai_tanah' },
}

const office = await openOffice()
after(() => office.close())

test('Lilis, admin of the regency, appoints its officers', async () => {
  await office.appoint('Lilis', 'Siti Aminah', 'operator desa', 'Pondok Rajeg')
  await office.appoint('Lilis', 'Dedi Kurniawan', 'petugas lapangan', 'Kabupaten Bogor')
  await office.appoint('Lilis', 'Yusuf Hidayat', 'verifikator', 'Kabupaten Bogor')
  await office.appoint('Lilis', 'Maria Goreti', 'verifikator', 'Kabupaten Bogor')
  await office.appoint('Lilis', 'Asep Suherman', 'kepala dinas sosial', 'Kabupaten Bogor')
  await office.appoint('Lilis', 'Nining Kartini', 'kepala dinas sosial', 'Kabupaten Bogor')
})

test('Ratna of the ministry appoints the national officers', async () => {
  await office.appoint('Ratna', 'Wahyu Nugroho', 'perguruan tinggi', 'Kabupaten Bogor')
  await office.appoint('Ratna', 'Menteri Sosial', 'Menteri Sosial', '')
})

test('The command line confirms the head and the minister, and the head confirms the others', async () => {
  assert.match(await (await office.at('Siti')).read(), /Akun Anda belum diakui/)
  for (const nama of ['Asep Suherman', 'Menteri Sosial']) assert.ok(await office.confirm(nama))
  const asep = await office.at('Asep')
  await asep.press('Akui akun baru')
  await asep.press('Akui akun')
  for (const nama of [/^Dedi/, /^Maria/, /^Nining/, /^Siti/, /^Wahyu/, /^Yusuf/]) await asep.mark(nama)
  await asep.send()
  assert.doesNotMatch(await (await office.at('Siti')).read(), /belum diakui/)
})

test('Ratna records the quota and commits the seed', async () => {
  const ratna = await office.at('Ratna')
  await ratna.press('Program')
  await ratna.unfold('Lainnya')
  await ratna.press('Kuota program')
  await ratna.press('Catat kuota')
  await ratna.type('Program', 'Program Sembako')
  await ratna.type('Kabupaten atau kota', 'Kabupaten Bogor')
  await ratna.type('Jumlah', '3')
  await ratna.type('Dasar', 'SK Dirjen 9/2026')
  await ratna.send()
  await ratna.press('Bulan ini')
  await ratna.press('Janjikan benih')
  await ratna.type('Benih', 'padi menguning di sawah')
  await ratna.send()
})

test('Lilis records the regency’s signatory', async () => {
  const lilis = await office.at('Lilis')
  await lilis.press('Kantor')
  await lilis.press('Catat penandatangan')
  await lilis.type('Nama', 'Rahmat Hidayat')
  await lilis.type('Jabatan', 'Kepala daerah')
  await lilis.type('Dasar', 'Kepmendagri 131/2025')
  await lilis.attach(/^Sertifikat/, 'bupati.cer', certificateOf(REGENT).raw)
  await lilis.send()
})

test('Siti uploads the file of her village', async () => {
  const siti = await office.at('Siti')
  await siti.press('Impor daftar')
  await siti.page.getByLabel('Usulan bantuan').check()
  await siti.attach(/^\s*Berkas\s*$/, 'pondok-rajeg.csv', Buffer.from(VILLAGE_FILE))
  await siti.press('Kirim berkas')
  await siti.press('Periksa dan simpan')
  await office.work()
  // while the file is stored, the page counts none
  await siti.page.locator('main', { hasText: /Usulan baru\s*[1-9]/ }).waitFor()
  assert.match(await siti.read(), /Usulan baru\s+3/, 'the page follows by itself')
})

let slamet = { tiket: '', pin: '' }
test('Pak Slamet proposes himself on the public site', async () => {
  const { page } = await office.sitDown()
  const send = (form = 'main form') =>
    Promise.all([page.waitForEvent('domcontentloaded'), page.locator(`${form} button`).first().click()])
  await page.goto(`${office.address}/usul`)
  while (!page.url().endsWith('/periksa')) {
    for (const [name, value] of Object.values(ANSWERS).flatMap((one) => Object.entries(one))) {
      const choice = page.locator(`main :is([type=radio], [type=checkbox])[name="${name}"][value="${value}"]`)
      const field = page.locator(`main [name="${name}"]`)
      if ((await choice.count()) > 0) await choice.check()
      else if ((await field.count()) > 0) await field.fill(value)
    }
    // the village is looked for first, then chosen among those that were found
    const village = page.locator('main [type=radio][name="wilayah"]')
    if ((await village.count()) > 0) await village.first().check()
    const isSearch = (await village.count()) === 0 && (await page.locator('main [name="cari"]').count()) > 0
    await send(isSearch ? 'form:has([name="cari"])' : undefined)
  }
  await send('form[action="/usul/kirim"]')
  const [tiket = '', pin = ''] = await page.locator('strong.kode').allInnerTexts()
  slamet = { tiket, pin }
  assert.match(tiket, /^3201-/)
})

test('Siti puts the villagers on the first list, and records the decisions of the meeting', async () => {
  await office.turnTo('03')
  const siti = await office.at('Siti')
  await siti.press('Susun daftar awal desa')
  await siti.press('Tandai semua')
  await siti.send()
  await office.turnTo('05')
  await office.at('Siti')
  await siti.press('Bulan ini')
  await siti.press('Musyawarah desa')
  await siti.press('Catat siapa yang hadir')
  await siti.type('Dasar', 'Berita acara')
  await siti.type('Nomor', '140/1/2026')
  await siti.type('Tanggal', `${MONTH}-05`)
  await siti.type('Perempuan yang hadir', '11')
  await siti.type('Laki-laki yang hadir', '19')
  for (const [n, [kelompok, who]] of GROUPS.entries()) {
    const row = `Kelompok yang diundang ${n + 1}`
    await siti.type('Kelompok', kelompok, row)
    await siti.type('Hadir', 'Ya', row)
    await siti.type('Keterangan', who, row)
  }
  await siti.send()
  await office.at('Siti')
  await siti.press('Catat hasil musyawarah')
  await siti.press('Tandai semua')
  await siti.send()
  assert.match(await siti.read(), /Tidak ada yang menunggu/)
})

test('Dedi visits the four of them', async () => {
  await office.turnTo('07')
  const dedi = await office.at('Dedi')
  await dedi.press('Kunjungan hari ini')
  await dedi.press('Catat hasil')
  for (const _ of ['Sariyem', 'Maryam', 'Yohana', 'Slamet']) {
    await dedi.type('Tanggal', `${MONTH}-07`)
    await dedi.type(/^Apakah keluarganya ditemui/, 'Ditemui')
    await dedi.type(/^Keluarga bersedia ditanya/, 'Ya')
    await dedi.type(/^Tempat tinggal/, 'Punya')
    await dedi.type(/^Lantai tanah atau plesteran/, 'Ya')
    await dedi.type(/^Rekomendasi Anda/, 'Layak')
    await dedi.send()
  }
  await office.at('Dedi')
  assert.match(await dedi.read(), /Tidak ada yang menunggu/)
})

test('Yusuf finds three of them eligible, and proposes to refuse Pak Slamet', async () => {
  await office.turnTo('09')
  const yusuf = await office.at('Yusuf')
  await yusuf.press('Mulai dari yang paling mendesak')
  for (let n = 0; n < 4; n++) {
    const isSlamet = (await yusuf.read()).includes('Slamet')
    await yusuf.mark(isSlamet ? /^Tidak layak/ : /^Layak/)
    if (isSlamet) {
      await yusuf.type('Alasan', 'Belum memenuhi')
      await yusuf.type(/^Bukti/, 'Rumah tembok dengan lantai keramik.')
      await yusuf.type(/^Kata untuk orangnya/, 'Rumah Anda dinilai layak huni.')
    }
    await yusuf.send()
  }
  await office.at('Yusuf')
  assert.match(await yusuf.read(), /Tidak ada yang menunggu/)
})

test('Asep, head of the office, confirms the refusal as the second officer', async () => {
  const asep = await office.at('Asep')
  await asep.press('Mulai dari yang paling mendesak')
  await asep.mark(/^Tegaskan tidak layak/)
  await asep.type(/^Bukti/, 'Catatan kunjungan 7 November.')
  await asep.send()
  await office.at('Asep')
  assert.match(await asep.read(), /Kunci daftar/, 'his next task is the letter')
})

test('Pak Slamet reads the reason, and appeals', async () => {
  const page = await openCase(slamet)
  assert.match(await page.locator('main').innerText(), /Rumah Anda dinilai layak huni/)
  const form = page.locator('details', { has: page.locator('summary', { hasText: 'Ajukan keberatan' }) })
  await form.locator('summary').click()
  await form.locator('textarea').fill('Lantai rumah saya tanah. Petugas melihat rumah sebelah.')
  await Promise.all([page.waitForEvent('domcontentloaded'), form.locator('button').click()])
  assert.match(await page.locator('main').innerText(), /Keberatan Anda sudah kami terima/)
})

test('Maria and Nining, who had no part in the refusal, review the appeal and grant it', async () => {
  await office.turnTo('10')
  const maria = await office.at('Maria')
  await maria.press('Mulai dari yang paling mendesak')
  await maria.mark(/^Telaah/)
  await maria.type('Alasan', 'Sarankan dikabulkan')
  await maria.send()
  const nining = await office.at('Nining')
  await nining.press('Mulai dari yang paling mendesak')
  await nining.mark(/^Kabulkan/)
  await nining.type(/^Kata untuk orangnya/, 'Anda benar. Usulan Anda berjalan lagi.')
  await nining.send()
})

let letter: Buffer
test('Asep freezes the list, which now includes Slamet again, and prints the letter', async () => {
  await office.turnTo('13')
  const asep = await office.at('Asep')
  await asep.press('Kunci daftar')
  await asep.send()
  assert.match(await asep.read(), /Isi daftar\s+4 keluarga/)
  await asep.press('Cetak surat')
  await asep.type('Nomor surat', '460/12/Dinsos/2026')
  await asep.type('Tanggal surat', `${MONTH}-13`)
  await asep.send()
  letter = await asep.download(/^460\/12/)
})

test('The regent signs it; Maria uploads it, and Asep endorses it after the program has verified the signature', async () => {
  await office.turnTo('14')
  const signed = appendSignature(letter, (bytes) => signBytes(REGENT, bytes))
  const maria = await office.at('Maria')
  await maria.press('Bulan ini')
  await maria.press('Surat pengesahan')
  const [kode = ''] = /\S{9}(?=\s+460)/.exec(await maria.read()) ?? []
  await office.at('Maria')
  await maria.press('Unggah surat bertanda tangan')
  await maria.type('Tanda tangan', 'Elektronik')
  await maria.attach('Berkas', 'surat.pdf', signed)
  await maria.type('Kode cek pada surat', kode)
  await maria.send()
  const asep = await office.at('Asep')
  await asep.press('Bulan ini')
  await asep.press('Periksa surat dan sahkan')
  assert.match(await asep.read(), /Sah menurut dua program pemeriksa/)
  await asep.press('Sahkan daftar ini')
  assert.match(await asep.read(), /4/)
})

test('Siti corrects a name that differs from the civil registry', async () => {
  await office.turnTo('18')
  const siti = await office.at('Siti')
  await siti.press('Perbaiki data usulan')
  await siti.press('Mulai dari yang paling mendesak')
  assert.match(await siti.read(), /Maryam/)
  await siti.mark(/^Perbaiki data/)
  await siti.type(/^Nama lengkap/, 'Siti Maryamah')
  await siti.send()
})

test('Yusuf and Asep let Yohana go on without a NIK', async () => {
  const yusuf = await office.at('Yusuf')
  await yusuf.press('Urus usulan yang menunggu NIK')
  await yusuf.press('Mulai dari yang paling mendesak')
  assert.match(await yusuf.read(), /Yohana/)
  await yusuf.mark(/^Lanjutkan tanpa NIK/)
  await yusuf.send()
  const asep = await office.at('Asep')
  await asep.press('Urus usulan yang menunggu NIK')
  await asep.press('Mulai dari yang paling mendesak')
  await asep.mark(/^Lanjutkan tanpa NIK/)
  await asep.type('Tingkat bukti', 'Surat lembaga')
  await asep.type(/^Bukti/, 'Surat ketua RT dan dua saksi tetangga.')
  await asep.send()
})

test('Wahyu of the university asks the other three again', async () => {
  await office.work()
  const wahyu = await office.at('Wahyu')
  await wahyu.press('Kunjungan hari ini')
  for (let n = 0; n < 3; n++) {
    await wahyu.press('Catat hasil')
    await wahyu.type(/^Keluarga bersedia ditanya/, 'Ya')
    await wahyu.type(/^Tempat tinggal/, 'Punya')
    await wahyu.type(/^Kesimpulan wawancara/, 'Usulan diteruskan')
    await wahyu.send()
    await wahyu.open('/petugas/rute')
  }
})

test('Ratna opens the seed and proposes the month; the minister decides it', async () => {
  await office.turnTo('20')
  const ratna = await office.at('Ratna')
  await ratna.press('Bulan ini')
  await ratna.press('Buka benih')
  await ratna.type('Benih', 'padi menguning di sawah')
  await ratna.send()
  await ratna.press('Usulkan penetapan kepada Menteri')
  await ratna.type('Dasar', 'Kepmensos 200/HUK/2026')
  await ratna.send()
  await office.work()
  const menteri = await office.at('Menteri')
  await menteri.press('Bulan ini')
  await menteri.press('Penetapan bulanan')
  assert.match(
    await menteri.read(),
    /Bila [^\n]+ ditetapkan sekarang/,
    'what it would do was counted by itself',
  )
  await menteri.press('Setujui dan simpan')
  await office.work()
  await office.at('Menteri')
  await menteri.press('Bulan ini')
  await menteri.press('Penetapan bulanan')
  assert.match(await menteri.read(), /1 dari 1/)
})

test('Ratna and the minister publish the list, and Pak Slamet reads that he is on it', async () => {
  const ratna = await office.at('Ratna')
  await ratna.press('Program')
  await ratna.press('Daftar untuk umum')
  await ratna.press('Buka atau tutup untuk umum')
  await ratna.type('Kabupaten atau kota', 'Kabupaten Bogor')
  await ratna.type(/^Nama penerima/, 'Bisa dibaca siapa pun')
  await ratna.type('Dasar', 'Perda 4/2026')
  await ratna.send()
  const menteri = await office.at('Menteri')
  await menteri.press(/^Setujui yang diajukan/)
  await menteri.press('Setujui dan simpan')
  const page = await openCase(slamet)
  assert.match(await page.locator('main').innerText(), /Disetujui Kementerian Sosial/)
  await page.goto(`${office.address}/daftar?wilayah=3201011001`)
  // fewer than ten names are shown to nobody
  assert.match(await page.locator('main').innerText(), /Dibuka berdasarkan/)
})

/** The page of a case, as ticket and PIN open it. */
async function openCase({ tiket, pin }: typeof slamet): Promise<Page> {
  const { page } = await office.sitDown()
  await page.goto(`${office.address}/kasus`)
  await page.fill('[name="tiket"]', tiket)
  await page.fill('[name="pin"]', pin)
  await Promise.all([page.waitForEvent('domcontentloaded'), page.click('main form button')])
  return page
}

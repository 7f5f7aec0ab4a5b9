import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import {
  agree,
  at,
  check,
  compareAnswer,
  confirmImport,
  confirmOffice,
  copyReceipt,
  DASAR,
  DESA,
  endorse,
  findTicket,
  handLetters,
  printDecisions,
  importRegister,
  invite,
  openPerson,
  openStep,
  takeTurn,
  propose,
  reads,
  readTicket,
  recordAnswer,
  recordOnCase,
  takeHandOver,
  type Ticket,
  typeAnswer,
  useLink,
} from './alone-office.ts'
import { openSite } from './alone-site.ts'

// November and December of a social office that has nobody else on its installation: no ministry, no civil registry, no
// SMS. Hendra is the head and Nining his deputy; Budi, Sri and Lilis visit and verify, and Lilis is the administrator too;
// Rina is the operator of a village. The tests follow each other as their days do.
const site = await openSite('2026-11-02', readFileSync('test/support/program/beras.yaml', 'utf8'))
after(() => site.close())

const NIK = {
  sariyem: '3201015708610001',
  darsih: '3201014403720002',
  karto: '3201010203650003',
  ujang: '3201011506900004',
  maryam: '3201014305700005',
  slamet: '3201011203750006',
  inah: '3201014101500007',
  yohana: '3201015102840008',
}
const REGISTER = `no_kk,nik,nama_lengkap,tanggal_lahir,jenis_kelamin,hubungan_keluarga,kode_desa,pkh,bpnt
3201010101100001,${NIK.sariyem},Sariyem,1961-08-17,P,kepala keluarga,${DESA},YA,
3201010101100002,${NIK.darsih},Darsih,1972-03-04,P,kepala keluarga,${DESA},YA,
3201010101100003,${NIK.karto},Karto,1965-03-02,L,kepala keluarga,${DESA},,YA
3201010101100004,${NIK.ujang},Ujang,1990-06-15,L,kepala keluarga,${DESA},,YA
`
const VILLAGE_FILE = `nik,nama_lengkap,tanggal_lahir,jenis_kelamin,nama_ibu_kandung,hubungan_keluarga,alamat,rt,rw,kode_desa,sumber_usulan,program_usulan
${NIK.maryam},Maryam,1970-05-03,P,Aminah,kepala keluarga,Jl. Melati 9,001,002,${DESA},musdes,PKH
`
const SELF = {
  untuk: 'diri',
  minta: 'masuk_dtks',
  cari: 'Pondok Rajeg',
  alamat_jenis: 'tetap',
  alamat: 'RT 02 RW 05',
  punya_nik: 'ada',
  keadaan: 'lantai_tanah',
}
const PEOPLE = {
  sariyem: { nama_lengkap: 'Sariyem', hari: '17', bulan: '8', tahun: '1961' },
  maryam: { nama_lengkap: 'Maryam', hari: '3', bulan: '5', tahun: '1970' },
  slamet: { nama_lengkap: 'Slamet', hari: '12', bulan: '3', tahun: '1975', kelamin: 'L', nik: NIK.slamet },
  yohana: { nama_lengkap: 'Yohana Kogoya', hari: '11', bulan: '2', tahun: '1984', kelamin: 'P' },
  inah: { nama_lengkap: 'Inah', hari: '1', bulan: '1', tahun: '1950', kelamin: 'P', nik: NIK.inah },
}
const SHOPS = { alasan: 'mampu', bukti: 'Dua toko atas namanya.', kata: 'Anda tercatat punya dua toko.' }
const december = (nomor_dokumen: string) => ({ nomor_dokumen, tanggal_dokumen: '2026-12-02' })
const NOT_SENT = 'Daftar belum dikirim. Dinas Sosial akan menyerahkannya ke Kementerian Sosial.'
const SENT = 'Status sekarang Dikirim ke Kementerian Sosial'
const APPROVED = 'Status sekarang Disetujui Kementerian Sosial'
let maryam: Ticket
let slamet: Ticket
let yohana: Ticket
let inah: Ticket
let ujang: Ticket
let karto: Ticket

test('the administrator comes in by the link of `pasang`, and invites the office', async () => {
  await useLink(site, 'Lilis', site.screen)
  await invite(site, [
    ['Hendra', 'kepala_opd', '3201'],
    ['Nining', 'kepala_opd', '3201'],
    ['Budi', 'verifikator+petugas_lapangan', '3201'],
    ['Sri', 'verifikator+petugas_lapangan', '3201'],
    ['Rina', 'operator_desa', DESA],
  ])
  for (const peran of ['verifikator', 'petugas_lapangan'])
    await site.command(
      'petugas',
      'tambah',
      'Lilis Suryani',
      '--peran',
      peran,
      '--wilayah',
      '3201',
      '--dasar',
      DASAR,
    )
})

test('the command line confirms the head, the head everybody else, and the signatory is recorded', async () => {
  await confirmOffice(site, ['Nining', 'Budi', 'Sri', 'Rina'])
})

test('the existing register comes in, the head confirms it, and who receives aid by it is found', async () => {
  await importRegister(site, 'siks.csv', REGISTER)
  await confirmImport(site)
  await (await check(site, PEOPLE.sariyem)).sees('Nama, desa, dan tanggal lahir ini ada di daftar.')
})

test('the village sends its file and holds its meeting, and Maryam gets her ticket there', async () => {
  const rina = await at(site, 'Rina')
  await rina.go('Warga', 'Impor daftar')
  await rina.enter({ isi: 'usulan' })
  await rina.attach('berkas', 'desa.csv', VILLAGE_FILE)
  await rina.go('Kirim berkas', 'Periksa dan simpan')
  await site.work()
  await rina.page.reload()
  const [, tiket = ''] = /"(3201\w{8})"/.exec(String(await rina.download('unduh CSV'))) ?? []
  await at(site, 'Rina')
  await rina.go('Beranda', 'Buat PIN baru')
  await rina.send({ tiket })
  maryam = await readTicket(rina)
  await rina.go('Tugas', 'Usulan', 'Masukkan daftar awal desa')
  await rina.page.getByText('Tandai semua').click()
  await rina.send()
  await rina.go('Bulan ini', 'Musyawarah desa', 'Catat siapa yang hadir')
  for (const n of [0, 1, 2, 3])
    await rina.enter({ [`kehadiran.${n}.hadir`]: 'Ya', [`kehadiran.${n}.keterangan`]: 'Dua orang hadir.' })
  await rina.send({
    nomor: '140/1/2026',
    tanggal: '2026-11-02',
    hadir_perempuan: '11',
    hadir_laki_laki: '19',
  })
  await rina.go('Warga', 'Usulan desa', 'Maryam')
  await rina.tick('Disepakati')
  await rina.send()
  await reads(site, maryam, 'Status sekarang Menunggu kunjungan', 'Petugas akan datang berkunjung.')
})

test('three people propose themselves: one without a NIK, one for the regency’s own rice', async () => {
  slamet = await propose(site, { ...SELF, ...PEOPLE.slamet })
  yohana = await propose(site, { ...SELF, ...PEOPLE.yohana, punya_nik: 'belum', bukti: 'dua_saksi' })
  inah = await propose(site, { ...SELF, ...PEOPLE.inah, minta: 'daerah', daerah: 'BERAS' })
  await reads(site, yohana, 'Sudah sampai di petugas', 'Jika belum punya, petugas membantu ke Dukcapil.')
})

test('Budi visits all four; Sri finds three eligible, and with Hendra refuses Slamet', async () => {
  const budi = await at(site, 'Budi', 'petugas_lapangan')
  await budi.go('Kunjungan hari ini')
  await budi.go('Catat hasil')
  for (const _ of ['Maryam', 'Slamet', 'Yohana', 'Inah']) {
    const home = { tanpa_tempat_tinggal: 'false', lantai_tanah: 'true' }
    await budi.send({ hasil: 'ditemui', setuju: 'true', ...home, rekomendasi: 'layak' })
  }
  await reads(site, slamet, 'Status sekarang Sudah dikunjungi', 'Dinas Sosial memeriksa hasil kunjungan.')
  const sri = await at(site, 'Sri', 'verifikator')
  for (const nama of ['Maryam', 'Yohana', 'Inah']) {
    await sri.go('Tugas', 'Usulan', nama)
    await sri.send({ langkah: 'verifyUsulan.layak' })
  }
  const refusal = { alasan: 'mampu', bukti: 'Rumah tembok.', kata: 'Rumah Anda dinilai layak huni.' }
  await sri.go('Tugas', 'Usulan', 'Slamet')
  await sri.send({ langkah: 'verifyUsulan.usul_tidak_layak', ...refusal })
  const hendra = await at(site, 'Hendra')
  await hendra.go('Tugas', 'Usulan', 'Slamet')
  await hendra.tick('Tegaskan tidak layak')
  await hendra.send({ bukti: 'Catatan kunjungan.' })
  await site.work()
  await reads(site, inah, 'Menunggu tempat di daftar yang ditetapkan bupati atau wali kota.')
})

test('Slamet reads why and appeals; the two who had no part in the refusal grant it', async () => {
  const warga = await reads(site, slamet, 'Belum memenuhi syarat', 'Rumah Anda dinilai layak huni.')
  await warga.unfold('Ajukan keberatan')
  await warga.enter({ 'isi.isi': 'Lantai rumah saya tanah. Petugas melihat rumah sebelah.' })
  await warga.go('Ajukan keberatan')
  await warga.sees('Keberatan Anda sudah kami terima.')
  const lilis = await at(site, 'Lilis', 'verifikator')
  await lilis.go('Tugas', 'Keberatan', 'Slamet')
  await lilis.tick('Telaah')
  await lilis.send({ alasan: 'Sarankan dikabulkan' })
  const nining = await at(site, 'Nining')
  await nining.go('Tugas', 'Keberatan', 'Slamet')
  await nining.tick(/^\s*Kabulkan/)
  await nining.send({ kata: 'Anda benar.' })
  await reads(site, slamet, 'Status sekarang Memenuhi syarat', 'Dikabulkan', 'usulan Anda dibuka lagi.')
  assert.doesNotMatch(await warga.read(), /Hasil kunjungan diperiksa Disahkan/, 'no verification is to come')
})

test('Ujang is proposed for health insurance; Karto’s aid is examined, and a letter asks him to answer', async () => {
  const sri = await at(site, 'Sri', 'verifikator')
  await openPerson(sri, 'Ujang')
  await sri.go('Usulkan jaminan kesehatan')
  await sri.send({ sumber_pbi: 'phk' })
  ujang = await readTicket(sri)
  await openPerson(sri, 'Karto')
  await sri.go('Periksa kelayakannya')
  await sri.send({ program: 'BPNT', sumber_kelayakan: 'lapangan', bukti: 'Tokonya sudah dua.' })
  const lilis = await at(site, 'Lilis', 'verifikator')
  await lilis.go('Tugas', 'Jaminan kesehatan', 'Ujang')
  await lilis.send({ langkah: 'verifyPbi.diusulkan' })
  await lilis.go('Tugas', 'Kelayakan', 'Karto')
  await lilis.send({ langkah: 'assessKelayakan.diusulkan_tidak_layak', ...SHOPS })
  await reads(site, ujang, 'Status sekarang Menunggu surat bupati atau wali kota')
  await site.turnTo('2026-11-09')
  karto = findTicket(await handLetters(site), 'Karto')
  await reads(site, karto, 'Bantuan Anda jalan terus', 'menjawab sampai 23 November 2026', SHOPS.kata)
})

test('the month’s page leads Hendra to two letters; nobody reads "sent" for a signature', async () => {
  const hendra = await at(site, 'Hendra')
  await hendra.go('Bulan ini')
  await hendra.sees('Daftar siap dikunci', 'PBI-JKN giliran Anda')
  await hendra.go('Kelayakan')
  await hendra.sees('Masih boleh menjawab: 1 keluarga (1 orang)')
  await takeTurn(hendra, 'usulan', 'Kunci daftar')
  await hendra.send()
  await reads(site, maryam, 'Bupati atau wali kota akan menandatangani daftar.')
  await endorse(site, 'usulan', '460/1/2026')
  await endorse(site, 'PBI-JKN', '460/2/2026')
  await site.turnTo('2026-11-10')
  await reads(site, maryam, NOT_SENT)
  await reads(site, ujang, NOT_SENT)
})

test('exactly the endorsed people are handed over, and read "sent" once two officers have recorded it', async () => {
  const namesIn = (table: string) =>
    parse<{ nama_lengkap: string }>(table, { columns: true, bom: true })
      .map((row) => row.nama_lengkap)
      .toSorted()
  assert.deepEqual(namesIn(await takeHandOver(site, 'usulan')), ['Maryam', 'Slamet', 'Yohana Kogoya'])
  assert.deepEqual(namesIn(await takeHandOver(site, 'PBI-JKN')), ['Ujang'])
  await copyReceipt(site, 'usulan', { nomor_dokumen: 'TT/1', tanggal_dokumen: '2026-11-10' })
  await reads(site, yohana, NOT_SENT)
  await agree(site, 'Catat penyerahan')
  await copyReceipt(site, 'PBI-JKN', { nomor_dokumen: 'TT/2', tanggal_dokumen: '2026-11-10' })
  await agree(site, 'Catat penyerahan')
  const history = 'Dikirim ke Kementerian Sosial, dengan dokumen TT/1 tanggal 10 November 2026.'
  await reads(site, yohana, SENT, 'Menunggu keputusan Kementerian Sosial.', history)
  await reads(site, ujang, SENT)
})

test('Karto’s time to answer ends, and Hendra agrees that he leaves; he still receives', async () => {
  await site.turnTo('2026-11-24')
  const hendra = await at(site, 'Hendra')
  await hendra.go('Tugas', 'Kelayakan', 'Karto')
  await hendra.tick('Setuju ia keluar')
  await hendra.send(SHOPS)
  await reads(site, karto, 'Dua petugas setuju. Masih perlu surat bupati atau wali kota.', 'Sembako Menerima')
})

test('the regent decides the rice by a decree, and Inah receives it', async () => {
  const hendra = await openStep(site, 'Program bantuan')
  await hendra.go('Beras untuk lansia', 'Usulkan daftar November 2026')
  await hendra.send()
  await site.work()
  const sri = await at(site, 'Sri', 'verifikator')
  await sri.go('Program', 'Beras untuk lansia', 'Catat SK daftar November 2026')
  await sri.send({ nomor_dokumen: '400/7/2026', tanggal_dokumen: '2026-11-24' })
  await agree(site, 'Catat keputusan bupati')
  await reads(site, inah, 'Status sekarang Disetujui bupati atau wali kota', 'Beras untuk lansia Menerima')
})

test('December: the ministry’s whole list of PKH has Maryam, and no longer Darsih, who gets a letter', async () => {
  await site.turnTo('2026-12-02')
  const list = `NIK,Nama\n${NIK.sariyem},Sariyem\n${NIK.maryam},Maryam\n`
  const about = { cakupan: 'lengkap', program_jawaban: 'PKH', tanggal_jawaban: '2026-11-30' }
  const sri = await compareAnswer(site, list, about)
  await sri.sees(/tidak ada lagi di daftar \(1\)[^(]*Darsih/, /Masuk \(1\)[^(]*Maryam/)
  await reads(site, maryam, SENT)
  await recordAnswer(site, sri, '12/HUK/2026')
  await reads(site, maryam, APPROVED, 'PKH Menerima', 'dokumen 12/HUK/2026 tanggal 30 November 2026')
  await (await check(site, PEOPLE.maryam)).sees('Nama, desa, dan tanggal lahir ini ada di daftar.')
  await reads(site, slamet, SENT)
  await reads(
    site,
    findTicket(await printDecisions(site), 'Darsih'),
    'Status sekarang Dihentikan Kementerian Sosial',
    'alasannya tidak tampil',
    'Anda boleh mengajukan keberatan sampai 19 Januari 2027.',
  )
})

test('Yohana is approved without a NIK, and gets one afterwards', async () => {
  const answer = { program_jawaban: 'DTKS', isi_jawaban: 'menerima', tanggal_jawaban: '2026-12-01' }
  await recordAnswer(site, await typeAnswer(site, 'Yohana', answer), 'SIKS-NG, Cek DTKS')
  await reads(site, yohana, APPROVED, 'Lembar ini untuk Dukcapil.')
  const issued = { langkah: 'finishRujukan.selesai', nik: NIK.yohana }
  await recordOnCase(site, 'Rujukan NIK', 'Yohana', { ...issued, ...december('470/1/2026') })
  await reads(site, yohana, APPROVED, 'NIK Sudah selesai.')
})

test('Ujang’s insurance works only once BPJS has said so', async () => {
  const answer = { program_jawaban: 'PBI', isi_jawaban: 'menerima', tanggal_jawaban: '2026-12-01' }
  await recordAnswer(site, await typeAnswer(site, 'Ujang', answer), 'SIKS-NG, PBI')
  await reads(site, ujang, 'Status sekarang Disetujui, belum disampaikan ke BPJS')
  // the task is the file for BPJS, and not each case in it
  const sri = await at(site, 'Sri', 'verifikator')
  await sri.go('Sampaikan keputusan ke BPJS', 'Catat penyampaiannya')
  await sri.send(december('TT/3'))
  await agree(site, 'Catat penyampaian berkas ke BPJS')
  await reads(site, ujang, 'Status sekarang Menunggu jawaban BPJS')
  await at(site, 'Sri', 'verifikator')
  await sri.go('Tugas', 'Jaminan kesehatan', 'Semua yang berjalan', 'Ujang')
  await sri.send({ langkah: 'recordJawabanBpjs.aktif', ...december('B/9/2026') })
  const nining = await at(site, 'Nining')
  await nining.go('Tugas', 'Jaminan kesehatan', 'Ujang', 'Setujui dan simpan')
  await site.work()
  await reads(site, ujang, 'Jaminan kesehatan Anda bisa dipakai. Negara yang membayar.')
})

test('the third letter takes Karto’s removal to the ministry', async () => {
  const hendra = await at(site, 'Hendra')
  await hendra.go('Kunci daftar')
  await hendra.send()
  await endorse(site, 'kelayakan', '460/3/2026')
  await reads(site, karto, NOT_SENT)
  assert.match(await takeHandOver(site, 'kelayakan'), /"Karto".*"Hentikan","BPNT"/)
  await copyReceipt(site, 'kelayakan', december('TT/4'))
  await agree(site, 'Catat penyerahan')
  await reads(site, karto, SENT, 'Sembako Menerima')
})

test('Maryam reads that her money was paid', async () => {
  await site.turnTo('2026-12-21')
  const hendra = await openStep(site, 'Program bantuan')
  await hendra.go('Program Keluarga Harapan', 'Unggah laporan pembayaran')
  const paid = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${NIK.maryam},PKH,2026-12,dibayar,2026-12-18,600000,pos\n`
  await hendra.attach('berkas_pembayaran', 'pos.csv', paid)
  await hendra.send()
  await hendra.sees('Periksa dulu')
  await hendra.send()
  await site.work()
  const sri = await at(site, 'Sri', 'verifikator')
  await openPerson(sri, 'Maryam')
  await sri.page.locator('main details:has(a[href*="openAkses"]) summary').click()
  await sri.go('Beri tiket')
  await sri.send({ dikenal: 'KTP-nya dilihat.' })
  await reads(
    site,
    await readTicket(sri),
    /Desember 2026 (sudah dibayar )?Rp600\.000\. [^.]+, lewat kantor pos/,
  )
})

test('the ministry’s last answers end Karto’s aid and refuse Slamet, in its own words; no case waits', async () => {
  const file = `NIK,Nama,Status,Alasan\n${NIK.karto},Karto,Dihentikan,Usulan daerah\n`
  const about = { cakupan: 'sebagian', program_jawaban: 'BPNT', tanggal_jawaban: '2026-12-20' }
  await recordAnswer(site, await compareAnswer(site, file, about), '13/HUK/2026')
  await reads(site, karto, 'Sudah berakhir', 'alasannya tidak tampil', 'Sembako Berhenti')
  const answer = {
    program_jawaban: 'DTKS',
    isi_jawaban: 'ditolak',
    kata_kementerian: 'Desil 7',
    tanggal_jawaban: '2026-12-20',
  }
  await recordAnswer(site, await typeAnswer(site, 'Slamet', answer), 'SIKS-NG, Cek DTKS')
  await reads(
    site,
    slamet,
    'Tidak disetujui Kementerian Sosial',
    'alasan ini: Desil 7',
    'keberatan sampai 8 Februari 2027',
  )
  const hendra = await at(site, 'Hendra')
  await hendra.go('Bulan ini', 'Kelayakan')
  await hendra.sees('✓ Penyerahan', '✓ Jawaban', 'Jawaban kementerian sudah dicatat')
})

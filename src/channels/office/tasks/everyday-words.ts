import { wordSet } from '../../../platform/lib/text/everyday.ts'

/** Words around a question, which name no task. */
export const FILLERS =
  wordSet(`cara caranya bagaimana gimana gmn mana dimana mau ingin akan saya aku kami anda tolong
  mohon yang yg untuk utk di ke dari dan atau dengan pada ada itu ini apa bisa sudah udah telah karena menu halaman
  tombol seorang seseorang the a an to of how i`)

/** Words that fit many tasks: they order what the other words find. */
export const GENERAL =
  wordSet(`catat input entri masuk isi lapor buat bikin tambah lihat buka cek urus minta ajukan
  data warga orang penduduk baru tidak belum gak`)

/** Each line has words that clerks use for the same thing. */
const SYNONYMS = `
  catat input entri masuk isi lapor tambah buat bikin rekam
  ubah ganti edit koreksi ralat betul baik perbaiki perbaikan update mutakhir perbarui revisi
  salah keliru typo
  unggah upload muat
  unduh download ambil ekspor export
  impor import
  cetak print
  hapus coret cabut akhiri henti berhenti stop nonaktif
  batal tarik
  cari temukan search
  periksa cek
  setuju approve acc izin ijin
  warga orang penduduk
  petugas pegawai staf user pengguna operator
  meninggal mati wafat duka almarhum almarhumah
  lahir bayi
  kawin nikah
  pindah mutasi
  kunjung datangi visit
  bantuan bansos
  bpjs kis pbi jkn
  nik ktp
  kk keluarga
  dukcapil disdukcapil capil
  kementerian kemensos pusat
  desa kelurahan
  telepon telp hp ponsel wa
  berkas file dokumen
  excel xlsx csv
  sandi password
  sanggah protes
  adu keluh komplain
  ganda dobel double duplikat kembar
  kunci beku
  kuota jatah
  bayar cair salur`

export const SAME: ReadonlyMap<string, readonly string[]> = new Map(
  SYNONYMS.trim()
    .split('\n')
    .map((line) => line.trim().split(' '))
    .flatMap((line) => line.map((word) => [word, line] as const)),
)

/** What clerks call a task, where neither its title nor the handbook finds it among the first: by the name of its act, or its address after /petugas/. */
export const WORDS_OF_TASK: Readonly<Record<string, string>> = {
  startKeluarga: 'loket datang baru kk usul daftar pkh bpnt',
  startUsulan: 'usul daftar tambah warga miskin baru bantuan dtks dtsen calon penerima',
  proposePerson: 'usul bantuan dtks dtsen',
  desa: 'status hasil nasib',
  usulan: 'antrean usulan',
  verifyUsulan: 'verval validasi verif usulan tolak setuju',
  musyawarah: 'musdes muskel rapat',
  recordMusyawarah: 'musdes muskel rapat hadir',
  recordBeritaAcara: 'ba musdes muskel sptjm',
  allowMusyawarah: 'musdes muskel',
  formulir: 'blangko form',
  impor: 'unggah excel berkas massal',
  'impor/register': 'unggah excel dtks migrasi',
  pendataan: 'gelandangan telantar',
  panggilan: 'telepon',
  rute: 'kunjungan rumah survei',
  giliran: 'kunjungan rumah',
  kunjungan: 'peta',
  assignVisits: 'jadwal petugas lapangan',
  lapangan: 'offline luring foto',
  cari: 'nik nama',
  correctIndividu: 'ubah salah nama alamat tanggal telepon nik',
  startPerubahan: 'ubah salah nama alamat tanggal telepon desil pindah bantuan uang cair',
  perubahan: 'uang cair desil ditandai',
  tellKematian: 'meninggal kematian',
  kematian: 'meninggal',
  reportKelahiran: 'anak anggota keluarga',
  recordPerceraian: 'talak',
  recordKehamilan: 'bumil',
  recordAkomodasi: 'akomodasi isyarat tuli netra dibacakan',
  recordDisabilitas: 'difabel cacat lumpuh',
  recordKepergian: 'merantau tki penjara',
  joinKeluarga: 'gabung anggota numpang',
  leaveKeluarga: 'pisah pecah anggota',
  moveIndividu: 'pindah alamat domisili',
  sendPindah: 'pindah kota luar',
  askPindah: 'pindah datang',
  createSuratTerdaftar: 'cetak sktm suket dtks mampu miskin',
  sealIndividu: 'rahasia segel sembunyikan kdrt korban',
  openRujukan: 'nik tanpa punya',
  askPelayanan: 'kursi roda alat bantu rumah aman panti rehabilitasi pelatihan modal usaha atensi',
  penyedia: 'lembaga sentra lks panti baznas rehabilitasi pemberdayaan',
  lembaga: 'organisasi yayasan komunitas difabel disabilitas relawan',
  accreditLembaga: 'tambah daftar organisasi yayasan komunitas',
  invitePendamping: 'tambah relawan',
  changeLembaga: 'naikkan kuota',
  pertolongan: 'bahaya darurat mendesak telepon balik lapar balas kotak masuk',
  recordSenyap: 'jangan telepon sms diam',
  givePin: 'lupa hilang reset ubah tiket',
  kabar: 'cetak antar pemberitahuan',
  submitSanggahan: 'mampu kaya salah sasaran layak',
  keberatan: 'banding ditolak',
  submitKeberatan: 'banding ditolak',
  pengaduan: 'adu pungli suap',
  kelompok: 'lks asrama pesantren',
  perbaiki: 'invalid',
  telaah: 'ganda gabung',
  lintas: 'ganda',
  pemadanan: 'dukcapil nik',
  desil: 'peringkat ranking',
  kelayakan: 'mampu hapus penerima bantuan',
  openKelayakan: 'mampu kaya hapus penerima bantuan',
  pbi: 'bpjs',
  proposePbi: 'kis jaminan pbi',
  startPbi: 'bpjs daftar kartu gratis',
  startReaktivasi: 'bpjs nonaktif mati kartu sakit',
  proposePenghapusan: 'bpjs',
  recordPerawatan: 'opname inap rumah sakit pasien',
  program: 'pkh bpnt sembako blt syarat kriteria apbd daerah sendiri',
  daerah: 'apbd',
  bnba: 'rekap statistik hitung berapa nama alamat penerima kpm disabilitas desil saring filter excel',
  takePenerima: 'bnba kpm excel pkh bpnt',
  pembayaran: 'bayar uang transfer',
  bulan: 'jadwal tenggat',
  pengesahan: 'sah tanda tangan ttd tte bupati sk',
  penyerahan: 'kirim siks ng',
  kemajuan: 'laporan angka rekap statistik progres monitoring dashboard unduh',
  rencana: 'biaya apbd rka',
  bukaan: 'log audit akses riwayat siapa',
  invitePetugas: 'tambah petugas akun baru',
  recoverPetugas: 'reset sandi lupa hilang petugas akun',
  recordAbsence: 'izin berhalangan pengganti plh',
  endPenugasan: 'hapus petugas akun pensiun',
  appointPetugas: 'hak akses jabatan petugas',
  recordKantor: 'ubah alamat telepon juru',
  recordPenandatangan: 'bupati wali kota kepala daerah',
  testSambungan: 'sms whatsapp surel email dukcapil koneksi',
  addHoliday: 'cuti tanggal merah',
  kantor: 'pengaturan setting cadangan backup',
  akun: 'ubah sandi passkey profil perangkat',
  panduan: 'petunjuk manual tutorial help',
  latihan: 'belajar coba simulasi',
}

import type { Alasan } from './alasan.ts'

const PROGRAM = 'Permensos 5/2021 (Program Sembako)'
const OWN = 'Aturan program itu sendiri'

/** Reasons about a programme: one for each of its lines in the monthly list, and for who has no line in it. */
export const ALASAN_PROGRAM = {
  'program.masuk_kuota': {
    dasar: PROGRAM,
    bukti: 'Urutan bulan ini dan kuota kabupaten/kota.',
    kata: 'Keluarga Anda masuk daftar penerima bulan ini.',
    ubah: 'Tidak perlu apa-apa. Laporkan bila keadaan berubah.',
  },
  'program.di_luar_kuota': {
    dasar: PROGRAM,
    bukti: 'Urutan bulan ini dan kuota kabupaten/kota.',
    kata: 'Keluarga Anda memenuhi syarat, tetapi jatah bulan ini sudah habis. Anda tetap ikut bulan depan.',
    ubah: 'Tidak perlu mengusulkan lagi.',
  },
  'program.ditinjau': {
    dasar: PROGRAM,
    bukti: 'Data terbaru keluarga ini, atau kuota kabupaten/kota.',
    kata: 'Keluarga Anda tetap menerima. Ada data yang akan diperiksa lagi.',
    ubah: 'Tidak perlu apa-apa sekarang. Petugas akan menghubungi Anda sebelum ada yang berubah.',
  },
  'program.desil_di_luar_sasaran': {
    dasar: 'Kepmensos 79/2025',
    bukti: 'Desil kesejahteraan terbaru dari DTSEN.',
    kata: 'Menurut data, keluarga Anda sekarang di kelompok yang lebih mampu.',
    ubah: 'Jika keadaan rumah dan pekerjaan pada data keliru, minta perbaikan data.',
  },
  'program.menunggu_desil': {
    dasar: 'Kepmensos 79/2025',
    bukti: 'Desil keluarga ini belum ada di DTSEN.',
    kata: 'Peringkat kesejahteraan keluarga Anda belum ada. Ini bukan penolakan.',
    ubah: 'Petugas akan melengkapi data keluarga. Anda tetap ikut bulan depan.',
  },
  'program.menunggu_nik': {
    dasar: PROGRAM,
    bukti: 'Belum ada NIK yang padan pada penerima di keluarga ini.',
    kata: 'Bantuan ini baru bisa disalurkan setelah ada NIK. Anda sudah terdaftar, dan kami bantu mengurus NIK.',
    ubah: 'Urus NIK di Dukcapil. Petugas akan membantu tanpa biaya.',
  },
  'program.dikecualikan': {
    dasar: PROGRAM,
    bukti: 'Permintaan atau keputusan yang tercatat untuk program ini.',
    kata: 'Keluarga Anda tidak diikutkan pada program ini karena permintaan atau keputusan yang tercatat.',
    ubah: 'Anda boleh mengajukan usulan baru atau keberatan.',
  },
  'program.menunggu_tanggal_lahir': {
    dasar: OWN,
    bukti: 'Tanggal lahir yang belum ada di data.',
    kata: 'Tanggal lahir belum tercatat. Ini bukan penolakan.',
    ubah: 'Beri tahu petugas desa, walau hanya perkiraan umur.',
  },
  'program.menunggu_disabilitas': {
    dasar: OWN,
    bukti: 'Data disabilitas yang belum ada.',
    kata: 'Belum tercatat apakah ada anggota keluarga dengan disabilitas. Ini bukan penolakan.',
    ubah: 'Ceritakan kepada petugas desa apa yang sulit dilakukan.',
  },
  'program.menunggu_sekolah': {
    dasar: OWN,
    bukti: 'Data sekolah yang belum ada.',
    kata: 'Belum tercatat siapa yang masih sekolah, dan di kelas berapa. Ini bukan penolakan.',
    ubah: 'Beri tahu sekolah atau kantor desa.',
  },
  'program.menunggu_pekerjaan': {
    dasar: OWN,
    bukti: 'Data pekerjaan yang belum ada.',
    kata: 'Pekerjaan di keluarga Anda belum tercatat. Ini bukan penolakan.',
    ubah: 'Beri tahu petugas desa apa pekerjaannya.',
  },
  'program.menunggu_hubungan': {
    dasar: OWN,
    bukti: 'Kepala keluarga yang belum tercatat.',
    kata: 'Belum tercatat siapa kepala keluarganya. Ini bukan penolakan.',
    ubah: 'Bawa kartu keluarga ke kantor desa, atau minta petugas berkunjung.',
  },
  'program.menunggu_hunian': {
    dasar: OWN,
    bukti: 'Keadaan rumah yang belum tercatat.',
    kata: 'Keadaan rumah Anda belum tercatat. Ini bukan penolakan.',
    ubah: 'Minta petugas desa melihat rumah Anda. Tidak punya rumah? Katakan itu juga.',
  },
  'program.di_luar_wilayah': {
    dasar: OWN,
    bukti: 'Tempat tinggal yang tercatat.',
    kata: 'Program ini untuk daerah lain.',
    ubah: 'Lihat program lain untuk keluarga Anda.',
  },
  'program.sudah_menerima': {
    dasar: OWN,
    bukti: 'Bantuan lain yang tercatat bulan ini.',
    kata: 'Keluarga Anda sudah menerima bantuan lain. Keduanya tidak bisa diterima bersama.',
    ubah: 'Tidak perlu apa-apa. Bantuan yang sekarang tetap jalan.',
  },
  'program.belum_terdaftar': {
    dasar: OWN,
    bukti: 'Daftar bulan ini.',
    kata: 'Keluarga Anda belum ada di daftar calon penerima bantuan.',
    ubah: 'Ajukan usulan. Gratis, tanpa akun.',
  },
  'program.belum_diusulkan': {
    dasar: OWN,
    bukti: 'Daftar dan usulan yang tercatat.',
    kata: 'Anda belum ada di daftar, dan belum ada usulan yang lolos.',
    ubah: 'Ajukan usulan untuk Anda. Gratis, tanpa akun.',
  },
  'program.tanpa_komponen': {
    dasar: OWN,
    bukti: 'Umur, sekolah, dan keadaan tiap anggota keluarga.',
    kata: 'Program ini untuk keluarga dengan ibu hamil, anak kecil, siswa, lansia, atau disabilitas berat. Belum tercatat di keluarga Anda.',
    ubah: 'Beri tahu desa jika ada yang hamil atau mulai sekolah.',
  },
  'program.tidak_sekolah': {
    dasar: OWN,
    bukti: 'Sekolah yang tercatat.',
    kata: 'Program ini untuk siswa SD, SMP, SMA, dan SMK. Belum tercatat sebagai siswa.',
    ubah: 'Jika masih sekolah, beri tahu sekolah atau kantor desa.',
  },
  'program.umur_di_luar_sasaran': {
    dasar: OWN,
    bukti: 'Tanggal lahir yang tercatat.',
    kata: 'Program ini untuk orang dengan umur lain.',
    ubah: 'Jika tanggal lahirnya keliru, minta diperbaiki.',
  },
  'program.tidak_masuk_kriteria': {
    dasar: OWN,
    bukti: 'Peringkat, rumah, dan anggota keluarga yang tercatat.',
    kata: 'Keluarga Anda belum memenuhi satu pun syarat dari desa.',
    ubah: 'Beri tahu desa jika ada yang kehilangan pekerjaan, atau punya disabilitas.',
  },
  'program.berakhir': {
    dasar: OWN,
    bukti: 'Bulan terakhir program itu.',
    kata: 'Program ini sudah selesai, jadi tidak ada lagi yang menerimanya.',
    ubah: 'Lihat program lain di halaman ini.',
  },
  'program.bulan_depan': {
    dasar: OWN,
    bukti: 'Data yang berubah sesudah bulan ini diputuskan.',
    kata: 'Menurut data terbaru, Anda memenuhi syarat. Anda ikut dihitung bulan depan.',
    ubah: 'Tidak perlu mengusulkan lagi.',
  },
  'program.menunggu_daftar': {
    dasar: OWN,
    bukti: 'Usulan yang lolos sesudah daftar terakhir.',
    kata: 'Usulan Anda menunggu daftar berikutnya. Ini bukan penolakan.',
    ubah: 'Tidak perlu mengusulkan lagi.',
  },
  'program.belum_diputuskan': {
    dasar: OWN,
    bukti: 'Kuota daerah ini belum ada.',
    kata: 'Daftar penerima di daerah Anda belum diputuskan lewat halaman ini.',
    ubah: 'Tanyakan di kantor desa atau Dinas Sosial.',
  },
  'program.bisa_diusulkan': {
    dasar: OWN,
    bukti: 'Data terbaru keluarga ini.',
    kata: 'Menurut data, Anda memenuhi syarat, tetapi belum diusulkan.',
    ubah: 'Minta kantor desa mengusulkannya. Gratis.',
  },
  'program.tercatat': {
    dasar: OWN,
    bukti: 'Daftar penerima terbaru.',
    kata: 'Anda tercatat menerima.',
    ubah: 'Tidak pernah sampai? Beri tahu kami lewat "Pengaduan".',
  },
} as const satisfies Record<string, Alasan>

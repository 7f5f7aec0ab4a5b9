import type { ProblemEntry } from './entry.ts'

export const rencana = {
  'rencana.tanpa_keluarga': {
    status: 409,
    pesan: 'Rencana belum bisa dihitung, karena register belum berisi keluarga.',
    langkah: 'Di halaman Rencana dan anggaran, tekan Ubah masukan, lalu isi perkiraan jumlah keluarga.',
  },
  'papan.ada_nik': {
    status: 422,
    pesan: 'Tulisan ini memuat 16 angka, seperti NIK atau nomor KK.',
    langkah:
      'Papan dibaca kantor lain, jadi tidak boleh menyebut warga. Hapus nomor itu; isian Anda masih ada.',
  },
  'papan.tanpa_sebab': {
    status: 422,
    pesan: 'Sebutkan apa yang menghambat.',
    langkah: 'Pilih hambatannya dan tulis keterangannya. Isian Anda masih ada.',
  },
  'papan.selesai_terhambat': {
    status: 422,
    pesan: 'Kebijakan yang sudah dilaksanakan tidak punya hambatan.',
    langkah: 'Kosongkan hambatannya, atau laporkan sebagai terhambat. Isian Anda masih ada.',
  },
  'papan.nomor_dipakai': {
    status: 409,
    pesan: 'Kebijakan dengan nomor surat ini sudah diumumkan.',
    langkah: 'Lihat di papan, atau periksa nomornya. Isian Anda masih ada.',
  },
  'papan.tenggat_lewat': {
    status: 422,
    pesan: 'Batas waktu ini sudah lewat.',
    langkah: 'Pilih hari ini atau sesudahnya. Isian Anda masih ada.',
  },
  'papan.kebijakan_tidak_ada': {
    status: 404,
    pesan: 'Kebijakan ini tidak diumumkan untuk wilayah Anda.',
    langkah: 'Pilih kebijakannya dari papan. Tidak ada yang berubah.',
  },
  'papan.berkas_asing': {
    status: 422,
    pesan: 'Ini bukan berkas laporan dari Setara.',
    langkah: 'Minta daerah mengunduh berkas laporannya di halaman Papan daerah. Tidak ada yang berubah.',
  },
  'papan.berkas_rusak': {
    status: 422,
    pesan: 'Berkas laporan ini rusak, terpotong, atau diubah sesudah dibuat.',
    langkah: 'Minta daerah mengunduhnya lagi dan mengirimnya tanpa diubah. Tidak ada yang berubah.',
  },
  'papan.berkas_versi': {
    status: 422,
    pesan: 'Berkas laporan ini dibuat oleh Setara yang lebih baru.',
    langkah: 'Minta pengelola server memperbarui Setara di sini, lalu masukkan lagi. Tidak ada yang berubah.',
  },
  'papan.berkas_latihan': {
    status: 422,
    pesan: 'Berkas laporan ini berasal dari register contoh atau latihan.',
    langkah: 'Minta berkas dari register yang sebenarnya. Tidak ada yang berubah.',
  },
  'papan.berkas_luar_wilayah': {
    status: 422,
    pesan: 'Berkas laporan ini milik daerah di luar wilayah Anda.',
    langkah: 'Teruskan kepada provinsinya atau kepada Kemendagri. Tidak ada yang berubah.',
  },
  'papan.berkas_sendiri': {
    status: 409,
    pesan: 'Berkas laporan ini dibuat di pemasangan ini juga.',
    langkah: 'Laporan daerah itu sudah ada di papan tanpa berkas. Tidak ada yang berubah.',
  },
  'papan.berkas_pengirim': {
    status: 409,
    pesan: 'Berkas ini dibuat di pemasangan yang lain daripada berkas terakhir daerah itu.',
    langkah:
      'Tanyakan kepada dinas sosialnya. Bila mereka memang pindah server atau berganti kunci, jawab Ya pada pertanyaan di bawah. Tidak ada yang berubah.',
  },
  'papan.berkas_sudah': {
    status: 409,
    pesan: 'Berkas laporan ini sudah dimasukkan.',
    langkah: 'Isinya ada di papan. Tidak ada yang berubah.',
  },
  'papan.berkas_lama': {
    status: 409,
    pesan: 'Berkas laporan ini lebih lama daripada yang sudah ada di papan.',
    langkah: 'Minta berkas terbaru dari daerah itu. Tidak ada yang berubah.',
  },
  'papan.berkas_nanti': {
    status: 422,
    pesan: 'Tanggal berkas laporan ini belum tiba.',
    langkah: 'Minta daerah memeriksa jam servernya, lalu mengunduh berkas baru. Tidak ada yang berubah.',
  },
} as const satisfies Record<string, ProblemEntry>

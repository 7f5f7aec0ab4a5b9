import type { ProblemEntry } from './entry.ts'

export const penetapan = {
  'benih.tidak_dijanjikan': {
    status: 409,
    pesan: 'Benih pengundian ini bukan yang dijanjikan untuk bulan itu.',
    langkah: 'Ketik benihnya persis seperti saat dijanjikan. Huruf besar dan spasi ikut dihitung.',
  },
  'benih.sudah_dijanjikan': {
    status: 409,
    pesan: 'Benih pengundian untuk bulan ini sudah dijanjikan.',
    langkah: 'Janji yang pertama tetap berlaku. Buka benih itu sebelum penetapan.',
  },
  'benih.belum_dibuka': {
    status: 409,
    pesan: 'Benih pengundian untuk bulan ini belum dibuka.',
    langkah: 'Minta Pusdatin membuka benih yang sudah dijanjikan, lalu ulangi.',
  },
  'daerah.belum_diusulkan': {
    status: 422,
    pesan: 'Daftar ini belum diusulkan kepala dinas.',
    langkah: 'Buka halaman Program daerah, lalu pilih daftar yang menunggu keputusan.',
  },
  'daerah.sudah_diusulkan': {
    status: 409,
    pesan: 'Daftar ini sudah diusulkan dan menunggu keputusan bupati atau wali kota.',
    langkah: 'Tidak perlu diusulkan lagi: daftarnya disusun dari data pada saat ditetapkan.',
  },
  'daerah.tanpa_kuota': {
    status: 409,
    pesan: 'Berkas program ini belum menyebut banyaknya tempat.',
    langkah:
      'Minta pengelola server menulis "jumlah" pada "kuota" di berkasnya, lalu menjalankan ulang situs.',
  },
  'penetapan.sudah_ada': {
    status: 409,
    pesan: 'Penetapan untuk bulan ini sudah ada dan tidak bisa diubah.',
    langkah: 'Perubahan masuk ke penetapan bulan berikutnya.',
  },
  'penetapan.belum_ada': {
    status: 422,
    pesan: 'Daftar bulan itu belum ditulis di sana.',
    langkah: 'Pilih bulan yang sudah ditetapkan. Halaman Penetapan bulanan menyebut sampai mana daftarnya.',
  },
  'penetapan.bulan_lewat': {
    status: 409,
    pesan: 'Bulan sesudahnya sudah ditetapkan, jadi daftar bulan ini tidak diperbaiki lagi.',
    langkah:
      'Perbaiki daftar bulan yang terbaru. Yang tidak menerima di bulan lama dapat mengajukan keberatan.',
  },
  'penetapan.masih_ditulis': {
    status: 409,
    pesan: 'Daftar bulan ini masih ditulis.',
    langkah:
      'Tunggu sampai daftarnya selesai, periksa hasilnya, lalu ajukan lagi bila masih ada yang keliru.',
  },
  'penetapan.belum_waktunya': {
    status: 422,
    pesan: 'Bulan itu belum mulai.',
    langkah: 'Tetapkan bulan ini, atau tunggu sampai bulan itu mulai.',
  },
  'penetapan.kuota_tidak_ada': {
    status: 422,
    pesan: 'Kuota program untuk wilayah dan bulan ini belum dicatat.',
    langkah: 'Catat kuota dengan nomor keputusannya, lalu ulangi.',
  },
  'penetapan.berkas_hilang': {
    status: 409,
    pesan: 'Berkas aturan sebuah program tidak ada lagi. Penerimanya akan kehilangan bantuan tanpa sebab.',
    langkah:
      'Minta pengelola mesin mengembalikan berkas itu ke folder SETARA_DATA/program. Program yang selesai diberi bulan terakhir.',
  },
} as const satisfies Record<string, ProblemEntry>

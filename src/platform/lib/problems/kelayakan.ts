import type { ProblemEntry } from './entry.ts'

export const kelayakan = {
  'kelayakan.sudah_ada': {
    status: 409,
    pesan: 'Kelayakan orang ini untuk program itu sedang diperiksa.',
    langkah: 'Lanjutkan kasus yang sudah ada. Anda menemukannya di halaman orangnya.',
  },
  'kelayakan.tidak_terdaftar': {
    status: 409,
    pesan: 'Orang ini tidak terdaftar di DTKS, jadi tidak ada yang bisa berakhir. Ia tidak dikirimi surat.',
    langkah: 'Ia sedang diusulkan? Tulis temuan Anda saat memeriksa usulannya.',
  },
  'kelayakan.tidak_menerima': {
    status: 409,
    pesan: 'Orang ini dan keluarganya tidak menerima program itu, jadi tidak ada yang bisa berakhir.',
    langkah: 'Pilih program yang ia terima; halaman orangnya menyebutnya.',
  },
  'kelayakan.tanpa_tempat': {
    status: 409,
    pesan: 'Orang ini tidak terdaftar, atau tidak lagi menerima program itu. Ia tidak dikirimi surat.',
    langkah: 'Tidak ada yang bisa berakhir. Tutup kasusnya dengan "Masih layak".',
  },
  'kelayakan.hak_kementerian': {
    status: 409,
    pesan: 'Hanya Kementerian Sosial yang bisa memasukkannya lagi ke daftar ini.',
    langkah:
      'Usulkan ia lagi, atau bantu ia mengajukan keberatan. Jawaban yang salah catat ditarik di Jawaban kementerian.',
  },
  'kelayakan.belum_dikenal': {
    status: 409,
    pesan: 'Orang yang menulis permintaan ini belum dikenali dalam data.',
    langkah:
      'Pilih orangnya dari daftar. Tidak ada di sana? Cari orangnya, buka pemeriksaan dari halamannya, lalu hentikan kasus ini. Permintaannya tetap tersimpan.',
  },
  'kelayakan.belum_waktunya': {
    status: 409,
    pesan: 'Orangnya masih punya waktu untuk menjawab, atau suratnya belum sampai.',
    langkah: 'Tunggu sampai 14 hari sesudah surat sampai. Bantuannya jalan terus.',
  },
  'kelayakan.belum_dipastikan': {
    status: 409,
    pesan: 'Belum ada petugas yang bertemu atau menelepon orangnya.',
    langkah: 'Minta petugas lapangan memastikan bahwa ini keinginannya sendiri. Bantuannya jalan terus.',
  },
  'kelayakan.perlu_penjelasan': {
    status: 409,
    pesan: 'Di satu desa atau lebih, yang keluar lebih banyak daripada biasanya.',
    langkah: 'Periksa siapa saja mereka, lalu tulis sebabnya. Belum ada yang berubah.',
  },
  'kelayakan.terlalu_banyak': {
    status: 409,
    pesan: 'Daftar ini mengeluarkan lebih dari 5% penerima di kabupaten atau kota sekaligus.',
    langkah:
      'Lihat siapa yang terkena di halaman Surat pengesahan, dan periksa lagi kasusnya. Bantuan mereka jalan terus.',
  },
} as const satisfies Record<string, ProblemEntry>

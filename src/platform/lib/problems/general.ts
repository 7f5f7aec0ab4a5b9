import type { ProblemEntry } from './entry.ts'

export const general = {
  'masukan.tidak_sah': {
    status: 422,
    pesan: 'Ada jawaban yang perlu diperbaiki.',
    langkah: 'Periksa jawaban yang ditandai. Jawaban lain tetap tersimpan.',
  },
  'masukan.terlalu_besar': {
    status: 413,
    pesan: 'Berkas terlalu besar.',
    langkah: 'Bagi berkas menjadi beberapa bagian, lalu kirim satu per satu.',
  },
  'masukan.ramai': {
    status: 503,
    pesan: 'Banyak berkas sedang masuk.',
    langkah: 'Tunggu beberapa menit, lalu coba lagi. Yang sudah Anda kirim tetap tersimpan.',
  },
  'halaman.tidak_ada': {
    status: 404,
    pesan: 'Halaman tidak ditemukan.',
    langkah: 'Periksa alamatnya, atau mulai dari halaman depan.',
  },
  'batas.terlalu_sering': {
    status: 429,
    pesan: 'Layanan ini terlalu sering dibuka dari sambungan internet ini.',
    langkah: 'Tunggu beberapa menit, atau datang ke kantor desa.',
  },
  'isian.terganggu': {
    status: 503,
    pesan: 'Layanan untuk kabupaten atau kota ini sedang terganggu. Anda belum mendapat tiket.',
    langkah: 'Jawaban Anda tetap tersimpan. Kirim lagi nanti. Jika mendesak, datang ke kantor desa.',
  },
  gangguan: {
    status: 503,
    pesan: 'Layanan sedang terganggu.',
    langkah: 'Coba lagi nanti. Yang sudah Anda kirim tetap tersimpan.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { ProblemEntry } from './entry.ts'

export const perubahan = {
  'perubahan.bukan_kecil': {
    status: 422,
    pesan: 'Dengan isi itu, namanya menjadi nama yang lain.',
    langkah: 'Teruskan ke Dinas Sosial, atau betulkan ejaannya saja. Permintaannya tetap tersimpan.',
  },
  'perubahan.belum_berubah': {
    status: 409,
    pesan: 'Sejak permintaan ini masuk, hal itu belum berubah di register.',
    langkah:
      'Catat dulu perubahannya di halaman orangnya. Bila tidak ada yang diubah, jawab tanpa mengubah data.',
  },
  'perubahan.desa_lain': {
    status: 409,
    pesan: 'Alamat itu ada di desa lain, bukan di desa tempat orangnya tercatat.',
    langkah: 'Catat dulu pindah desa di halaman orangnya, lalu ulangi.',
  },
  'perubahan.tanpa_kunjungan': {
    status: 409,
    pesan: 'Orang ini tidak bisa dimasukkan ke daftar kunjungan.',
    langkah: 'Temui sendiri, lalu catat bahwa permintaannya sedang ditelusuri atau sudah dijawab.',
  },
  'perubahan.petugas_lain': {
    status: 422,
    pesan: 'Petugas lapangan itu tidak bertugas di desa keluarga ini.',
    langkah: 'Pilih petugas lapangan yang lain.',
  },
} as const satisfies Record<string, ProblemEntry>

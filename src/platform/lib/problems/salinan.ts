import type { ProblemEntry } from './entry.ts'

export const salinan = {
  'salinan.bukan_hitungan': {
    status: 422,
    pesan:
      'Daftar itu tidak dihitung di sini. Daftar yang dicatat dari jawaban kementerian tidak bisa dihitung ulang.',
    langkah: 'Pilih daftarnya di halaman Salinan untuk auditor.',
  },
  'salinan.tidak_disimpan': {
    status: 410,
    pesan:
      'Data yang dipakai untuk daftar itu tidak tersimpan lagi, jadi daftarnya tidak bisa dihitung ulang.',
    langkah: 'Pilih bulan lain, atau tanyakan cadangannya kepada pengelola server.',
  },
  'salinan.versi_lain': {
    status: 409,
    pesan: 'Daftar itu dihitung dengan aturan versi program yang lain.',
    langkah: 'Minta pengelola server memulihkan cadangannya dengan versi itu, lalu hitung ulang di sana.',
  },
  'salinan.bukan_auditor': {
    status: 409,
    pesan: 'Yang meminta salinan ini sudah tidak bertugas sebagai auditor di sini.',
    langkah: 'Tidak ada yang diberikan. Auditor yang sekarang bertugas bisa memintanya sendiri.',
  },
  'salinan.sudah_diizinkan': {
    status: 409,
    pesan: 'Salinan ini sudah diizinkan.',
    langkah:
      'Auditor mengunduhnya di halaman Salinan untuk auditor, atau meminta lagi bila waktunya sudah lewat.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { ProblemEntry } from './entry.ts'

export const kelompok = {
  'kelompok.tidak_ada': {
    status: 404,
    pesan: 'Kelompok ini tidak ada di wilayah Anda.',
    langkah: 'Pilih kelompoknya dari daftar, atau catat kelompok baru. Isian Anda masih ada.',
  },
  'kelompok.sudah_diusulkan': {
    status: 409,
    pesan: 'Semua orang di sini sudah terdaftar, atau usulannya sedang berjalan.',
    langkah: 'Belum ada di kelompok ini? Masukkan dulu orangnya.',
  },
} as const satisfies Record<string, ProblemEntry>

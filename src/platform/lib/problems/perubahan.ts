import type { ProblemEntry } from './entry.ts'

export const perubahan = {
  'perubahan.bukan_kecil': {
    status: 422,
    pesan: 'Dengan isi itu, namanya menjadi nama yang lain.',
    langkah: 'Teruskan ke Dinas Sosial, atau betulkan ejaannya saja. Permintaannya tetap tersimpan.',
  },
} as const satisfies Record<string, ProblemEntry>

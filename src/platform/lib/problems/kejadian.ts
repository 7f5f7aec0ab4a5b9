import type { ProblemEntry } from './entry.ts'

export const kejadian = {
  'kejadian.tutup': {
    status: 409,
    pesan: 'Pendataan kejadian ini sudah ditutup, atau kejadiannya di daerah lain.',
    langkah:
      'Minta Kementerian Sosial membukanya lagi, atau usulkan orangnya lewat desa. Isian Anda masih ada.',
  },
} as const satisfies Record<string, ProblemEntry>

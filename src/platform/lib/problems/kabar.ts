import type { ProblemEntry } from './entry.ts'

export const kabar = {
  'kabar.belum_dicetak': {
    status: 409,
    pesan: 'Surat-surat ini belum dicetak, atau sudah masuk cetakan lain. Belum ada yang dicatat.',
    langkah: 'Buka Surat untuk diserahkan. Cetak suratnya, serahkan, lalu catat.',
  },
  'kabar.cetakan_berubah': {
    status: 409,
    pesan: 'Surat yang Anda tandai tidak ada di cetakan ini. Belum ada yang dicatat.',
    langkah: 'Tandai lagi surat yang belum sampai, lalu kirim.',
  },
  'kabar.sudah_dipakai': {
    status: 409,
    pesan: 'Ada kasus yang sudah berlanjut sesudah suratnya dicatat sampai. Tidak ada yang diubah.',
    langkah:
      'Pilih surat yang lain saja. Untuk kasus itu, beri tahu kepala dinas bahwa suratnya belum sampai.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { ProblemEntry } from './entry.ts'

export const mitra = {
  'mitra.kunci_salah': {
    status: 401,
    pesan: 'Kunci mitra tidak ada atau tidak dikenal.',
    langkah:
      'Kirim kuncinya di kepala Authorization: Bearer. Bila hilang, minta yang baru kepada Pusdatin. Tidak ada yang berubah.',
  },
  'mitra.berakhir': {
    status: 403,
    pesan: 'Izin mitra ini sudah berakhir atau dihentikan.',
    langkah: 'Hubungi Pusdatin untuk izin baru. Tidak ada yang berubah.',
  },
  'mitra.di_luar_izin': {
    status: 403,
    pesan: 'Yang diminta di luar izin mitra ini.',
    langkah: 'Minta hanya program, wilayah, dan data yang ada di izinnya, atau minta izinnya diperluas.',
  },
  'mitra.daerah_lain': {
    status: 403,
    pesan: 'Izin mitra ini tidak diberikan oleh dinas Anda.',
    langkah:
      'Pilih mitranya dari halaman Mitra data, atau beri izin baru untuk wilayah Anda. Tidak ada yang berubah.',
  },
  'mitra.kode_dipakai': {
    status: 409,
    pesan: 'Kode ini sudah dipakai mitra lain.',
    langkah: 'Pilih kode lain. Isian Anda masih ada.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { ProblemEntry } from './entry.ts'

export const pengaduan = {
  'log.tertahan': {
    status: 503,
    pesan: 'Log publik ditahan, karena register ini lebih lama daripada yang sudah diterbitkannya.',
    langkah:
      'Pengelola mesin menjalankan `log susul` dengan alamat seorang saksi, atau `log baru`. Kiriman warga tetap diterima.',
  },
  'pengaduan.kantor_sendiri': {
    status: 403,
    pesan: 'Pengaduan ini tentang tempat Anda juga bertugas dengan peran lain.',
    langkah:
      'Minta pengawas lain memeriksanya, atau teruskan ke pengawas provinsi. Pengaduan tetap tersimpan.',
  },
  'pengaduan.tanpa_pengawas': {
    status: 409,
    pesan: 'Belum ada pengawas yang diangkat, jadi pengaduan belum bisa diterima di sini.',
    langkah:
      'Sampaikan ke SP4N-LAPOR (lapor.go.id) atau Ombudsman (ombudsman.go.id). Tidak ada data yang berubah.',
  },
  'pengaduan.sudah_dibuka_lagi': {
    status: 409,
    pesan: 'Pengaduan ini sudah pernah diperiksa ulang.',
    langkah: 'Anda boleh ke Ombudsman, atau membuat pengaduan baru. Yang lama tetap tersimpan.',
  },
} as const satisfies Record<string, ProblemEntry>

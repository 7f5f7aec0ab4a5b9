import type { ProblemEntry } from './entry.ts'

export const penyerahan = {
  'penyerahan.tidak_ada': {
    status: 404,
    pesan: 'Penyerahan ini, atau bagiannya yang Anda minta, tidak ditemukan.',
    langkah: 'Buka lagi halaman Penyerahan ke kementerian.',
  },
  'penyerahan.kosong': {
    status: 422,
    pesan: 'Untuk daftar ini tidak ada kasus yang menunggu disiapkan.',
    langkah:
      'Lihat di halaman Penyerahan ke kementerian: suratnya belum disahkan, atau berkasnya sudah disiapkan.',
  },
  'penyerahan.bukan_penyerah': {
    status: 403,
    pesan: 'Berkas untuk kementerian hanya diurus kepala dinas dan satu petugas yang ditunjuknya.',
    langkah: 'Minta kepala dinas mengerjakannya, atau menunjuk Anda.',
  },
  'penyerahan.petugas_salah': {
    status: 422,
    pesan: 'Petugas ini tidak bisa ditunjuk.',
    langkah: 'Pilih verifikator dinas yang tidak bertugas di desa atau kecamatan.',
  },
  'penyerahan.sudah_dicatat': {
    status: 409,
    pesan: 'Penyerahan ini sudah dicatat.',
    langkah: 'Tidak perlu dicatat lagi. Harinya ada di halaman Penyerahan ke kementerian.',
  },
  'penyerahan.sebelum_surat': {
    status: 422,
    pesan: 'Tanggal ini lebih awal daripada surat pengesahannya.',
    langkah: 'Tulis hari ketika kementerian menerima berkasnya. Belum ada yang dicatat.',
  },
  'penyerahan.tanpa_lindungan': {
    status: 409,
    pesan:
      'Kasus ini tidak memerlukan izin: orangnya tidak dilindungi, kasusnya sudah selesai, atau programnya milik daerah.',
    langkah: 'Buka lagi halaman Izin orang yang dilindungi.',
  },
  'penyerahan.templat_salah': {
    status: 422,
    pesan: 'Nama kolom tidak ditemukan di berkas ini.',
    langkah:
      'Unggah templat kosong dari kementerian sebagai .xlsx atau CSV, dengan 2 sampai 80 nama kolom di lembar pertama.',
  },
} as const satisfies Record<string, ProblemEntry>

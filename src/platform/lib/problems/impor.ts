import type { ProblemEntry } from './entry.ts'

export const impor = {
  'masukan.lewat_batas': {
    status: 413,
    pesan: 'Kiriman ini melewati salah satu batas.',
    langkah: 'Bagi menjadi beberapa bagian, lalu kirim satu per satu.',
  },
  'impor.tidak_ada': {
    status: 404,
    pesan: 'Impor ini tidak ditemukan.',
    langkah: 'Periksa nomornya. Berkas yang sama boleh dikirim lagi; tidak ada yang tersimpan dua kali.',
  },
  'impor.belum_diperiksa': {
    status: 409,
    pesan: 'Hasil pemeriksaan berkas ini belum ada.',
    langkah: 'Tunggu sebentar lalu coba lagi. Berkas Anda sudah tersimpan.',
  },
  'impor.sudah_berjalan': {
    status: 409,
    pesan: 'Sebagian usulan dari berkas ini sudah masuk daftar awal desa.',
    langkah: 'Tarik usulan yang keliru satu per satu, atau perbaiki barisnya. Tidak ada yang berubah.',
  },
  'impor.ditarik': {
    status: 409,
    pesan: 'Berkas ini sudah ditarik kembali.',
    langkah: 'Kirim lagi berkasnya bila masih diperlukan.',
  },
  'impor.belum_tersimpan': {
    status: 409,
    pesan: 'Berkas ini belum selesai disimpan ke register.',
    langkah:
      'Bila sedang disimpan, tunggu sampai selesai lalu tarik kembali. Bila belum disimpan, biarkan saja.',
  },
  'impor.sedang_disimpan': {
    status: 409,
    pesan: 'Berkas register lain sedang disimpan.',
    langkah: 'Tunggu sampai berkas itu selesai, lalu coba lagi. Belum ada yang ditarik.',
  },
  'impor.sedang_ditarik': {
    status: 409,
    pesan: 'Berkas lain sedang ditarik kembali.',
    langkah: 'Tunggu sampai penarikannya selesai, lalu simpan berkas ini.',
  },
  'impor.berkas_terlalu_besar': {
    status: 413,
    pesan: 'Berkas ini terlalu besar untuk dikirim sekaligus.',
    langkah: 'Bagi menjadi beberapa berkas, lalu kirim satu per satu.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { ProblemEntry } from './entry.ts'

export const lapangan = {
  'ponsel.tidak_ada': {
    status: 404,
    pesan: 'Ponsel ini tidak terdaftar untuk Anda atau untuk wilayah Anda.',
    langkah: 'Masuk sebagai petugas yang mengisinya, atau serahkan berkas penyelamatnya kepada kantornya.',
  },
  'kiriman.tidak_ada': {
    status: 404,
    pesan: 'Kiriman ini tidak ditemukan di wilayah Anda.',
    langkah: 'Kirim jawabannya dahulu, atau buka lagi daftar kiriman. Belum ada yang berubah.',
  },
  'kiriman.sudah_selesai': {
    status: 409,
    pesan: 'Kiriman ini sudah diselesaikan.',
    langkah: 'Buka lagi kirimannya untuk melihat hasilnya. Tidak ada yang berubah.',
  },
  'kiriman.putusan_salah': {
    status: 409,
    pesan: 'Kiriman ini tidak bisa diselesaikan dengan cara itu.',
    langkah: 'Buka kirimannya dan pilih salah satu cara yang ditawarkan. Belum ada yang berubah.',
  },
  'kiriman.foto_terpotong': {
    status: 422,
    pesan: 'Foto ini tidak sampai dengan utuh.',
    langkah: 'Kirim lagi fotonya. Jawabannya sudah tersimpan.',
  },
  'kiriman.foto_cukup': {
    status: 409,
    pesan: 'Kiriman ini tidak menerima foto lagi.',
    langkah: 'Tambahkan foto lain di halaman kasus atau orangnya. Jawabannya sudah tersimpan.',
  },
  'kiriman.bukan_berkas': {
    status: 422,
    pesan: 'Ini bukan berkas penyelamat dari aplikasi lapangan.',
    langkah: 'Buat lagi berkasnya di ponsel itu, lalu unggah tanpa membukanya.',
  },
} as const satisfies Record<string, ProblemEntry>

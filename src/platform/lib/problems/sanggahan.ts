import type { ProblemEntry } from './entry.ts'

export const sanggahan = {
  'sanggahan.belum_dikenal': {
    status: 409,
    pesan: 'Orang yang dimaksud belum dikenali dalam data, jadi belum bisa ditanya.',
    langkah: 'Pilih dahulu siapa yang dimaksud. Bila tidak bisa dipastikan, tutup sanggahan ini.',
  },
  'sanggahan.sudah_diberi_tahu': {
    status: 409,
    pesan: 'Orangnya sudah diberi tahu, dan waktunya untuk menjawab sudah berjalan.',
    langkah: 'Tunggu jawabannya, atau bantu ia menjawab. Semuanya tetap tersimpan.',
  },
  'sanggahan.terlalu_banyak': {
    status: 409,
    pesan: 'Anda sudah punya tiga sanggahan yang sedang diperiksa bulan ini.',
    langkah: 'Tunggu salah satunya selesai, atau datang ke kantor desa. Isian Anda tetap tersimpan.',
  },
  'keberatan.lewat_waktu': {
    status: 409,
    pesan: 'Batas 30 hari kerja untuk keberatan ini sudah lewat.',
    langkah: 'Ajukan usulan baru kapan saja, atau tanya Ombudsman. Data Anda tetap tersimpan.',
  },
  'keberatan.sudah_ada': {
    status: 409,
    pesan: 'Keberatan atas keputusan ini sudah kami terima.',
    langkah: 'Tunggu hasilnya. Anda boleh menambah keterangan pada usulan.',
  },
  'keberatan.belum_ditelaah': {
    status: 409,
    pesan: 'Belum ada penelaah yang menyarankan putusan ini.',
    langkah: 'Minta petugas lain menelaah lagi, atau putuskan sesuai sarannya. Semuanya tetap tersimpan.',
  },
} as const satisfies Record<string, ProblemEntry>

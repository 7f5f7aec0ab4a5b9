import type { ProblemEntry } from './entry.ts'

export const jawaban = {
  'jawaban.tidak_ada': {
    status: 404,
    pesan: 'Jawaban ini tidak ada di wilayah Anda.',
    langkah: 'Buka Jawaban kementerian, lalu pilih dari daftarnya.',
  },
  'jawaban.sudah_dicatat': {
    status: 409,
    pesan: 'Jawaban ini sudah dicatat untuk program, wilayah, dan tanggal yang sama. Tidak ada yang berubah.',
    langkah: 'Bila catatan itu keliru, tarik dulu dari halamannya di Jawaban kementerian.',
  },
  'jawaban.belum_siap': {
    status: 409,
    pesan: 'Jawaban ini belum selesai dibandingkan, tidak terbaca, atau sudah ditarik.',
    langkah: 'Lihat keadaannya di Jawaban kementerian. Bila perlu, kirim lagi.',
  },
  'jawaban.usang': {
    status: 409,
    pesan:
      'Sejak jawaban ini dibandingkan, ada kabar lain tentang orang yang sama, atau sudah lewat tujuh hari. Tidak ada yang berubah.',
    langkah: 'Kirim jawabannya lagi, supaya dibandingkan dengan keadaan sekarang.',
  },
  'jawaban.perlu_penegasan': {
    status: 409,
    pesan: 'Jawaban ini tampak seperti berkas yang terpotong atau sudah lama. Tidak ada yang berubah.',
    langkah:
      'Pastikan ke kementerian. Lalu tulis jumlah yang berhenti menurut halaman jawabannya, dan cara Anda memastikannya.',
  },
  'jawaban.belum_selesai': {
    status: 409,
    pesan: 'Hanya jawaban yang sudah diterapkan yang bisa ditarik kembali.',
    langkah: 'Lihat keadaannya di Jawaban kementerian. Jawaban yang belum dicatat tidak mengubah apa pun.',
  },
  'jawaban.ada_sesudahnya': {
    status: 409,
    pesan: 'Sesudah jawaban ini sudah dicatat jawaban lain tentang orang yang sama. Tidak ada yang berubah.',
    langkah: 'Tarik dulu yang dicatat belakangan, atau catat jawaban yang benar sebagai jawaban baru.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { ProblemEntry } from './entry.ts'

export const usulan = {
  'foto.tidak_ada': {
    status: 404,
    pesan: 'Foto itu tidak ada, atau sudah dihapus.',
    langkah: 'Kembali ke halaman usulan. Usulan tetap tersimpan.',
  },
  'usulan.sudah_ada': {
    status: 409,
    pesan: 'Orang ini sudah terdaftar, atau usulannya sedang berjalan.',
    langkah: 'Buka usulannya dari halaman orangnya. Tidak perlu mengusulkan lagi.',
  },
  'usulan.bukti_kurang': {
    status: 422,
    pesan: 'Bukti untuk langkah ini belum cukup.',
    langkah: 'Lengkapi bukti yang disebut, lalu ulangi. Data tetap tersimpan.',
  },
  'usulan.keluarga_ditolak': {
    status: 422,
    pesan: 'Usulan ini ditahan: anggota keluarganya ditolak karena sebab yang menyangkut seluruh keluarga.',
    langkah: 'Buka kasusnya. Tolak juga, atau tulis di Bukti mengapa sebab itu tidak berlaku.',
  },
  'usulan.kunjungan_kurang': {
    status: 422,
    pesan:
      'Alasan "tidak ditemukan" perlu dua kunjungan pada hari berbeda dan satu kali mencoba lewat telepon atau tetangga.',
    langkah: 'Lengkapi kunjungan, lalu ulangi.',
  },
  'pelayanan.tanpa_lembar': {
    status: 409,
    pesan: 'Lembar rujukan hanya ada selama rujukannya di tangan penyedia dan persetujuannya berlaku.',
    langkah: 'Kembali ke kasusnya untuk melihat langkah berikutnya. Tidak ada yang berubah.',
  },
  'rujukan.sudah_ada': {
    status: 409,
    pesan: 'NIK orang ini sudah sedang diurus.',
    langkah: 'Buka halaman Perbaiki data untuk melihat rujukannya. Tidak ada yang perlu diulang.',
  },
  'rujukan.nik_ada': {
    status: 409,
    pesan: 'Orang ini sudah punya NIK yang dikenal Dukcapil.',
    langkah: 'Rujukan tidak diperlukan. Bila NIK-nya keliru, perbaiki di halaman orangnya.',
  },
  'musyawarah.tanpa_kuorum': {
    status: 409,
    pesan: 'Musyawarah ini belum memenuhi kuorum inklusi.',
    langkah: 'Minta camat mengizinkannya dengan alasan, atau ulangi musyawarah. Catatannya tetap tersimpan.',
  },
  'musyawarah.tidak_ada': {
    status: 404,
    pesan: 'Musyawarah itu belum dicatat di wilayah Anda.',
    langkah: 'Catat musyawarahnya dahulu, lalu pilih di sini. Usulan tetap tersimpan.',
  },
  'musyawarah.pindaian_salah': {
    status: 422,
    pesan: 'Berkas ini bukan pindaian yang bisa dibaca.',
    langkah:
      'Pindai berita acara sebagai PDF, JPEG, atau PNG, lalu unggah lagi. Musyawarahnya tetap tersimpan.',
  },
  'musyawarah.desa_lain': {
    status: 422,
    pesan: 'Musyawarah itu dari desa lain.',
    langkah: 'Pilih musyawarah desa tempat orang ini tinggal. Usulan tetap tersimpan.',
  },
} as const satisfies Record<string, ProblemEntry>

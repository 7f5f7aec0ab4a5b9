import type { ProblemEntry } from './entry.ts'

export const pengesahan = {
  'pengesahan.kosong': {
    status: 422,
    pesan: 'Belum ada kasus yang siap untuk daftar ini.',
    langkah: 'Selesaikan dahulu pemeriksaannya, lalu bekukan daftar.',
  },
  'pengesahan.semua_ditahan': {
    status: 409,
    pesan: 'Semua usulan yang siap sedang ditahan, karena ada penolakan yang menyangkut seluruh keluarganya.',
    langkah: 'Minta verifikator melihatnya lagi, lalu bekukan daftarnya.',
  },
  'pengesahan.perlu_izin': {
    status: 409,
    pesan: 'Yang siap untuk daftar ini hanya orang yang dilindungi, dan mereka belum ditanya.',
    langkah:
      'Tanyakan dahulu, dan catat jawabannya di halaman Izin orang yang dilindungi. Kasusnya tetap tersimpan.',
  },
  'pengesahan.kode_cek_salah': {
    status: 422,
    pesan: 'Kode cek di surat tidak cocok dengan daftar yang dibekukan.',
    langkah: 'Periksa lagi huruf dan angkanya, atau cetak ulang surat dari daftar yang benar.',
  },
  'pengesahan.bukan_surat_asli': {
    status: 422,
    pesan: 'Berkas yang diunggah bukan surat asli yang ditandatangani.',
    langkah: 'Tanda tangani berkas PDF yang diunduh dari sini tanpa mengubahnya.',
  },
  'pengesahan.akar_belum_ada': {
    status: 409,
    pesan: 'Tanda tangan elektronik belum bisa diperiksa di sini.',
    langkah:
      'Minta pengelola sistem mengisi SETARA_AKAR_PSRE, atau cetak surat ini dan unggah pindaian yang ditandatangani basah. Daftar tetap tersimpan.',
  },
  'pengesahan.tanda_tangan_rusak': {
    status: 422,
    pesan: 'Tanda tangan elektronik pada surat ini tidak sah.',
    langkah:
      'Unduh lagi suratnya dari sini, minta ditandatangani sekali lagi, lalu unggah tanpa membukanya di program lain.',
  },
  'pengesahan.penandatangan_lain': {
    status: 422,
    pesan: 'Surat ini tidak ditandatangani dengan sertifikat pejabat yang tertulis di dalamnya.',
    langkah:
      'Minta pejabat itu sendiri yang menandatangani. Bila sertifikatnya baru, admin mencatat penandatangan lagi dengan sertifikat itu, lalu surat dicetak ulang.',
  },
  'pengesahan.tanpa_sertifikat': {
    status: 409,
    pesan: 'Sertifikat elektronik penandatangan surat ini belum dicatat.',
    langkah:
      'Minta admin kabupaten atau kota mencatat penandatangan dengan sertifikatnya, lalu cetak ulang surat; atau unggah pindaian yang ditandatangani basah.',
  },
  'pengesahan.sertifikat_asing': {
    status: 422,
    pesan: 'Sertifikat penandatangan tidak diterbitkan penyelenggara yang diakui.',
    langkah: 'Tanda tangani dengan sertifikat dari BSrE, atau unggah pindaian yang ditandatangani basah.',
  },
  'pengesahan.cap_waktu_salah': {
    status: 422,
    pesan:
      'Menurut cap waktunya, surat ini ditandatangani sebelum daftarnya dibekukan, atau pada hari yang belum tiba.',
    langkah:
      'Minta surat ini ditandatangani sekali lagi. Bila terulang, jam penyelenggara tanda tangannya keliru: sampaikan kepadanya, dan unggah pindaian yang ditandatangani basah.',
  },
  'pengesahan.sertifikat_dicabut': {
    status: 422,
    pesan: 'Menurut data di dalam surat ini, sertifikat penandatangan atau penerbitnya sudah dicabut.',
    langkah:
      'Minta sertifikat baru, minta admin mencatatnya, lalu cetak dan tanda tangani lagi; atau unggah pindaian yang ditandatangani basah.',
  },
  'pengesahan.tulisan_tertutup': {
    status: 422,
    pesan: 'Gambar tanda tangan, paraf, atau segel menutupi tulisan surat atau tanda tangan lain.',
    langkah: 'Unduh lagi suratnya. Saat menandatangani, letakkan gambarnya di bagian yang kosong.',
  },
  'pengesahan.tambahan_asing': {
    status: 422,
    pesan:
      'Sesudah surat ditandatangani, ada gambar yang ditambahkan tanpa sertifikat yang diakui dan berlaku.',
    langkah:
      'Unggah berkas sebelum gambar itu ditambahkan, atau segel dengan sertifikat dari penyelenggara yang diakui.',
  },
  'pengesahan.sertifikat_kedaluwarsa': {
    status: 422,
    pesan:
      'Sertifikat penandatangan tidak berlaku saat surat ini ditandatangani. Tanpa cap waktu, yang dihitung hari ini.',
    langkah:
      'Sudah ditandatangani sebelum sertifikatnya berakhir? Minta tanda tangan dengan cap waktu. Selain itu: perbarui sertifikatnya, minta admin mencatatnya, lalu cetak dan tanda tangani lagi; atau unggah pindaian yang ditandatangani basah.',
  },
  'pengesahan.sertifikat_oleh_admin': {
    status: 403,
    pesan: 'Sertifikat penandatangan dicatat oleh admin kabupaten atau kota.',
    langkah: 'Minta admin mencatat penandatangan ini, atau catat tanpa sertifikat untuk tanda tangan basah.',
  },
  'pengesahan.sertifikat_salah': {
    status: 422,
    pesan: 'Berkas ini bukan sertifikat elektronik.',
    langkah:
      'Pilih berkas sertifikat penandatangan, biasanya berakhir .cer, .crt, atau .pem. Kunci rahasianya jangan diunggah.',
  },
  'pengesahan.penandatangan_salah': {
    status: 422,
    pesan: 'Penandatangan tidak menjabat pada tanggal surat.',
    langkah: 'Periksa SK jabatan dan tanggal surat.',
  },
  'pengesahan.nomor_dipakai': {
    status: 409,
    pesan: 'Nomor surat atau berkas ini sudah dipakai.',
    langkah: 'Periksa nomor surat. Satu surat hanya untuk satu daftar.',
  },
  'pengesahan.belum_dibandingkan': {
    status: 409,
    pesan: 'Pindaian surat perlu dibandingkan oleh petugas kedua.',
    langkah: 'Minta petugas lain membandingkan kertas dan pindaiannya.',
  },
  'pengesahan.tidak_ada': {
    status: 404,
    pesan: 'Daftar pengesahan ini tidak ditemukan di wilayah Anda.',
    langkah: 'Periksa nomornya, atau hubungi petugas wilayah itu.',
  },
  'pengesahan.sudah_ada': {
    status: 409,
    pesan: 'Untuk kegiatan dan bulan ini sudah ada daftar yang dibekukan.',
    langkah: 'Lanjutkan daftar itu, atau bubarkan dahulu sebelum disahkan. Usulan tetap tersimpan.',
  },
  'pengesahan.tidak_beku': {
    status: 409,
    pesan: 'Daftar ini sudah disahkan atau sudah dibubarkan.',
    langkah: 'Lihat status daftarnya. Usulan di dalamnya tetap tersimpan.',
  },
  'pengesahan.belum_dicetak': {
    status: 409,
    pesan: 'Surat untuk daftar ini belum dicetak.',
    langkah: 'Cetak surat dari sini, minta tanda tangan, lalu unggah.',
  },
  'pengesahan.belum_diunggah': {
    status: 404,
    pesan: 'Surat bertanda tangan untuk daftar ini belum diunggah.',
    langkah: 'Minta verifikator mengunggahnya setelah surat ditandatangani.',
  },
  'pengesahan.tanggal_salah': {
    status: 422,
    pesan: 'Tanggal surat tidak cocok dengan daftar ini.',
    langkah: 'Pakai tanggal sejak daftar dibekukan sampai hari surat diunggah.',
  },
  'pengesahan.pindaian_salah': {
    status: 422,
    pesan: 'Berkas ini bukan pindaian yang bisa dibaca.',
    langkah: 'Pindai surat sebagai PDF, JPEG, atau PNG, lalu unggah lagi.',
  },
} as const satisfies Record<string, ProblemEntry>

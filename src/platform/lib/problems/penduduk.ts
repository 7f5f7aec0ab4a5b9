import type { ProblemEntry } from './entry.ts'

export const penduduk = {
  'individu.masih_dilayani': {
    status: 409,
    pesan: 'Orang ini masih terdaftar atau kasusnya masih berjalan.',
    langkah: 'Akhiri dulu pendaftaran dan kasusnya, lalu ulangi. Datanya tetap seperti semula.',
  },
  'individu.tidak_ada': {
    status: 404,
    pesan: 'Orang ini tidak ditemukan di wilayah Anda.',
    langkah: 'Periksa nomornya, atau hubungi petugas wilayah tempat tinggalnya.',
  },
  'pemadanan.daftar_kosong': {
    status: 409,
    pesan: 'Tidak ada orang ber-NIK yang perlu ditanyakan.',
    langkah: 'Pilih seluruh register, atau ambil daftarnya sesudah ada usulan baru.',
  },
  'pemadanan.berkas_sudah': {
    status: 409,
    pesan: 'Berkas ini sudah pernah dicatat. Tidak ada yang berubah.',
    langkah: 'Lihat di halaman Pemadanan lewat berkas. Bila ada jawaban baru, pilih berkas yang baru.',
  },
  'pemadanan.tanpa_jawaban': {
    status: 422,
    pesan: 'Berkas ini tidak berisi jawaban yang bisa disimpan.',
    langkah:
      'Sebabnya tertulis per baris pada pemeriksaan berkas. Tolak catatan ini, dan minta berkas yang benar.',
  },
  'individu.nik_dipakai': {
    status: 409,
    pesan: 'NIK ini sudah tercatat untuk orang lain.',
    langkah: 'Periksa NIK pada kartu keluarga. Bila benar, minta verifikator membandingkan kedua data.',
  },
  'individu.pindah_kabkota': {
    status: 422,
    pesan: 'Desa itu ada di kabupaten atau kota lain.',
    langkah: 'Pilih "Pindah ke kabupaten lain" pada halaman orangnya. Data di sini tetap tersimpan.',
  },
  'individu.tanpa_perbaikan': {
    status: 409,
    pesan: 'Tidak ada lagi yang perlu diperbaiki pada data orang ini.',
    langkah: 'Mungkin petugas lain sudah memperbaikinya. Untuk perubahan lain, buka halaman orangnya.',
  },
  'individu.lebih_baru': {
    status: 409,
    pesan: 'Untuk data ini sudah ada keterangan dari hari yang lebih baru.',
    langkah:
      'Lihat riwayat orangnya. Bila keterangan Anda masih benar sekarang, kirim dengan tanggal hari ini. Belum ada yang berubah.',
  },
  'individu.perlu_verifikator': {
    status: 403,
    pesan: 'Nama, NIK, kelahiran, dan data diri lain diperbaiki oleh verifikator dinas sosial.',
    langkah: 'Kirim dulu yang lain, lalu minta verifikator memperbaiki sisanya. Belum ada yang berubah.',
  },
  'surat_terdaftar.belum_terdaftar': {
    status: 409,
    pesan: 'Orang ini belum terdaftar, jadi suratnya belum bisa dibuat.',
    langkah: 'Lihat keadaan usulannya. Setelah ditetapkan, suratnya bisa dibuat kapan saja.',
  },
  'keluarga.tidak_ada': {
    status: 404,
    pesan: 'Belum ada orang lain dengan nomor itu yang tercatat dalam keluarga di wilayah Anda.',
    langkah: 'Periksa NIK atau nomor sementaranya. Belum ada yang berubah.',
  },
  'keluarga.berubah': {
    status: 409,
    pesan: 'Ada yang dipilih yang sudah diusulkan, sudah menerima, atau bukan anggota keluarga ini lagi.',
    langkah: 'Belum ada yang disimpan. Di bawah ini pilihan yang masih bisa: periksa, lalu kirim lagi.',
  },
  'keluarga.tanpa_pilihan': {
    status: 422,
    pesan: 'Belum ada yang dipilih untuk diusulkan.',
    langkah: 'Tandai paling sedikit satu, lalu kirim lagi.',
  },
  'keluarga.tanpa_dewasa': {
    status: 422,
    pesan:
      'Program untuk keluarga diminta atas nama anggota berumur 17 tahun atau lebih, dan di sini belum ada.',
    langkah:
      'Belum ada yang disimpan. Periksa tanggal lahirnya, atau kirim tanpa program: semuanya tetap diusulkan masuk daftar.',
  },
  'keluarga.sudah_tercatat': {
    status: 409,
    pesan: 'Ada yang sudah tercatat dalam keluarga lain, atau bersama orang yang tidak ditulis di sini.',
    langkah:
      'Belum ada yang disimpan. Cari orangnya: usulkan dari halaman keluarganya, catat dulu bahwa ia berpisah atau pindah, atau tulis semua anggotanya di sini.',
  },
  'keluarga.sudah_diusulkan': {
    status: 409,
    pesan: 'Semua anggota keluarga ini sudah terdaftar, atau usulannya sedang berjalan.',
    langkah: 'Cari salah satu namanya untuk melihat keadaannya. Tidak perlu mengusulkan lagi.',
  },
  'keluarga.dilindungi': {
    status: 409,
    pesan: 'Orang yang namanya dilindungi tidak diusulkan bersama keluarganya.',
    langkah: 'Usulkan dari halaman orangnya sendiri.',
  },
  'keluarga.bukan_anggota': {
    status: 422,
    pesan: 'Yang ikut harus dari keluarga yang sama.',
    langkah: 'Pilih lagi siapa yang ikut. Belum ada yang berubah.',
  },
  'kunjungan.sudah_dicatat': {
    status: 409,
    pesan: 'Hasil kunjungan ini sudah dicatat. Hasil yang baru ini belum disimpan.',
    langkah: 'Lihat yang tercatat di halaman keluarganya, dan perbaiki dari sana bila keliru.',
  },
  'kunjungan.tidak_ada': {
    status: 404,
    pesan: 'Kunjungan ini tidak ditemukan di wilayah Anda.',
    langkah: 'Buka lagi daftar kunjungannya. Belum ada yang berubah.',
  },
  'peristiwa.tidak_ada': {
    status: 404,
    pesan: 'Peristiwa ini tidak ditemukan pada orang ini.',
    langkah: 'Buka lagi halaman orangnya. Belum ada yang berubah.',
  },
  'peristiwa.sudah_berubah': {
    status: 409,
    pesan: 'Sesudah peristiwa ini ada perubahan lain pada keluarganya.',
    langkah:
      'Batalkan dulu yang lebih baru, atau betulkan keluarganya satu per satu. Belum ada yang berubah.',
  },
  'peristiwa.bukan_ibu': {
    status: 409,
    pesan: 'Menurut datanya, orang ini laki-laki atau masih anak-anak.',
    langkah: 'Catat di halaman ibunya. Bila datanya keliru, perbaiki dulu. Belum ada yang berubah.',
  },
  'peristiwa.sudah_lahir': {
    status: 409,
    pesan: 'Bayi dari ibu ini sudah tercatat di keluarganya, mungkin oleh kantor lain.',
    langkah:
      'Bayi yang sama? Lengkapi datanya di halaman bayinya. Kembar? Pilih itu di bawah, lalu simpan lagi. Belum ada yang berubah.',
  },
  'peristiwa.anak_dilayani': {
    status: 409,
    pesan: 'Anak ini sudah terdaftar, atau kasusnya sedang berjalan.',
    langkah: 'Periksa dulu apakah anaknya benar tidak ada. Belum ada yang berubah.',
  },
  'pindah.tidak_ada': {
    status: 404,
    pesan: 'Kepindahan ini tidak ditemukan di wilayah Anda.',
    langkah: 'Buka lagi daftar kepindahan. Orangnya tetap tercatat di tempatnya.',
  },
  'pindah.tidak_di_tempat_lain': {
    status: 404,
    pesan: 'NIK ini belum tercatat di kabupaten atau kota lain.',
    langkah: 'Cari orangnya di wilayah Anda. Bila belum ada, usulkan ia seperti warga baru.',
  },
  'pindah.giliran_lain': {
    status: 403,
    pesan: 'Kabupaten atau kota yang lain yang menjawab kepindahan ini.',
    langkah: 'Tunggu jawabannya. Sampai itu orangnya tetap tercatat di tempat asalnya.',
  },
  'pindah.ditarik': {
    status: 409,
    pesan: 'Kepindahan ini sudah ditarik kembali oleh yang mengajukannya.',
    langkah: 'Tidak ada yang perlu dijawab. Orangnya tetap tercatat di tempat asalnya.',
  },
  'pindah.dijawab': {
    status: 409,
    pesan: 'Kabupaten atau kota yang lain sudah menjawab.',
    langkah: 'Sudah telanjur pindah? Minta daerah tujuannya memindahkan kembali.',
  },
  'pindah.daerah_luar': {
    status: 409,
    pesan: 'Kabupaten atau kota itu tidak bekerja di pemasangan ini, jadi tidak ada yang bisa menjawab.',
    langkah: 'Pilih "Catat pindah keluar daerah" pada halaman orangnya. Belum ada yang berubah.',
  },
  'pindah.daerah_hadir': {
    status: 409,
    pesan: 'Kabupaten atau kota itu bekerja di pemasangan ini, dan menjawab kepindahannya sendiri.',
    langkah:
      'Pilih "Pindah ke kabupaten lain" atau "Catat pendatang dari kabupaten lain". Belum ada yang berubah.',
  },
  'pindah.sudah_dicatat': {
    status: 409,
    pesan: 'Kepindahan orang ini sudah dicatat, dan menunggu kasusnya selesai.',
    langkah: 'Kalau catatan itu keliru, tarik dulu di halaman Orang dan keluarga.',
  },
  'pindah.sudah': {
    status: 409,
    pesan: 'Orang ini tidak tercatat lagi sebagai penduduk di sini.',
    langkah: 'Lihat halamannya untuk tahu sebabnya. Belum ada yang berubah.',
  },
  'kematian.bukti_kosong': {
    status: 422,
    pesan: 'Kabar ini perlu keterangan: siapa yang menyampaikan dan bagaimana ia tahu.',
    langkah: 'Tulis keterangannya, lalu kirim lagi. Belum ada yang berubah.',
  },
  'kematian.satu_sumber': {
    status: 409,
    pesan: 'Seseorang sudah menyatakan orang ini masih hidup, jadi satu kabar ini belum cukup.',
    langkah:
      'Catat kabar ini di halaman orangnya. Kematian berlaku sesudah petugas lain mendengarnya juga. Belum ada yang berubah.',
  },
} as const satisfies Record<string, ProblemEntry>

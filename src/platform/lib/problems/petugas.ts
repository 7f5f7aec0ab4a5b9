import type { ProblemEntry } from './entry.ts'

export const petugas = {
  'berkas.berbahaya': {
    status: 422,
    pesan: 'Berkas ini memuat virus, jadi tidak disimpan.',
    langkah: 'Pindai ulang suratnya di komputer lain, lalu kirim lagi. Tidak ada yang berubah.',
  },
  'berkas.belum_diperiksa': {
    status: 503,
    pesan: 'Berkas belum bisa diperiksa dari virus, jadi belum disimpan.',
    langkah: 'Tunggu beberapa menit, lalu coba lagi. Tidak ada yang berubah.',
  },
  'sesi.tidak_ada': {
    status: 401,
    pesan: 'Anda belum masuk.',
    langkah: 'Masuk dulu, lalu coba lagi.',
  },
  'latihan.disiapkan': {
    status: 503,
    pesan: 'Latihan ini belum bisa disiapkan.',
    langkah: 'Coba lagi sebentar lagi. Latihan yang sudah selesai tetap tercatat.',
  },
  'contoh.disiapkan': {
    status: 503,
    pesan: 'Petugas contoh masih disiapkan.',
    langkah: 'Muat ulang halaman ini sebentar lagi.',
  },
  'sesi.peran_salah': {
    status: 403,
    pesan: 'Tugas ini bukan untuk peran Anda.',
    langkah: 'Minta petugas yang berwenang untuk melanjutkan. Data tetap tersimpan.',
  },
  'sesi.di_luar_wilayah': {
    status: 403,
    pesan: 'Data ini di luar wilayah tugas Anda.',
    langkah: 'Hubungi petugas wilayah itu. Data tetap tersimpan.',
  },
  'sesi.peran_ganda': {
    status: 422,
    pesan: 'Anda memegang lebih dari satu peran.',
    langkah: 'Sebutkan peran yang dipakai, lalu coba lagi.',
  },
  'sesi.asal_lain': {
    status: 403,
    pesan: 'Isian ini tidak dikirim dari halaman situs ini.',
    langkah: 'Buka halamannya di situs ini, lalu isi di sana. Tidak ada yang berubah.',
  },
  'bukaan.habis': {
    status: 429,
    pesan: 'Anda sudah mencari banyak orang dalam satu jam ini.',
    langkah:
      'Buka "Data yang dibuka petugas" (di menu, atau di dalam "Pantau kerja"), pilih sebabnya, lalu ulangi. Kasus yang menunggu Anda tetap bisa dibuka.',
  },
  'bukaan.belum_habis': {
    status: 409,
    pesan: 'Jatah Anda jam ini belum habis.',
    langkah: 'Lanjutkan saja pekerjaan Anda.',
  },
  'bukaan.tunggu': {
    status: 429,
    pesan: 'Jatah jam ini sudah ditambah tiga kali.',
    langkah: 'Lanjutkan pada jam berikutnya. Kasus yang menunggu Anda tetap bisa dibuka.',
  },
  'bukaan.cari_lagi': {
    status: 404,
    pesan: 'Jawaban ini hanya terbuka satu jam, bagi yang mencarinya.',
    langkah: 'Cari orangnya lagi di "Data yang dibuka petugas".',
  },
  'bukaan.temuan_tidak_ada': {
    status: 404,
    pesan: 'Temuan ini tidak menunggu Anda. Mungkin sudah ditutup.',
    langkah: 'Lihat daftarnya di "Temuan pelindungan data". Tidak ada yang berubah.',
  },
  'bukaan.tidak_ada': {
    status: 404,
    pesan: 'Catatan ini tidak menunggu pemeriksaan Anda.',
    langkah: 'Pilih dari daftar pada "Data yang dibuka petugas". Tidak ada yang berubah.',
  },
  'petugas.tidak_ada': {
    status: 404,
    pesan: 'Petugas ini belum tercatat.',
    langkah: 'Periksa namanya, atau catat dahulu dengan: npm run setara -- petugas tambah.',
  },
  'petugas.nama_ganda': {
    status: 409,
    pesan: 'Ada lebih dari satu petugas dengan nama ini.',
    langkah: 'Sebutkan nomor petugasnya (petugas_id) sebagai ganti nama.',
  },
  'petugas.diri_sendiri': {
    status: 409,
    pesan: 'Tidak ada yang bisa memberi peran kepada dirinya sendiri.',
    langkah: 'Minta admin lain mencatatnya. Peran Anda tetap seperti semula.',
  },
  'petugas.belum_diakui': {
    status: 403,
    pesan: 'Akun Anda belum diakui, jadi belum dihitung sebagai satu dari dua petugas.',
    langkah:
      'Minta kepala dinas atau wakilnya mengakuinya di "Akun yang belum diakui". Kepala yang pertama diakui pengelola mesin. Tidak ada yang berubah.',
  },
  'pengakuan.tidak_menunggu': {
    status: 409,
    pesan: 'Akun ini tidak menunggu pengakuan: undangannya belum dipakai, atau akunnya sudah diakui.',
    langkah: 'Minta orangnya membuka undangan dan masuk dulu, lalu ulangi. Tidak ada yang berubah.',
  },
  'pengakuan.orang_sama': {
    status: 409,
    pesan: 'Ini akun Anda sendiri, atau Anda yang membuat tautannya.',
    langkah: 'Minta kepala dinas yang lain atau pengelola mesin mengakuinya. Tidak ada yang berubah.',
  },
  'penelaah.tidak_perlu': {
    status: 409,
    pesan: 'Kasus ini tidak menunggu penelaah dari luar.',
    langkah:
      'Ia hanya diundang untuk keberatan yang tidak boleh ditelaah verifikator mana pun. Tidak ada yang berubah.',
  },
  'petugas.penugasan_tidak_ada': {
    status: 404,
    pesan: 'Penugasan ini tidak ditemukan di wilayah Anda.',
    langkah: 'Pilih penugasan dari daftar petugas. Tidak ada yang berubah.',
  },
  'petugas.pihak_luar': {
    status: 409,
    pesan: 'Peran itu milik pihak yang tidak bekerja di pemasangan ini.',
    langkah:
      'Verifikator dan kepala dinas mencatat tindakannya dari suratnya. Pihak itu mau bergabung? Minta pengelola mesin menjalankan setara pasang lagi.',
  },
  'petugas.luar_layanan': {
    status: 409,
    pesan: 'Wilayah itu tidak dilayani pemasangan ini.',
    langkah:
      'Periksa kode wilayahnya. Untuk menambah wilayah, minta pengelola mesin menjalankan setara pasang lagi.',
  },
  'petugas.hanya_nasional': {
    status: 422,
    pesan: 'Peran Kemendagri hanya ada untuk seluruh Indonesia.',
    langkah: 'Kosongkan wilayahnya. Untuk satu provinsi, pilih peran dinas sosial provinsi.',
  },
  'petugas.tanpa_wilayah': {
    status: 422,
    pesan: 'Hanya petugas kementerian yang bekerja untuk seluruh Indonesia.',
    langkah: 'Pilih wilayah tugasnya. Isian lain tetap tersimpan.',
  },
  'petugas.tanpa_program': {
    status: 422,
    pesan: 'Pemilik program memegang satu program, dan peran lain tidak memegang program.',
    langkah: 'Pilih programnya, atau kosongkan. Isian lain tetap tersimpan.',
  },
  'petugas.peran_tidak_ada': {
    status: 422,
    pesan: 'Peran ini tidak bisa diberikan kepada petugas.',
    langkah: 'Pilih salah satu peran yang tersedia. Data petugas tetap tersimpan.',
  },
  'petugas.undangan_salah': {
    status: 404,
    pesan: 'Undangan ini tidak berlaku lagi: sudah dipakai, diganti, atau lewat waktunya.',
    langkah: 'Minta undangan baru kepada admin kabupaten atau kota Anda. Peran Anda tetap tercatat.',
  },
  'petugas.sudah_berkunci': {
    status: 409,
    pesan: 'Petugas ini sudah punya cara masuk sendiri.',
    langkah:
      'Kehilangan kuncinya? Pakai "Pulihkan cara masuk", yang perlu dua admin. Tidak ada yang berubah.',
  },
  'petugas.undang_admin': {
    status: 403,
    pesan: 'Petugas ini admin. Tautannya hanya bisa dibuat oleh Kementerian.',
    langkah: 'Minta Pusdatin membuatnya. Tidak ada yang berubah.',
  },
  'petugas.kunci_salah': {
    status: 401,
    pesan: 'Kunci sandi ini belum bisa dipakai masuk.',
    langkah: 'Coba lagi, atau minta admin kabupaten atau kota Anda memulihkan cara masuk Anda.',
  },
  'petugas.sandi_salah': {
    status: 401,
    pesan: 'Nama masuk, sandi, atau kode 6 angkanya belum cocok.',
    langkah: 'Tunggu kode berikutnya di aplikasi Anda, lalu coba lagi. Lupa sandi? Hubungi admin Anda.',
  },
  'petugas.sandi_lemah': {
    status: 422,
    pesan: 'Sandi ini terlalu mudah ditebak.',
    langkah: 'Pakai paling sedikit 12 huruf atau angka, misalnya empat kata yang tidak berhubungan.',
  },
  'petugas.angka_salah': {
    status: 422,
    pesan: 'Kode 6 angka ini belum cocok.',
    langkah: 'Pindai lagi gambar di atas dengan aplikasi Anda, lalu tulis kode yang sedang tampil.',
  },
  'petugas.nama_dipakai': {
    status: 409,
    pesan: 'Nama masuk ini sudah dipakai petugas lain.',
    langkah: 'Pilih nama lain, misalnya dengan tambahan nama desa. Undangan Anda tetap berlaku.',
  },
  'petugas.akun_dipakai': {
    status: 409,
    pesan: 'Akun instansi ini sudah dipakai petugas lain.',
    langkah: 'Pakai akun Anda sendiri, atau kunci sandi. Undangan Anda tetap berlaku.',
  },
  'petugas.akun_salah': {
    status: 401,
    pesan: 'Masuk dengan akun instansi belum berhasil.',
    langkah: 'Coba lagi dari halaman masuk. Kunci sandi dan sandi Anda tetap bisa dipakai.',
  },
  'petugas.akun_belum': {
    status: 401,
    pesan: 'Akun instansi ini belum terhubung dengan petugas di sini.',
    langkah: 'Buka tautan undangan Anda dan pilih akun instansi di sana, atau minta undangan kepada admin.',
  },
  'petugas.akun_satu_faktor': {
    status: 403,
    pesan: 'Akun instansi Anda masuk dengan sandi saja.',
    langkah: 'Nyalakan kode atau kunci keamanan di akun instansi Anda, lalu masuk lagi.',
  },
  'sesi.masuk_lagi': {
    status: 403,
    pesan: 'Untuk mengubah cara masuk, masuk sekali lagi dulu.',
    langkah: 'Buka "Akun saya", pilih "Masuk sekali lagi", lalu ulangi. Belum ada yang berubah.',
  },
  'petugas.pengganti_salah': {
    status: 422,
    pesan: 'Petugas ini tidak bisa menggantikannya.',
    langkah: 'Pilih petugas lapangan lain di kabupaten atau kota ini. Pembagian tugas tetap seperti semula.',
  },
  'kerja.tidak_ada': {
    status: 409,
    pesan: 'Pekerjaan ini sedang berjalan, atau sudah tidak ada di antrean.',
    langkah: 'Lihat lagi daftarnya. Yang sudah selesai tetap tersimpan.',
  },
  'permintaan.tidak_ada': {
    status: 409,
    pesan: 'Permintaan ini tidak ada, atau sudah dijawab.',
    langkah: 'Lihat lagi daftar permintaan. Jawaban yang sudah tercatat tetap berlaku.',
  },
  'petugas.perlu_tanda': {
    status: 403,
    pesan: 'Tindakan ini harus Anda tandatangani dengan kunci sandi.',
    langkah: 'Lakukan lewat halaman petugas, lalu pakai kunci sandi Anda. Belum ada yang berubah.',
  },
} as const satisfies Record<string, ProblemEntry>

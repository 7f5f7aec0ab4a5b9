import type { ProblemEntry } from './entry.ts'

export const perkara = {
  'perkara.tidak_ada': {
    status: 404,
    pesan: 'Kasus ini tidak ditemukan di wilayah Anda.',
    langkah: 'Periksa alamat atau tiketnya. Tidak ada data yang berubah.',
  },
  'perkara.langkah_salah': {
    status: 409,
    pesan: 'Langkah ini tidak bisa dilakukan pada keadaan kasus sekarang.',
    langkah: 'Lihat status kasus untuk tahu langkah berikutnya. Semua data tetap tersimpan.',
  },
  'perkara.berubah': {
    status: 409,
    pesan: 'Petugas lain baru saja mengubah kasus ini.',
    langkah: 'Lihat keadaannya yang baru. Yang Anda tulis masih ada di bawah.',
  },
  'perkara.keluarga_berubah': {
    status: 409,
    pesan:
      'Keluarga ini berubah sejak halaman dibuka: ada anggota yang pindah, meninggal, baru diusulkan, atau sudah diputuskan.',
    langkah:
      'Belum ada yang disimpan untuk keluarga ini. Lihat anggotanya sekarang, lalu kirim lagi. Yang Anda tulis masih ada.',
  },
  'perkara.isi_lain': {
    status: 409,
    pesan: 'Kiriman dengan id ini sudah diterima dengan isi yang lain. Isi yang baru ini belum disimpan.',
    langkah: 'Lihat yang sudah tersimpan. Bila isi yang baru tetap perlu, kirim sebagai kiriman baru.',
  },
  'perkara.peran_lain': {
    status: 403,
    pesan: 'Langkah ini dilakukan oleh peran lain.',
    langkah: 'Minta petugas dengan peran itu. Semua data tetap tersimpan.',
  },
  'perkara.wilayah_lain': {
    status: 403,
    pesan: 'Penugasan Anda tidak mencakup desa ini.',
    langkah: 'Minta petugas yang bertugas di sana. Semua data tetap tersimpan.',
  },
  'wilayah.tidak_dilayani': {
    status: 422,
    pesan: 'Daerah itu tidak dilayani di situs ini.',
    langkah:
      'Datangi kantor desa atau Dinas Sosial di sana. Darurat? Langsung ke IGD rumah sakit, atau telepon 119.',
  },
  'perkara.orang_sama': {
    status: 409,
    pesan: 'Anda sudah menangani bagian lain dari kasus ini.',
    langkah: 'Langkah ini harus dilakukan petugas lain. Semua data tetap tersimpan.',
  },
  'perkara.usul_ditolak': {
    status: 409,
    pesan: 'Usul ini sudah ditolak atau ditarik kembali.',
    langkah: 'Bila masih perlu, isi lagi formulirnya. Alasannya ada di halaman tempat Anda mengusulkan.',
  },
  'perkara.tak_bisa_ditarik': {
    status: 409,
    pesan:
      'Langkah itu tidak bisa Anda tarik kembali: sudah dilanjutkan, sudah ditarik, atau bukan langkah peran Anda.',
    langkah: 'Lihat riwayat kasus. Langkah yang lebih baru harus ditarik lebih dulu oleh yang mengambilnya.',
  },
  'perkara.sudah_dilanjutkan': {
    status: 409,
    pesan:
      'Langkah ini tidak bisa ditarik lagi: sesudahnya sudah ada keberatan atau kasus lain yang bergantung padanya.',
    langkah: 'Buka halaman orangnya, dan betulkan lewat kasus yang lebih baru itu. Tidak ada yang diubah.',
  },
  'perkara.di_daftar': {
    status: 409,
    pesan: 'Kasus ini sudah masuk daftar yang dibekukan. Minta kepala dinas membubarkan daftarnya dulu.',
    langkah: 'Sesudah daftar dibubarkan, langkah ini bisa ditarik kembali.',
  },
  'perkara.orang_berubah': {
    status: 409,
    pesan: 'Kasus ini tidak bisa dibuka lagi: orangnya tercatat meninggal, pindah, atau salah catat.',
    langkah: 'Bila catatan itu keliru, betulkan dulu di halaman orangnya.',
  },
  'perkara.bukan_pengisi': {
    status: 403,
    pesan: 'Verifikator hanya bisa menarik kasus yang ia masukkan sendiri.',
    langkah: 'Minta yang memasukkannya, orangnya sendiri, atau operator desa.',
  },
  'perkara.paraf_tidak_ada': {
    status: 409,
    pesan: 'Tidak ada paraf Anda yang menunggu: sudah ditarik, atau kasusnya sudah berlanjut.',
    langkah: 'Lihat riwayat kasus untuk tahu keadaannya sekarang.',
  },
  'perkara.tanpa_paraf': {
    status: 409,
    pesan: 'Langkah ini perlu dua petugas, dan petugas pertama belum memaraf.',
    langkah: 'Minta petugas pertama memaraf, lalu ulangi. Semua data tetap tersimpan.',
  },
  'perkara.pihak_hadir': {
    status: 409,
    pesan: 'Pihak itu bekerja sendiri di pemasangan ini, jadi tindakannya tidak bisa dicatat oleh dinas.',
    langkah: 'Minta petugasnya melakukannya dengan akunnya sendiri. Tidak ada data yang berubah.',
  },
  'perkara.pihak_luar': {
    status: 409,
    pesan: 'Pihak itu tidak bekerja di pemasangan ini, jadi tidak ada yang akan menerimanya di sini.',
    langkah: 'Urus lewat surat, lalu minta verifikator mencatat hasilnya. Tidak ada data yang berubah.',
  },
  'perkara.belum_disiapkan': {
    status: 409,
    pesan: 'Keputusan pihak luar dicatat dua petugas, dan verifikator belum menyiapkan catatannya.',
    langkah: 'Minta verifikator menyiapkannya dari dokumennya, lalu setujui di halaman kasus.',
  },
  'perkara.sudah_disiapkan': {
    status: 409,
    pesan: 'Untuk kasus ini sudah ada catatan yang menunggu kepala dinas.',
    langkah: 'Baca catatan itu di halaman kasus. Kalau keliru, catatan itu ditarik atau ditolak dulu.',
  },
  'perkara.catatan_usang': {
    status: 409,
    pesan: 'Kasus ini sudah berubah sejak catatannya disiapkan, jadi catatan itu tidak bisa disetujui.',
    langkah: 'Baca riwayat kasusnya. Kalau dokumennya masih berlaku, verifikator menyiapkannya lagi.',
  },
  'perkara.dokumen_mendatang': {
    status: 422,
    pesan: 'Tanggal dokumen itu belum tiba.',
    langkah: 'Salin tanggal yang tertulis pada dokumennya, lalu simpan lagi.',
  },
  'perkara.jendela_tutup': {
    status: 409,
    pesan: 'Masa untuk langkah ini sedang tutup.',
    langkah: 'Kasus tetap tersimpan dan ikut periode berikutnya.',
  },
  'perkara.satu_satu': {
    status: 422,
    pesan: 'Keputusan ini diambil untuk satu orang pada satu waktu.',
    langkah: 'Buka kasusnya satu per satu. Yang lain belum berubah.',
  },
  'perkara.alasan_kosong': {
    status: 422,
    pesan: 'Keputusan ini perlu penjelasan untuk orangnya.',
    langkah: 'Tulis penjelasan yang bisa ia baca sendiri, lalu simpan lagi.',
  },
  'perkara.belum_ganda': {
    status: 409,
    pesan: 'Tidak ada usulan lain yang terbuka untuk orang ini.',
    langkah: 'Bila orangnya tercatat dua kali, gabungkan dulu kedua catatannya.',
  },
} as const satisfies Record<string, ProblemEntry>

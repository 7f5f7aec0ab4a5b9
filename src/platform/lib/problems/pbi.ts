import type { ProblemEntry } from './entry.ts'

export const pbi = {
  'pbi.sudah_ada': {
    status: 409,
    pesan: 'Sudah ada kasus jaminan kesehatan yang terbuka untuk orang ini.',
    langkah: 'Buka kasus itu dari halaman orangnya. Belum ada yang berubah.',
  },
  'pbi.belum_tercatat': {
    status: 404,
    pesan: 'Tidak ada orang dengan NIK ini di register kabupaten atau kota ini.',
    langkah:
      'Periksa angkanya. Sudah benar? Pakai halaman warga: Usulkan, lalu "Jaminan kesehatan (BPJS) aktif lagi". Di sana orangnya tidak harus tercatat dahulu.',
  },
  'pbi.sudah_peserta': {
    status: 409,
    pesan: 'Jaminan kesehatan orang ini sudah dibayar negara, atau sedang didaftarkan.',
    langkah: 'Tidak perlu mengusulkan lagi. Bila kartunya ditolak, minta diaktifkan lagi.',
  },
  'pbi.belum_terdaftar': {
    status: 409,
    pesan: 'Sebab "miskin dan terdaftar" hanya untuk orang yang sudah terdaftar.',
    langkah:
      'Belum ada yang disimpan. Yang belum terdaftar diusulkan masuk daftar dulu, kecuali ada sebab lain yang benar.',
  },
  'pbi.bukan_sasaran': {
    status: 409,
    pesan: 'Menurut desilnya, keluarga ini di luar sasaran jaminan kesehatan yang dibayar negara.',
    langkah:
      'Belum ada yang disimpan. Bila desilnya keliru, minta diperbaiki dulu. Sebab lain boleh dipakai bila benar.',
  },
  'pbi.sudah_dijawab': {
    status: 409,
    pesan: 'Semua kasus di berkas ini sudah punya jawaban BPJS.',
    langkah: 'Pilih berkas lain, atau buka kasusnya untuk melihat jawabannya.',
  },
  'pbi.meninggal': {
    status: 409,
    pesan: 'Orang ini tercatat sudah meninggal.',
    langkah:
      'Orangnya masih hidup? Minta kantor desa atau Dinas Sosial mencatatnya di halamannya, lalu kirim lagi. Satu kata dari keluarga cukup.',
  },
  'pbi.masih_aktif': {
    status: 409,
    pesan: 'Jaminan kesehatan orang ini aktif menurut jawaban BPJS terakhir.',
    langkah: 'Minta fasilitas kesehatan memeriksa kartunya lagi. Bila tetap ditolak, hubungi BPJS di 165.',
  },
  'pbi.tanpa_kuota': {
    status: 422,
    pesan: 'Kasusnya siap, tetapi kuota PBI-JKN daerah ini belum dicatat.',
    langkah: 'Minta kementerian mencatat kuotanya, lalu bekukan lagi. Kasusnya tetap menunggu.',
  },
  'pbi.kuota_penuh': {
    status: 422,
    pesan: 'Kasusnya siap, tetapi di kuota PBI-JKN tidak ada tempat bebas.',
    langkah:
      'Kuotanya baru dicatat? Coba lagi beberapa menit lagi. Selain itu, mintakan tambahan kuota. Kasusnya tetap menunggu.',
  },
  'pbi.sudah_disampaikan': {
    status: 409,
    pesan: 'Ini sudah dicatat sampai di BPJS, atau sudah dijawab.',
    langkah: 'Tidak perlu dicatat lagi. Catat jawaban BPJS bila sudah datang.',
  },
  'pbi.bukan_peserta': {
    status: 409,
    pesan: 'Jaminan kesehatan orang ini tidak dibayar negara, jadi tidak ada yang diakhiri.',
    langkah: 'Periksa lagi orangnya. Belum ada yang berubah.',
  },
  'pbi.kematian_belum_pasti': {
    status: 409,
    pesan: 'Kematian orang ini belum dipastikan dua sumber.',
    langkah: 'Catat dulu kabar dukanya pada halaman orangnya. Sampai itu jaminannya tetap.',
  },
  'pbi.sudah_berpasangan': {
    status: 409,
    pesan: 'Penggantinya sudah menggantikan orang lain, atau usulannya tidak ada lagi.',
    langkah: 'Pilih pengganti yang lain, atau kosongkan. Belum ada yang berubah.',
  },
  'pbi.kabar_belum_sampai': {
    status: 409,
    pesan: 'Kabarnya belum sampai kepada orangnya.',
    langkah: 'Minta kantor desa menyerahkan suratnya. Sampai itu jaminannya tetap.',
  },
  'pbi.masih_boleh_menjawab': {
    status: 409,
    pesan: 'Orangnya masih boleh menjawab: 14 hari sejak kabarnya sampai.',
    langkah: 'Tunggu sampai waktunya habis. Sampai itu jaminannya tetap.',
  },
  'pbi.dalam_perawatan': {
    status: 409,
    pesan: 'Orang ini sedang dalam perawatan.',
    langkah: 'Jaminannya tidak bisa diakhiri selama ia dirawat.',
  },
  'pbi.belum_dikonfirmasi': {
    status: 422,
    pesan: 'Permintaan berhenti ini belum dipastikan dengan orangnya.',
    langkah: 'Datangi atau telepon orangnya, lalu catat harinya. Sampai itu jaminannya tetap.',
  },
  'pbi.berkas_tidak_ada': {
    status: 404,
    pesan: 'Berkas ini tidak ditemukan di wilayah Anda.',
    langkah: 'Buka lagi daftar berkasnya.',
  },
} as const satisfies Record<string, ProblemEntry>

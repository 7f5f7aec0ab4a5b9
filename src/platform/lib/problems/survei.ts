import type { ProblemEntry } from './entry.ts'

export const survei = {
  'survei.tidak_ada': {
    status: 404,
    pesan: 'Survei ini tidak ada di wilayah Anda.',
    langkah: 'Pilih surveinya dari halaman Survei.',
  },
  'survei.tanpa_kerangka': {
    status: 409,
    pesan: 'Survei ini belum punya kerangka.',
    langkah: 'Unggah dulu kerangkanya, lalu undi bloknya.',
  },
  'survei.sudah_diundi': {
    status: 409,
    pesan: 'Blok survei ini sudah diundi. Kerangka dan undiannya tidak bisa diganti.',
    langkah: 'Teruskan dengan blok yang terundi, atau umumkan survei baru.',
  },
  'survei.tanpa_cacah': {
    status: 409,
    pesan: 'Belum ada keluarga yang tercacah di sini, jadi belum ada yang diundi.',
    langkah:
      'Unggah dulu hasil cacahnya. Bila sebuah blok tidak dihuni, tulis nomornya dan tandai sebagai kosong.',
  },
  'survei.belum_lengkap': {
    status: 409,
    pesan: 'Masih ada blok yang belum diundi, atau keluarga terundi yang belum ada hasilnya.',
    langkah: 'Halaman survei menyebut bloknya. Catat juga keluarga yang menolak atau tidak ditemui.',
  },
  'survei.belum_ditelaah': {
    status: 409,
    pesan: 'Masih ada keluarga yang tautannya belum ditelaah dua orang.',
    langkah: 'Buka halaman survei. Penelaah kedua masuk dengan akunnya sendiri.',
  },
  'survei.tanpa_penerima': {
    status: 409,
    pesan:
      'Register belum mengenal penerima program ini pada bulan itu, jadi siapa yang terlewat belum diketahui.',
    langkah:
      'Terbitkan sesudah daftar bulan itu ditetapkan atau dicatat dinas. Semua jawaban tetap tersimpan.',
  },
  'survei.sudah_terbit': {
    status: 409,
    pesan: 'Hasil survei ini sudah terbit. Isinya tidak bisa diubah lagi.',
    langkah: 'Untuk mengukur lagi, umumkan survei baru.',
  },
  'survei.tanpa_berkas': {
    status: 404,
    pesan: 'Berkas ini tidak ada pada tahap survei sekarang.',
    langkah: 'Halaman survei memuat berkas yang bisa diunduh.',
  },
  'tawaran.tidak_ada': {
    status: 404,
    pesan: 'Tawaran ini tidak ada di wilayah Anda, atau hasilnya sudah dicatat.',
    langkah: 'Pilih keluarganya dari halaman Tawaran usulan.',
  },
} as const satisfies Record<string, ProblemEntry>

import type { Command } from './command.ts'

/** Commands for whoever runs the machine: docs/operasi. */
export const OPERATOR_COMMANDS: readonly Command[] = [
  {
    nama: 'pasang',
    ringkas:
      'Siapkan register untuk orang sungguhan: beberapa pertanyaan, lalu alamat dan langkah berikutnya.',
    opsi: {
      pihak: {
        nilai: 'DAFTAR',
        arti: 'Siapa lagi yang bekerja di sini: sendiri, semua, atau misalnya kementerian,dukcapil',
      },
      melayani: { nilai: 'DAFTAR', arti: 'Kabupaten dan kota yang dilayani: semua, atau misalnya 3201,3271' },
    },
    load: () => import('./command-pasang.ts'),
  },
  {
    nama: 'server',
    ringkas: 'Jalankan situs: halaman dan API.',
    opsi: {
      pekerja: { arti: 'Jalankan juga pekerjaan latar; satu kabupaten cukup dengan ini' },
      pengganti: {
        arti: 'Bersiap, dan baru melayani bila proses pertama mati; layanan menjalankannya sendiri',
      },
    },
    load: () => import('./command-server.ts'),
  },
  {
    nama: 'worker',
    ringkas: 'Jalankan pekerjaan latar.',
    load: () => import('./command-worker.ts'),
  },
  {
    nama: 'migrasi',
    ringkas: 'Siapkan basis data: peran, tabel, wilayah.',
    load: () => import('./command-migrasi.ts'),
  },
  {
    nama: 'cadangkan',
    ringkas: 'Cadangkan data dan kunci ke dua berkas tersandi, selagi situs melayani.',
    opsi: { 'kunci-baru': { arti: 'Ganti kunci pemulihan; yang lama tetap membuka cadangan lama' } },
    load: () => import('./command-cadangkan.ts'),
  },
  {
    nama: 'pulihkan',
    ringkas: 'Pulihkan register dari cadangannya ke tempat yang kosong, juga di mesin lain.',
    argumen: ['DATA', 'KUNCI'],
    opsi: { kunci: { nilai: 'BERKAS', arti: 'Berkas berisi kunci pemulihan; tanpa ini, ditanyakan' } },
    load: () => import('./command-pulihkan.ts'),
  },
  {
    nama: 'perbarui',
    ringkas: 'Ganti versi yang berjalan: cadangkan, sesuaikan, beralih, periksa; gagal? kembali sendiri.',
    argumen: ['[BERKAS]'],
    opsi: {
      tautan: {
        nilai: 'JALUR',
        arti: 'Tautan yang dijalankan layanannya; tanpa ini, setara di sebelah folder ini',
      },
      'mulai-ulang': {
        nilai: 'PERINTAH',
        fallback: 'systemctl restart setara',
        arti: 'Perintah yang memulai ulang situsnya',
      },
    },
    load: () => import('./command-perbarui.ts'),
  },
  {
    nama: 'konversi',
    ringkas: 'Salin register buatan versi 0.1.0 ke register baru di FOLDER. Yang lama tidak diubah.',
    argumen: ['FOLDER'],
    opsi: {
      'basis-data': {
        nilai: 'URL',
        arti: 'Basis data untuk register baru; tanpa ini, di tempat yang sama jenisnya dengan yang lama',
      },
    },
    load: () => import('../format1/command-konversi.ts'),
  },
  {
    nama: 'klaster tambah',
    ringkas:
      'Tambahkan simpul pada klaster Citus, dan pindahkan sebagian wilayah ke sana selagi situs melayani.',
    argumen: ['HOST:PORTA...'],
    load: () => import('./command-klaster-tambah.ts'),
  },
  {
    nama: 'klaster ratakan',
    ringkas: 'Bagi lagi wilayah di antara simpul, atau teruskan pemindahan yang terputus.',
    load: () => import('./command-klaster-ratakan.ts'),
  },
  {
    nama: 'klaster keadaan',
    ringkas: 'Simpul mana yang menjawab, dan wilayah mana yang terganggu.',
    load: () => import('./command-klaster-keadaan.ts'),
  },
  {
    nama: 'siaga ikuti',
    ringkas: 'Jadikan mesin ini siaga: setiap kiriman tersimpan juga di sini sebelum dijawab.',
    argumen: ['HOST:PORTA'],
    load: () => import('./command-siaga-ikuti.ts'),
  },
  {
    nama: 'siaga ambil-alih',
    ringkas: 'Mesin utama hilang: teruskan registernya di mesin siaga ini.',
    load: () => import('./command-siaga-ambil-alih.ts'),
  },
  {
    nama: 'siaga lepas',
    ringkas: 'Mesin siaga hilang: mesin utama tidak menunggunya lagi.',
    load: () => import('./command-siaga-lepas.ts'),
  },
]

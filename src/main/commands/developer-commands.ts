import type { Command } from './command.ts'

/** Commands for people who change or measure the program. They come last in --help. */
export const DEVELOPER_COMMANDS: readonly Command[] = [
  {
    nama: 'pemadanan ukur',
    ringkas: 'Latih dan ukur mesin pemadanan pada satu set yang kebenarannya diketahui.',
    opsi: {
      set: { nilai: 'BERKAS', wajib: true, arti: 'Keterangan set: BERKAS.set.json (data/README.md)' },
      json: { arti: 'Cetak satu baris JSON' },
      model: { nilai: 'BERKAS', arti: 'Tulis model ke berkas ini' },
      memakai: { nilai: 'BERKAS', arti: 'Nilai dengan model dari berkas ini, tanpa melatih' },
    },
    load: () => import('./command-padan-ukur.ts'),
  },
  {
    nama: 'bench',
    ringkas: 'Ukur kecepatan dan tulis ke docs/reference/benchmarks.md; dengan nama: satu ukuran saja.',
    argumen: ['[NAMA]'],
    opsi: {
      jumlah: { nilai: 'JUMLAH', arti: 'Begitu banyak orang (antrean: kasus), untuk ukuran yang memakainya' },
      banding: { nilai: 'COMMIT', arti: 'Ukur juga commit ini, tepat sebelumnya, dan cetak rasionya' },
      penduduk: {
        nilai: 'BERKAS',
        arti: 'Untuk negeri: sebar orangnya menurut CSV ini (kolom kode dan total)',
      },
      set: { nilai: 'FOLDER', arti: 'Untuk pemadanan: ukur hanya set di folder ini (NAMA.set.json)' },
    },
    load: () => import('./command-bench.ts'),
  },
  {
    nama: 'konfigurasi',
    ringkas: 'Cetak semua pengaturan dan perintah.',
    opsi: { tulis: { arti: 'Tulis ke docs/operasi/konfigurasi.md' } },
    load: () => import('./command-konfigurasi.ts'),
  },
  {
    nama: 'tabel',
    ringkas:
      'Tulis tables.ts dan columns.ts di src/platform/db, serta schema.sql, steps.md, dan jobs.md di docs/reference.',
    load: () => import('./command-tabel.ts'),
  },
  {
    nama: 'suara',
    ringkas: 'Buat lagi suara halaman bantuan dan pertanyaan di data/suara (perlu espeak-ng dan opus-tools).',
    load: () => import('./command-suara.ts'),
  },
]

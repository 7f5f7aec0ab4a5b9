import type { Command } from './command.ts'

/** Commands for people who change or measure the program. They come last in --help. */
export const DEVELOPER_COMMANDS: readonly Command[] = [
  {
    nama: 'pemadanan ukur',
    opsi: {
      set: { nilai: 'BERKAS', wajib: true },
      json: {},
      model: { nilai: 'BERKAS' },
      memakai: { nilai: 'BERKAS' },
    },
    load: () => import('./padan/command-padan-ukur.ts'),
  },
  {
    nama: 'bench',
    argumen: ['[NAMA]'],
    opsi: {
      jumlah: { nilai: 'JUMLAH' },
      banding: { nilai: 'COMMIT' },
      penduduk: { nilai: 'BERKAS' },
      set: { nilai: 'FOLDER' },
    },
    load: () => import('./command-bench.ts'),
  },
  { nama: 'konfigurasi', opsi: { tulis: {} }, load: () => import('./operate/command-konfigurasi.ts') },
  { nama: 'tabel', load: () => import('./command-tabel.ts') },
  { nama: 'suara', load: () => import('./command-suara.ts') },
]

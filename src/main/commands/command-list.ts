import type { Command } from './command.ts'
import { DEVELOPER_COMMANDS } from './developer-commands.ts'
import { LOG_COMMANDS } from './log-commands.ts'
import { OPERATOR_COMMANDS } from './operator-commands.ts'

/** How the file of an import is read. */
const READING = {
  'kolom-benar': {},
  desa: { nilai: 'KODE|NAMA' },
  kata: { nilai: 'KOLOM:KATA=ARTI', isList: true },
  lembar: { nilai: 'NAMA', isList: true },
  tersembunyi: {},
  urutan: { nilai: 'hari|bulan' },
  'kk-turun': { nilai: 'ya|tidak' },
  jawab: { nilai: 'PARAMETER=NILAI', isList: true },
  json: {},
} as const

/**
 * Every command, in the order of --help. To add one, add an entry here,
 * a file `command-<name>.ts`, and its texts under `perintah` in the catalogue.
 */
export const COMMANDS: readonly Command[] = [
  { nama: 'mulai', load: () => import('./operate/command-mulai.ts') },
  {
    nama: 'latihan',
    opsi: {
      kabkota: { nilai: 'KODE', fallback: '3201' },
      keluarga: { nilai: 'N', fallback: '500' },
      pihak: { nilai: 'DAFTAR' },
    },
    load: () => import('./command-latihan.ts'),
  },
  ...OPERATOR_COMMANDS,
  ...LOG_COMMANDS,
  {
    nama: 'generate',
    opsi: {
      kabkota: { nilai: 'KODE', fallback: '3201' },
      keluarga: { nilai: 'N', fallback: '2000' },
      seed: { nilai: 'N', fallback: '7' },
      ke: { nilai: 'FOLDER' },
    },
    load: () => import('./command-generate.ts'),
  },
  {
    nama: 'impor usulan',
    argumen: ['BERKAS'],
    opsi: {
      uji: {},
      hasil: { nilai: 'BERKAS' },
      tanggal: { nilai: 'TTTT-BB-HH' },
      kamus: { nilai: 'siak|dtks' },
      ...READING,
      petugas: { nilai: 'NAMA' },
      peran: { nilai: 'PERAN' },
    },
    load: () => import('./impor/command-impor-usulan.ts'),
  },
  {
    nama: 'impor register',
    argumen: ['BERKAS'],
    opsi: {
      petugas: { nilai: 'NAMA', wajib: true },
      peran: { nilai: 'PERAN' },
      asal: { nilai: 'NAMA', wajib: true },
      tanggal: { nilai: 'TTTT-BB-HH' },
      kamus: { nilai: 'siak|dtks' },
      ...READING,
      desil: {},
      terdaftar: { nilai: 'TTTT-BB' },
      simpan: {},
      disetujui: { nilai: 'NAMA' },
      hasil: { nilai: 'BERKAS' },
    },
    load: () => import('./impor/command-impor-register.ts'),
  },
  {
    nama: 'cetak formulir',
    opsi: {
      desa: { nilai: 'KODE' },
      besar: {},
      bahasa: { nilai: 'id|en|jv|su', fallback: 'id' },
      jumlah: { nilai: 'N', fallback: '1' },
      ke: { nilai: 'BERKAS' },
    },
    load: () => import('./command-cetak-formulir.ts'),
  },
  {
    nama: 'bulan',
    argumen: ['[BERKAS...]'],
    opsi: {
      periode: { nilai: 'TTTT-BB', wajib: true },
      kabkota: { nilai: 'KODE', fallback: '3201' },
      keluarga: { nilai: 'N', fallback: '2000' },
      seed: { nilai: 'N', fallback: '7' },
    },
    load: () => import('./command-bulan.ts'),
  },
  {
    nama: 'dukcapil',
    argumen: ['[BERKAS]'],
    opsi: {
      port: { nilai: 'N', fallback: '8090' },
      kabkota: { nilai: 'KODE', fallback: '3201' },
      keluarga: { nilai: 'N', fallback: '2000' },
      seed: { nilai: 'N', fallback: '7' },
      lambat: { nilai: 'MS', fallback: '0' },
      mati: {},
    },
    load: () => import('./command-dukcapil.ts'),
  },
  {
    nama: 'pemadanan jalan',
    opsi: { kabkota: { nilai: 'KODE', wajib: true }, semua: {} },
    load: () => import('./padan/command-padan-jalan.ts'),
  },
  {
    nama: 'pemadanan laporan',
    opsi: { periode: { nilai: 'TTTT-BB', wajib: true }, kabkota: { nilai: 'KODE' }, desa: {} },
    load: () => import('./padan/command-padan-laporan.ts'),
  },
  {
    nama: 'pemadanan impor-lama',
    argumen: ['BERKAS'],
    load: () => import('./padan/command-padan-impor-lama.ts'),
  },
  {
    nama: 'kunci ganti',
    opsi: { lanjut: {}, buang: {} },
    load: () => import('./keys/command-kunci-ganti.ts'),
  },
  { nama: 'kunci indeks', opsi: { lanjut: {} }, load: () => import('./keys/command-kunci-indeks.ts') },
  {
    nama: 'kunci pulihkan',
    argumen: ['KUNCI'],
    opsi: { kunci: { nilai: 'BERKAS' } },
    load: () => import('./keys/command-kunci-pulihkan.ts'),
  },
  {
    nama: 'orang hapus',
    argumen: ['NOMOR'],
    opsi: { dasar: { nilai: 'SK', wajib: true } },
    load: () => import('./command-orang-hapus.ts'),
  },
  {
    nama: 'berkas hapus',
    opsi: { dasar: { nilai: 'SK', wajib: true } },
    load: async () => ({ run: (await import('./command-berkas.ts')).runErase }),
  },
  {
    nama: 'berkas ambil',
    argumen: ['NOMOR', 'BERKAS'],
    opsi: { dasar: { nilai: 'SK', wajib: true } },
    load: async () => ({ run: (await import('./command-berkas.ts')).runFetch }),
  },
  {
    nama: 'petugas tambah',
    argumen: ['NAMA'],
    opsi: {
      peran: { nilai: 'PERAN', wajib: true },
      wilayah: { nilai: 'KODE', wajib: true },
      dasar: { nilai: 'SK', wajib: true },
      mulai: { nilai: 'TTTT-BB-HH' },
      sampai: { nilai: 'TTTT-BB-HH' },
      program: { nilai: 'KODE' },
    },
    load: () => import('./accounts/command-petugas-tambah.ts'),
  },
  { nama: 'petugas undang', argumen: ['NAMA'], load: () => import('./accounts/command-petugas-undang.ts') },
  { nama: 'petugas akui', argumen: ['NAMA'], load: () => import('./accounts/command-petugas-akui.ts') },
  {
    nama: 'petugas token',
    argumen: ['NAMA'],
    opsi: { hari: { nilai: 'N', fallback: '30' }, cabut: {} },
    load: () => import('./accounts/command-petugas-token.ts'),
  },
  {
    nama: 'batas muat',
    argumen: ['BERKAS'],
    opsi: { sumber: { nilai: 'NAMA', wajib: true }, kolom: { nilai: 'NAMA' }, uji: {} },
    load: () => import('./impor/command-batas-muat.ts'),
  },
  {
    nama: 'lembaga tambah',
    argumen: ['NAMA'],
    opsi: {
      dasar: { nilai: 'SK', wajib: true },
      kecamatan: { nilai: 'KODE,KODE', wajib: true },
      mulai: { nilai: 'TTTT-BB-HH' },
      sampai: { nilai: 'TTTT-BB-HH' },
    },
    load: () => import('./accounts/command-lembaga-tambah.ts'),
  },
  {
    nama: 'lembaga akhiri',
    argumen: ['NAMA'],
    opsi: { dasar: { nilai: 'SK', wajib: true }, sampai: { nilai: 'TTTT-BB-HH', wajib: true } },
    load: () => import('./accounts/command-lembaga-akhiri.ts'),
  },
  {
    nama: 'pendamping tambah',
    argumen: ['NAMA'],
    opsi: {
      lembaga: { nilai: 'NAMA', wajib: true },
      petugas: { nilai: 'NAMA' },
      ganti: {},
      'kode-etik': { nilai: 'TTTT-BB-HH', wajib: true },
      mulai: { nilai: 'TTTT-BB-HH' },
      sampai: { nilai: 'TTTT-BB-HH' },
    },
    load: () => import('./accounts/command-pendamping-tambah.ts'),
  },
  {
    nama: 'pendamping tangguhkan',
    argumen: ['NAMA'],
    opsi: { kembali: {} },
    load: () => import('./accounts/command-pendamping-tangguhkan.ts'),
  },
  {
    nama: 'mitra cabut',
    argumen: ['KODE'],
    opsi: { dasar: { nilai: 'SK', wajib: true } },
    load: () => import('./accounts/command-mitra-cabut.ts'),
  },
  {
    nama: 'daftar',
    opsi: {
      kabkota: { nilai: 'KODE', wajib: true },
      keadaan: { nilai: 'KEADAAN', wajib: true },
      dasar: { nilai: 'DASAR', wajib: true },
    },
    load: () => import('./audit/command-daftar.ts'),
  },
  {
    nama: 'survei hitung',
    argumen: ['BERKAS'],
    opsi: { json: {}, lengkap: {}, menurut: { nilai: 'KOLOM' } },
    load: () => import('./command-survei-hitung.ts'),
  },
  { nama: 'program periksa', argumen: ['BERKAS...'], load: () => import('./command-program-periksa.ts') },
  ...DEVELOPER_COMMANDS,
]

import type { Command } from './command.ts'

/** Commands for whoever runs the machine: docs/operasi. */
export const OPERATOR_COMMANDS: readonly Command[] = [
  {
    nama: 'pasang',
    opsi: { pihak: { nilai: 'DAFTAR' }, melayani: { nilai: 'DAFTAR' } },
    load: () => import('./operate/command-pasang.ts'),
  },
  { nama: 'server', opsi: { pekerja: {}, pengganti: {} }, load: () => import('./operate/command-server.ts') },
  { nama: 'worker', load: () => import('./operate/command-worker.ts') },
  { nama: 'status', load: () => import('./operate/command-status.ts') },
  { nama: 'migrasi', load: () => import('./operate/command-migrasi.ts') },
  {
    nama: 'cadangkan',
    opsi: { 'kunci-baru': {}, coba: {}, jauh: { nilai: 'TUJUAN' }, 'kunci-jauh': { nilai: 'TUJUAN' } },
    load: () => import('./operate/command-cadangkan.ts'),
  },
  {
    nama: 'pulihkan',
    argumen: ['DATA', '[KUNCI]'],
    opsi: { kunci: { nilai: 'BERKAS' } },
    load: () => import('./operate/command-pulihkan.ts'),
  },
  {
    nama: 'perbarui',
    argumen: ['[BERKAS]'],
    opsi: {
      tautan: { nilai: 'JALUR' },
      'mulai-ulang': { nilai: 'PERINTAH', fallback: 'systemctl restart setara' },
    },
    load: () => import('./operate/command-perbarui.ts'),
  },
  {
    nama: 'konversi',
    argumen: ['FOLDER'],
    opsi: { 'basis-data': { nilai: 'URL' } },
    load: () => import('../format1/command-konversi.ts'),
  },
  {
    nama: 'klaster tambah',
    argumen: ['HOST:PORTA...'],
    load: () => import('./cluster/command-klaster-tambah.ts'),
  },
  { nama: 'klaster ratakan', load: () => import('./cluster/command-klaster-ratakan.ts') },
  { nama: 'klaster keadaan', load: () => import('./cluster/command-klaster-keadaan.ts') },
  { nama: 'siaga ikuti', argumen: ['HOST:PORTA'], load: () => import('./cluster/command-siaga-ikuti.ts') },
  { nama: 'siaga ambil-alih', load: () => import('./cluster/command-siaga-ambil-alih.ts') },
  { nama: 'siaga lepas', load: () => import('./cluster/command-siaga-lepas.ts') },
]

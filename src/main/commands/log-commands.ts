import type { Command, CommandOption } from './command.ts'

const KEY: CommandOption = { nilai: 'VKEY' }

/** Commands about the public log: docs/manual/public-log.md. The first two are for outsiders, and need no register. */
export const LOG_COMMANDS: readonly Command[] = [
  {
    nama: 'saksi',
    argumen: ['ALAMAT'],
    opsi: {
      nama: { nilai: 'NAMA', fallback: 'saksi' },
      folder: { nilai: 'FOLDER', fallback: 'saksi' },
      kunci: KEY,
      host: { nilai: 'ALAMAT', fallback: '127.0.0.1' },
      port: { nilai: 'N', fallback: '8091' },
      janji: { nilai: 'BERKAS' },
      sekali: {},
    },
    load: () => import('./audit/command-saksi.ts'),
  },
  {
    nama: 'log periksa',
    argumen: ['[ALAMAT]'],
    opsi: {
      kunci: KEY,
      bukti: { nilai: 'BERKAS' },
      surat: { nilai: 'BERKAS' },
      tabel: { nilai: 'BERKAS' },
      register: {},
    },
    load: () => import('./audit/command-log-periksa.ts'),
  },
  {
    nama: 'auditor kunci',
    argumen: ['BERKAS'],
    load: async () => ({ run: (await import('./audit/command-auditor.ts')).runCreateKey }),
  },
  {
    nama: 'auditor hitung',
    argumen: ['SALINAN'],
    opsi: { rahasia: { nilai: 'BERKAS', wajib: true }, situs: { nilai: 'ALAMAT' }, kunci: KEY },
    load: async () => ({ run: (await import('./audit/command-auditor.ts')).runCompute }),
  },
  {
    nama: 'log susul',
    argumen: ['ALAMAT'],
    load: async () => ({ run: (await import('./audit/command-log-renew.ts')).runCatchUp }),
  },
  {
    nama: 'log baru',
    load: async () => ({ run: (await import('./audit/command-log-renew.ts')).runRestart }),
  },
  {
    nama: 'log kunci',
    load: async () => ({ run: (await import('./audit/command-log-renew.ts')).runReplaceKey }),
  },
]

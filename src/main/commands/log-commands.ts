import type { Command, CommandOption } from './command.ts'

const KEY: CommandOption = { nilai: 'VKEY', arti: 'Kunci log; tanpa ini, yang disebut situsnya sendiri' }

/** Commands about the public log: docs/manual/public-log.md. The first two are for outsiders, and need no register. */
export const LOG_COMMANDS: readonly Command[] = [
  {
    nama: 'saksi',
    ringkas: 'Ikuti log sebuah situs, salin, ikut tanda tangani, dan bunyikan alarm bila riwayatnya berubah.',
    argumen: ['ALAMAT'],
    opsi: {
      nama: { nilai: 'NAMA', fallback: 'saksi', arti: 'Nama saksi, misalnya nama situs lembaga Anda' },
      folder: { nilai: 'FOLDER', fallback: 'saksi', arti: 'Tempat kunci saksi, salinan log, dan bukti' },
      kunci: KEY,
      host: { nilai: 'ALAMAT', fallback: '127.0.0.1', arti: 'Tempat menunggu permintaan situs' },
      port: { nilai: 'N', fallback: '8091', arti: 'Porta' },
      janji: { nilai: 'BERKAS', arti: 'Janji dari seorang warga; alarm bila tidak ditepati' },
      sekali: { arti: 'Periksa sekali, lalu berhenti' },
    },
    load: () => import('./command-saksi.ts'),
  },
  {
    nama: 'log periksa',
    ringkas: 'Periksa seluruh log sebuah situs, atau sebuah bukti, surat bupati, atau tabel.',
    argumen: ['[ALAMAT]'],
    opsi: {
      kunci: KEY,
      bukti: { nilai: 'BERKAS', arti: 'Bukti atau janji seorang warga; dengan --kunci tidak perlu alamat' },
      surat: { nilai: 'BERKAS', arti: 'Surat pengesahan yang ditandatangani, atau kode ceknya' },
      tabel: { nilai: 'BERKAS', arti: 'Angka atau indikator yang diunduh dari /angka' },
    },
    load: () => import('./command-log-periksa.ts'),
  },
  {
    nama: 'auditor kunci',
    ringkas: 'Buat kunci seorang auditor, untuk membuka salinan yang dimintanya.',
    argumen: ['BERKAS'],
    load: async () => ({ run: (await import('./command-auditor.ts')).runCreateKey }),
  },
  {
    nama: 'auditor hitung',
    ringkas: 'Hitung ulang sebuah daftar dari salinannya, tanpa register, dan cocokkan dengan log publik.',
    argumen: ['SALINAN'],
    opsi: {
      rahasia: { nilai: 'BERKAS', wajib: true, arti: 'Kunci rahasia auditor' },
      situs: { nilai: 'ALAMAT', arti: 'Situs atau saksi yang log publiknya dicocokkan' },
      kunci: KEY,
    },
    load: async () => ({ run: (await import('./command-auditor.ts')).runCompute }),
  },
  {
    nama: 'log susul',
    ringkas: 'Sesudah pemulihan: ambil entri yang hilang dari salinan seorang saksi.',
    argumen: ['ALAMAT'],
    load: async () => ({ run: (await import('./command-log-renew.ts')).runCatchUp }),
  },
  {
    nama: 'log baru',
    ringkas: 'Sesudah pemulihan tanpa salinan: mulai log baru yang menyebutkannya.',
    load: async () => ({ run: (await import('./command-log-renew.ts')).runRestart }),
  },
  {
    nama: 'log kunci',
    ringkas: 'Ganti kunci yang menandatangani log.',
    load: async () => ({ run: (await import('./command-log-renew.ts')).runReplaceKey }),
  },
]

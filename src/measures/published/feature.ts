import { runAct } from '../../platform/audit/act.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { ANGKA_JOB, runAngka } from './angka/angka-jobs.ts'
import { lookPenduduk, recordPenduduk } from './angka/record-penduduk.ts'
import { BULAN_JOB, countBulan } from './bulan/count-bulan.ts'
import { decideDaftar } from './daftar/decide-daftar.ts'
import { lookDaftar, newListsWork } from './daftar/look-daftar.ts'
import { lookPenjangkauan, recordPenjangkauan } from './kajian/record-penjangkauan.ts'

export const feature: Feature = {
  acts: [decideDaftar, recordPenduduk, recordPenjangkauan],
  nouns: { daftar: lookDaftar, jumlah_penduduk: lookPenduduk, penjangkauan: lookPenjangkauan },
  work: [newListsWork],
  menu: [
    {
      path: '/petugas/daftar#halaman',
      nama: 'menu.daftar',
      keterangan: 'menu.daftar.petunjuk',
      peran: ['pemilik_program'],
    },
  ],
  jobs: (deps, sistem) => ({
    [BULAN_JOB]: {
      about: 'Counts the public figures of the previous, current and next month.',
      cron: '*/10 * * * *',
      atStart: true,
      run: () => runAct(deps, sistem, countBulan),
    },
    [ANGKA_JOB]: {
      about: 'Counts the public figures of finished months.',
      cron: '20 17 * * *',
      atStart: true,
      run: () => runAngka(deps, sistem),
    },
  }),
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import { dissolveBatch } from './batch/dissolve-batch.ts'
import { extendWindow, recordWindowDecree } from './extend-window.ts'
import { freezeBatch } from './batch/freeze-batch.ts'
import {
  choosePenandatangan,
  choosePengesahan,
  lookPenandatangan,
  lookPengesahan,
} from './look-pengesahan.ts'
import { lookPerpanjangan } from './look-perpanjangan.ts'
import { FREEZE_JOB, ROLL_OVER_JOB, runFreeze, runRollOver, runSend, SEND_JOB } from './pengesahan-jobs.ts'
import { printSurat } from './surat/print-surat.ts'
import { endPenandatangan, recordPenandatangan } from './record-penandatangan.ts'
import { recordPengesahan } from './record-pengesahan.ts'
import { LETTER_WORK } from './letter-work.ts'
import { exportLampiran } from './surat/export-lampiran.ts'

export const feature: Feature = {
  exports: [exportLampiran],
  acts: [
    extendWindow,
    recordWindowDecree,
    freezeBatch,
    dissolveBatch,
    printSurat,
    recordPengesahan,
    recordPenandatangan,
    endPenandatangan,
  ],
  nouns: { pengesahan: lookPengesahan, penandatangan: lookPenandatangan, perpanjangan: lookPerpanjangan },
  choices: { pengesahan_id: choosePengesahan, penandatangan_id: choosePenandatangan },
  menu: [
    {
      path: '/petugas/pengesahan#halaman',
      nama: 'menu.tanda_tangan',
      keterangan: 'menu.tanda_tangan.petunjuk',
      peran: ['penandatangan'],
    },
  ],
  work: LETTER_WORK,
  jobs: (deps, sistem) => ({
    // at night, so that the head of the office finds the list in the morning
    [FREEZE_JOB]: {
      about: 'Freezes the list shortly before its window closes, if the head has not.',
      cron: '2 17 * * *',
      run: (isi) => runFreeze(deps, sistem, isi),
    },
    [ROLL_OVER_JOB]: {
      about: 'Moves cases that missed their window to the next month.',
      cron: '5 17 * * *',
      run: (isi) => runRollOver(deps, sistem, isi),
    },
    [SEND_JOB]: {
      about: 'Sends endorsed batches to the ministry.',
      cron: '*/10 * * * *',
      run: (isi) => runSend(deps, sistem, isi),
    },
  }),
  routes: async () => {
    const { pengesahanRoutes } = await import('./pengesahan-routes.ts')
    return ({ db, keystore, berkas }) => [pengesahanRoutes({ db, keystore, berkas })]
  },
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import { DANGER_JOB } from '../../core/perkara/protection/pass-danger.ts'
import {
  ANSWERERS,
  answerPertolongan,
  endSenyap,
  passPertolongan,
  raisePertolongan,
  recordSenyap,
  replyPertolongan,
} from './acts.ts'
import { choosePertolongan, lookPertolongan } from './look-pertolongan.ts'
import { KEPT_DAYS, PERTOLONGAN_JOB } from './pertolongan.ts'
import { takeDanger } from './take-danger.ts'
import { watchPertolongan } from './watch-pertolongan.ts'
import { dangerWork, messagesWork, readingWork } from './work.ts'
import { recordBacaan } from './daily-reading.ts'

export const feature: Feature = {
  acts: [
    replyPertolongan,
    answerPertolongan,
    raisePertolongan,
    passPertolongan,
    recordBacaan,
    recordSenyap,
    endSenyap,
  ],
  nouns: { pertolongan: lookPertolongan },
  choices: { pertolongan_id: choosePertolongan },
  work: [dangerWork, messagesWork, readingWork],
  menu: [
    {
      path: '/petugas/pertolongan',
      nama: 'menu.pertolongan',
      keterangan: 'menu.pertolongan.petunjuk',
      peran: ANSWERERS,
      isDerived: true,
    },
  ],
  officePages: async () => {
    const { rekamanRoutes } = await import('./rekaman/rekaman-routes.ts')
    return ({ db, keystore }) => [rekamanRoutes({ db, keystore })]
  },
  jobs: (deps, sistem) => ({
    [DANGER_JOB]: {
      about:
        'Opens an urgent request for help when words that an officer, a companion or a file entered tell of danger.',
      run: (isi) => takeDanger(deps, isi),
    },
    [PERTOLONGAN_JOB]: {
      about: `Tells officers of urgent and overdue requests for help, moves those that nobody reads, and deletes them ${KEPT_DAYS} days after their end.`,
      cron: '*/10 * * * *',
      run: () => watchPertolongan(deps, sistem),
    },
  }),
}

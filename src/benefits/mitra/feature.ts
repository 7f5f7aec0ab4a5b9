import type { Feature } from '../../core/perkara/declare-feature.ts'
import {
  ANSWER_JOB as MITRA_ANSWER,
  FORGET_JOB,
  forgetMessages,
  NOTIFY_JOB,
  runAnswer,
  runNotify,
} from './dci/dci-jobs.ts'
import type { FindMitra } from './find-mitra.ts'
import { chooseKolomMitra, chooseMitra, chooseProgramMitra, lookMitra } from './look-mitra.ts'
import { recordMitra, renewKunciMitra, stopMitra } from './record-mitra.ts'

export const feature: Feature<unknown, { findMitra: FindMitra }> = {
  acts: [recordMitra, renewKunciMitra, stopMitra],
  nouns: { mitra: lookMitra },
  choices: { mitra_id: chooseMitra, program_mitra: chooseProgramMitra, kolom_mitra: chooseKolomMitra },
  jobs: (deps, sistem) => ({
    [MITRA_ANSWER]: {
      about: 'Sends a partner the answer to its asynchronous search.',
      run: (isi) => runAnswer(deps, sistem, isi),
    },
    [NOTIFY_JOB]: {
      about: 'Sends partners the changes that they subscribed to.',
      cron: '*/10 * * * *',
      run: (isi) => runNotify(deps, sistem, isi),
    },
    [FORGET_JOB]: {
      about: 'Deletes partners’ old messages.',
      cron: '50 17 * * *',
      run: () => forgetMessages(deps, sistem),
    },
  }),
  routes: async () => {
    const { addMitraRoutes } = await import('./mitra-routes.ts')
    const { addDciRoutes } = await import('./dci/dci-routes.ts')
    return ({ db, keystore, findMitra }) => [
      (app) => addMitraRoutes(app, { findMitra }),
      (app) => addDciRoutes(app, { db, keystore, findMitra }),
    ]
  },
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import { BPJS_JOB } from '../pbi/judge-pbi.ts'
import { acceptSelisih } from './compare/accept-selisih.ts'
import { COMPARE_JOB, compareRegister } from './compare/compare-register.ts'
import { LINES_JOB, runLogLines } from './log-lines.ts'
import { chooseSelisih, lookSelisih } from './compare/look-selisih.ts'
import { sendCompared } from './send-compared.ts'
import { LOG_JOB, type LogSettings, runSequencer } from './sequence.ts'
import { SELISIH_WORK } from './compare/selisih-work.ts'

export const feature: Feature<{ logSettings: LogSettings }> = {
  work: SELISIH_WORK,
  acts: [acceptSelisih],
  nouns: { selisih: lookSelisih },
  choices: { selisih_id: chooseSelisih },
  jobs: (deps, sistem) => ({
    [LOG_JOB]: {
      about: 'Appends new audit entries to the public log, signs it, and asks the witnesses.',
      cron: '* * * * *',
      atStart: true,
      run: () => runSequencer(deps, sistem, deps.logSettings),
    },
    [LINES_JOB]: {
      about: 'Logs the lines of a decided list, so that a family can prove its own.',
      run: (isi) => runLogLines(deps, sistem, deps.logSettings.step, isi),
    },
    [BPJS_JOB]: {
      about: 'Writes each regency’s next file for BPJS, if its cases match the public log.',
      cron: '*/10 * * * *',
      run: (isi) => sendCompared(deps, sistem, isi),
    },
    [COMPARE_JOB]: {
      about: 'Compares lists, recorded aid, health insurance, steps and audit entries with the public log.',
      cron: '40 19 * * *',
      run: () => compareRegister(deps).then(() => {}),
    },
  }),
  routes: async () => {
    const { logRoutes } = await import('./log-routes.ts')
    const { receiptRoutes } = await import('./receipt/receipt-routes.tsx')
    const { selisihRoutes } = await import('./compare/selisih-routes.tsx')
    return ({ db, keystore, wilayah }) => [
      logRoutes(db),
      receiptRoutes({ db, keystore }),
      selisihRoutes(db.publik, wilayah),
    ]
  },
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import { LOG_JOB, type LogSettings, runSequencer } from './sequence.ts'

export const feature: Feature<{ logSettings: LogSettings }> = {
  jobs: (deps, sistem) => ({
    [LOG_JOB]: {
      about: 'Appends new audit entries to the public log, signs it, and asks the witnesses.',
      cron: '* * * * *',
      atStart: true,
      run: () => runSequencer(deps, sistem, deps.logSettings),
    },
  }),
  routes: async () => {
    const { logRoutes } = await import('./log-routes.ts')
    const { receiptRoutes } = await import('./receipt-routes.tsx')
    return ({ db, keystore }) => [logRoutes(db), receiptRoutes({ db, keystore })]
  },
}

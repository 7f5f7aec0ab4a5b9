import type { CaseAct } from '../../core/perkara/act.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { PendampingDeps } from './request-session.ts'

export const feature: Feature<{ caseActs: readonly CaseAct[] }, PendampingDeps> = {
  jobs: (deps, sistem) => ({
    'pendamping.bantuan': {
      about: 'Notes for companions’ lists the aid that came of each listed client’s case.',
      cron: '55 17 * * *',
      run: async () => (await import('./case/note-aid.ts')).noteAllAid(deps, sistem),
    },
  }),
  routes: async () => {
    const { pendampingRoutes } = await import('./companion-routes.tsx')
    return ({ db, keystore, wilayah, asal, berkas, sharedCounts, caseActs }) => [
      pendampingRoutes({ db, keystore, wilayah, asal, berkas, sharedCounts, caseActs }),
    ]
  },
}

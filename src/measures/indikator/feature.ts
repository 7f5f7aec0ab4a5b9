import type { Feature } from '../../core/perkara/declare-feature.ts'
import { runIndikator } from './indikator-jobs.ts'

export const feature: Feature = {
  jobs: (deps, sistem) => ({
    // at 00:25 in Jakarta, and when a worker starts
    'indikator.hitung': {
      cron: '25 17 * * *',
      atStart: true,
      run: () => runIndikator(deps, sistem),
    },
  }),
  routes: async () => {
    const { addIndikatorRoutes } = await import('./indikator-routes.ts')
    return ({ db, wilayah }) => [(app) => addIndikatorRoutes(app, { publik: db.publik, wilayah })]
  },
}

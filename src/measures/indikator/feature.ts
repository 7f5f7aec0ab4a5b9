import type { Feature } from '../../core/perkara/declare-feature.ts'
import { runIndikator } from './indikator-jobs.ts'

export const feature: Feature = {
  jobs: (deps, sistem) => ({
    'indikator.hitung': {
      about: 'Computes the indicators of finished months.',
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

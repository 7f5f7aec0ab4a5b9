import type { Feature } from '../../core/perkara/declare-feature.ts'
import { PERAN_PANGGILAN, recordPanggilan, callBacksWork } from './callback/callback-store.ts'
import { CALLBACK_JOB, drawAllCallbacks } from './pendamping-jobs.ts'
import type { PendampingDeps } from './pendamping-routes.tsx'
import { revokeConsent } from './client/revoke-persetujuan.ts'

export const feature: Feature<unknown, Pick<PendampingDeps, 'asal' | 'sharedCounts'>> = {
  acts: [revokeConsent, recordPanggilan],
  work: [callBacksWork],
  menu: [
    {
      path: '/petugas/panggilan',
      nama: 'menu.panggilan',
      keterangan: 'menu.panggilan.petunjuk',
      peran: [PERAN_PANGGILAN],
    },
  ],
  jobs: (deps, sistem) => ({
    [CALLBACK_JOB]: {
      about: 'Draws which of the companions’ clients of past days are called back.',
      cron: '10 17 * * *',
      run: () => drawAllCallbacks(deps, sistem),
    },
  }),
  routes: async () => {
    const { pendampingRoutes } = await import('./pendamping-routes.tsx')
    return ({ db, keystore, wilayah, asal, berkas, sharedCounts }) => [
      pendampingRoutes({ db, keystore, wilayah, asal, berkas, sharedCounts }),
    ]
  },
  officePages: async () => {
    const { panggilanPetugasRoutes } = await import('./callback/callback-page-routes.tsx')
    return ({ db, keystore, wilayah }) => [panggilanPetugasRoutes({ db, keystore, wilayah })]
  },
}

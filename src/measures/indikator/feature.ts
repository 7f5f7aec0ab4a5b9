import type { Feature } from '../../core/perkara/declare-feature.ts'
import { runIndikator } from './indikator-jobs.ts'
import { READERS } from '../bnba/conditions.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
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
  menu: [
    {
      path: '/petugas/cakupan',
      nama: 'menu.cakupan',
      keterangan: 'menu.cakupan.petunjuk',
      peran: READERS,
      isRare: true,
    },
    {
      path: '/petugas/angka',
      nama: 'menu.angka',
      keterangan: 'menu.angka.petunjuk',
      peran: ['kepala_opd', 'pusdatin'],
    },
  ],
  officePages: async () => {
    const { addCakupanPage } = await import('./pages/cakupan-routes.tsx')
    const { addIndikatorPage } = await import('./pages/indikator-routes.tsx')
    return ({ office }) => [office.mount(addCakupanPage, addIndikatorPage)]
  },
}

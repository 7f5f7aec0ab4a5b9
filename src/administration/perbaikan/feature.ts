import type { Feature } from '../../core/perkara/declare-feature.ts'
import { mendIndividu } from '../../records/individu/public.ts'
import { anomaliesWork, unreferredWork } from './village-store.ts'
import { BLOCKED_JOB, storeBlocked } from './blocked-store.ts'
import { blockedAidWork, blockedBatchWork } from './blocked-work.ts'
import { referTerhalang } from './refer-blocked.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [referTerhalang],
  work: [blockedAidWork, blockedBatchWork, anomaliesWork, unreferredWork],
  menu: [
    {
      path: '/petugas/perbaiki',
      nama: 'menu.perbaiki',
      keterangan: 'menu.perbaiki.petunjuk',
      peran: mendIndividu.oleh,
    },
  ],
  jobs: (deps, sistem) => ({
    [BLOCKED_JOB]: {
      about: 'Searches a regency with many people without a NIK for the aid that waits for one.',
      cron: '*/5 * * * *',
      run: (isi) => storeBlocked(deps, sistem, isi),
    },
  }),
  officePages: async () => {
    const { addRepairPages } = await import('./pages/repair-routes.tsx')
    return ({ office }) => [office.mount(addRepairPages)]
  },
}

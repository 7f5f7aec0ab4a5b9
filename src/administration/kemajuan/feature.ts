import type { Feature } from '../../core/perkara/declare-feature.ts'
import { countProgress, PROGRESS_JOB } from './count-progress.ts'
import { PROGRESS_READERS, lateKindsWork } from './progress-store.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  work: [lateKindsWork],
  menu: [
    {
      path: '/petugas/kemajuan',
      nama: 'menu.kemajuan',
      keterangan: 'menu.kemajuan.petunjuk',
      peran: PROGRESS_READERS,
    },
  ],
  jobs: (deps, sistem) => ({
    [PROGRESS_JOB]: {
      about: 'Counts open cases by village, kind and status.',
      cron: '*/10 * * * *',
      atStart: true,
      run: () => countProgress(deps, sistem),
    },
  }),
  officePages: async () => {
    const { addProgressPages } = await import('./pages/progress-routes.tsx')
    return ({ office }) => [office.mount(addProgressPages)]
  },
}

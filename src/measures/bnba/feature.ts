import { runAct } from '../../platform/audit/act.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { UNDUHAN_CHOICES } from './unduhan/choices.ts'
import { continueUnduhan } from './unduhan/collect.ts'
import { takeBnba } from './unduhan/take-bnba.ts'
import { EXPIRY_JOB, TAKERS, UNDUHAN_JOB, UNDUHAN_PAGE } from './unduhan/unduhan.ts'
import { deleteExpired } from './unduhan/unduhan-store.ts'
import { TOTALS_JOB, storeTotals } from './stored-totals.ts'
import { exportUnduhan } from './unduhan/write-unduhan.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'
import { createDerivedJobs } from './derived/derived-jobs.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  exports: [exportUnduhan],
  acts: [takeBnba],
  choices: UNDUHAN_CHOICES,
  menu: [
    {
      path: UNDUHAN_PAGE,
      nama: 'noun.unduhan',
      keterangan: 'unduhan.petunjuk',
      peran: TAKERS,
      isRare: true,
    },
  ],
  jobs: (deps, sistem) => ({
    [UNDUHAN_JOB]: {
      about: 'Collects the next part of a list that an officer takes as a file, or resumes interrupted ones.',
      atStart: true,
      run: (isi) => continueUnduhan(deps, sistem, isi),
    },
    [TOTALS_JOB]: {
      about: 'Counts the lists whose totals stand on the home page; a large regency less often.',
      cron: '*/10 * * * *',
      atStart: true,
      run: (isi) => storeTotals(deps, sistem, isi),
    },
    ...createDerivedJobs(deps, sistem),
    [EXPIRY_JOB]: {
      about: 'Deletes the lists that officers took as files, a day after they were ready.',
      cron: '23 * * * *',
      run: () => runAct(deps, sistem, deleteExpired),
    },
  }),
  officePages: async () => {
    const { addUnduhanPages } = await import('./pages/unduhan-routes.tsx')
    return ({ office }) => [office.mount(addUnduhanPages)]
  },
}

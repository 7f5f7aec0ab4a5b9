import { runAct } from '../../platform/audit/act.ts'
import { BUKAAN_JOB, deleteOldHours } from '../../platform/audit/opening-budget.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { checkBukaan } from './check-bukaan.ts'
import { extendBukaan } from './extend-bukaan.ts'
import { chooseBukaan, lookBukaan, alarmsWork } from './look-bukaan.ts'
import { findBukaan } from './find-bukaan.ts'
import {
  chooseAsked,
  chooseOpener,
  chooseTemuanBukaan,
  lookTemuanBukaan,
  TEMUAN_SECTION,
  breachesWork,
} from './look-temuan.ts'
import { closeTemuanBukaan, recordTemuanBukaan } from './temuan-acts.ts'
import type { PageDeps } from '../../core/perkara/office/page-deps.ts'

export const feature: Feature<unknown, { office: PageDeps }> = {
  acts: [extendBukaan, checkBukaan, findBukaan, recordTemuanBukaan, closeTemuanBukaan],
  nouns: { bukaan: lookBukaan, temuan_bukaan: lookTemuanBukaan },
  choices: {
    bukaan_id: chooseBukaan,
    temuan_bukaan_id: chooseTemuanBukaan,
    tentang_id: chooseOpener,
    lihat_id: chooseAsked,
  },
  work: [alarmsWork, breachesWork],
  menu: [
    TEMUAN_SECTION,
    {
      path: '/petugas/bukaan#halaman',
      nama: 'menu.bukaan',
      keterangan: 'menu.bukaan.petunjuk',
      peran: ['dpo', 'auditor'],
    },
  ],
  jobs: (deps, sistem) => ({
    [BUKAAN_JOB]: {
      about: 'Deletes old hourly counts of opened records that raised no alarm.',
      cron: '45 17 * * *',
      run: () => runAct(deps, sistem, deleteOldHours),
    },
  }),
  officePages: async () => {
    const { addOpenersPage } = await import('./pages/openers-routes.tsx')
    return ({ office }) => [office.mount(addOpenersPage)]
  },
}

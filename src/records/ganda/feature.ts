import { SECOND_HOLDER_JOB } from '../../core/penduduk/search/second-holder.ts'
import type { Feature } from '../../core/perkara/declare-feature.ts'
import { PEMADANAN_KLAIM } from '../../intake/usulan/public.ts'
import type { OpenModel } from '../linkage/score-online.ts'
import { compareHolder } from './compare-holder.ts'
import { GANDA_JOB, runGanda } from './ganda-jobs.ts'
import { judgePasangan } from './judge-pasangan.ts'
import { cariKlaim, cariLintas, PEMADANAN_LINTAS } from './lintas/lintas-jobs.ts'
import { PERAN_LINTAS, tellLintas } from './lintas/lintas-tasks.ts'
import { LINTAS_WORK } from './lintas/lintas-work.ts'
import { unmergeIndividu } from './merge-individu.ts'
import { pairSecondHolders } from './pair-second-holders.ts'
import { PERAN_TELAAH } from './telaah/telaah.ts'
import { PAIR_WORK } from './pair-work.ts'
import { judgePasanganPasti } from './triage/judge-certain.ts'

type WithModel = { openModel: () => OpenModel }

export const feature: Feature<WithModel, WithModel> = {
  acts: [compareHolder, judgePasangan, judgePasanganPasti, unmergeIndividu, tellLintas],
  work: [...PAIR_WORK, ...LINTAS_WORK],
  menu: [
    {
      path: '/petugas/telaah',
      nama: 'menu.telaah',
      keterangan: 'menu.telaah.petunjuk',
      peran: PERAN_TELAAH,
    },
    {
      path: '/petugas/lintas',
      nama: 'menu.lintas',
      keterangan: 'menu.lintas.petunjuk',
      peran: PERAN_LINTAS,
      isRare: true,
    },
  ],
  jobs: (deps, sistem) => ({
    [GANDA_JOB]: {
      about: 'Finds people who are registered twice in a regency.',
      cron: '0 19 * * *',
      run: (isi) => runGanda(deps, sistem, isi),
    },
    // after the search inside each regency
    [PEMADANAN_LINTAS]: {
      about: 'Finds people who may be registered in two regencies.',
      cron: '0 20 1 * *',
      run: (isi) => cariLintas(deps, sistem, isi),
    },
    [PEMADANAN_KLAIM]: {
      about: 'Tells both regencies when a NIK of one is claimed in the other.',
      run: (isi) => cariKlaim(deps, sistem, isi),
    },
    [SECOND_HOLDER_JOB]: {
      about:
        'Tells the verifiers of a new record that has the NIK of a protected person, or comes from a row in doubt.',
      run: (isi) => pairSecondHolders(deps, sistem, isi),
    },
  }),
  officePages: async () => {
    const { telaahRoutes } = await import('./telaah/telaah-routes.tsx')
    const { lintasRoutes } = await import('./lintas/lintas-routes.tsx')
    return ({ db, keystore, wilayah, openModel }) => [
      telaahRoutes({ db, keystore, wilayah, padan: openModel }),
      lintasRoutes({ db, keystore, wilayah }),
    ]
  },
}

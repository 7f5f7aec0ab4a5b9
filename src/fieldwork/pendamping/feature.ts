import type { Feature } from '../../core/perkara/declare-feature.ts'
import { PERAN_PANGGILAN, recordPanggilan, callBacksWork } from './callback/callback-store.ts'
import { CALLBACK_JOB, drawAllCallbacks } from './pendamping-jobs.ts'
import { revokeConsent } from './client/revoke-persetujuan.ts'
import {
  accreditLembaga,
  changeLembaga,
  endLembaga,
  restoreLembaga,
  suspendLembaga,
} from './lembaga/lembaga-acts.ts'
import {
  chooseKecamatan,
  chooseLembaga,
  chooseOfficers,
  choosePendamping,
  LEMBAGA_PAGE,
  lookLembaga,
} from './lembaga/look-lembaga.ts'
import {
  appointCoordinator,
  endPendamping,
  invitePendamping,
  relieveCoordinator,
  renewPendamping,
  restorePendamping,
  suspendPendamping,
} from './lembaga/pendamping-acts.ts'

export const feature: Feature = {
  acts: [
    revokeConsent,
    recordPanggilan,
    accreditLembaga,
    invitePendamping,
    changeLembaga,
    suspendLembaga,
    restoreLembaga,
    endLembaga,
    renewPendamping,
    suspendPendamping,
    restorePendamping,
    endPendamping,
    appointCoordinator,
    relieveCoordinator,
  ],
  nouns: { lembaga: lookLembaga },
  choices: {
    lembaga_id: chooseLembaga,
    pendamping_id: choosePendamping,
    kecamatan_lembaga: chooseKecamatan,
    juga_petugas: chooseOfficers,
  },
  work: [callBacksWork],
  menu: [
    {
      path: '/petugas/panggilan',
      nama: 'menu.panggilan',
      keterangan: 'menu.panggilan.petunjuk',
      peran: [PERAN_PANGGILAN],
    },
    // for the search box: the office's page leads here
    {
      path: LEMBAGA_PAGE,
      nama: 'noun.lembaga',
      keterangan: 'noun.lembaga.petunjuk',
      peran: accreditLembaga.oleh,
      isDerived: true,
      isRare: true,
    },
  ],
  jobs: (deps, sistem) => ({
    [CALLBACK_JOB]: {
      about: 'Draws which of the companions’ clients of past days are called back.',
      cron: '10 17 * * *',
      run: () => drawAllCallbacks(deps, sistem),
    },
  }),
  officePages: async () => {
    const { panggilanPetugasRoutes } = await import('./callback/callback-page-routes.tsx')
    return ({ db, keystore, wilayah }) => [panggilanPetugasRoutes({ db, keystore, wilayah })]
  },
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import { releaseSalinan, requestSalinan } from './acts.ts'
import { chooseList, chooseSalinan, lookSalinan } from './look-salinan.ts'
import { SALINAN_PAGE } from './salinan-store.ts'

const PAGE = {
  path: SALINAN_PAGE,
  nama: 'noun.salinan',
  keterangan: 'noun.salinan.petunjuk',
  isDerived: true,
} as const

export const feature: Feature = {
  acts: [requestSalinan, releaseSalinan],
  // an office reaches it by the task that an auditor's request makes
  menu: [
    { ...PAGE, peran: requestSalinan.oleh },
    { ...PAGE, peran: ['kepala_opd', 'verifikator'], isRare: true },
  ],
  nouns: { salinan: lookSalinan },
  choices: { daftar_salinan: chooseList, salinan_id: chooseSalinan },
  officePages: async () => {
    const { salinanRoutes } = await import('./salinan-routes.ts')
    return ({ db, keystore }) => [salinanRoutes({ db, keystore })]
  },
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import { releaseSalinan, requestSalinan } from './acts.ts'
import { chooseList, chooseSalinan, lookSalinan } from './look-salinan.ts'

export const feature: Feature = {
  acts: [requestSalinan, releaseSalinan],
  nouns: { salinan: lookSalinan },
  choices: { daftar_salinan: chooseList, salinan_id: chooseSalinan },
  officePages: async () => {
    const { salinanRoutes } = await import('./salinan-routes.ts')
    return ({ db, keystore }) => [salinanRoutes({ db, keystore })]
  },
}

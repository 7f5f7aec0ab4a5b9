import type { Feature } from '../../core/perkara/declare-feature.ts'
import { startUsulan } from './start-usulan.ts'

export const feature: Feature = {
  acts: [startUsulan],
  routes: async () => {
    const { fotoRoutes } = await import('./foto-routes.ts')
    return ({ db, keystore }) => [fotoRoutes({ db, keystore })]
  },
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { OpenDeps } from './open-routes.ts'

export const feature: Feature<unknown, OpenDeps> = {
  routes: async () => (await import('./open-routes.ts')).openRoutes,
}

import type { Feature } from '../../core/perkara/declare-feature.ts'
import type { ReleasedDeps } from './released-routes.ts'

/** The addresses and fields of released versions that have moved since (docs/reference/older-programs.md). */
export const feature: Feature<unknown, ReleasedDeps> = {
  routes: async () => (await import('./released-routes.ts')).releasedRoutes,
  officePages: async () => {
    const { addOfficePages } = await import('./office-page-routes.tsx')
    return ({ office }) => [(app) => addOfficePages(app, office)]
  },
}

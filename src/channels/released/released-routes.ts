import type { RouteDeps, Routes } from '../../core/perkara/declare-feature.ts'
import type { CaseDeps } from '../citizen/case/case-routes.tsx'
import type { OfficeDeps } from '../office/frame/office.ts'
import { addCitizenPages } from './citizen-page-routes.ts'
import { addFormerFields } from './former-fields.ts'
import { addKeberatanRoutes } from './keberatan-routes.ts'
import { addPanggilanRoutes } from './panggilan-routes.ts'
import { addPengesahanRoutes } from './pengesahan-routes.ts'
import { addSanggahanRoutes } from './sanggahan-routes.ts'
import { addSignInRoutes } from './sign-in-routes.ts'

export interface ReleasedDeps extends Pick<CaseDeps, 'lock' | 'desk' | 'alamat'> {
  office: OfficeDeps
}

/** Routes of version 0.1.0. Each takes one of today's acts, so the rules and guards are today's. */
export function releasedRoutes(deps: RouteDeps & ReleasedDeps): Routes[] {
  const forPrograms: Routes = (app) => {
    app.register(async (scope) => {
      scope.addHook('onSend', async (_request, reply) => void reply.header('cache-control', 'no-store'))
      addSanggahanRoutes(scope, deps.office)
      addKeberatanRoutes(scope, deps.office)
      addPanggilanRoutes(scope, deps.office)
      addPengesahanRoutes(scope, deps.office)
    })
  }
  return [forPrograms, addFormerFields, addSignInRoutes, (app) => addCitizenPages(app, deps)]
}

import type { FastifyInstance } from 'fastify'
import { acceptForms } from '../../platform/http/upload.ts'
import { addGate } from '../office/forms/expired.tsx'
import type { OfficeDeps } from '../office/frame/office.ts'
import { addFindingPage } from './pages/finding-page.tsx'
import { addKirimanPage } from './pages/kiriman-routes.tsx'
import { addRescuePage } from './pages/rescue-routes.tsx'
import { addRoutePage } from './pages/route-routes.tsx'
import { addVisitPage } from './pages/visit-routes.tsx'
import { addPetaPage } from './pages/peta-routes.tsx'

/** Field work without a script: the route, one visit, and the inbox's own pages. */
export function pageRoutes(deps: OfficeDeps): (app: FastifyInstance) => void {
  return (app) => {
    app.register(async (scope) => {
      acceptForms(scope)
      addGate(scope)
      addRoutePage(scope, deps)
      addPetaPage(scope, deps)
      addVisitPage(scope, deps)
      addKirimanPage(scope, deps)
      addFindingPage(scope, deps)
      addRescuePage(scope, deps)
    })
  }
}

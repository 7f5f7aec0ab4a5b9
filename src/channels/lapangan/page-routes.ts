import type { FastifyInstance } from 'fastify'
import { acceptForms } from '../../platform/http/upload.ts'
import { addGate } from '../office/forms/expired.tsx'
import type { OfficeDeps } from '../office/frame/office.ts'
import { addFindingPage } from './finding-page.tsx'
import { addKirimanPage } from './kiriman-routes.tsx'
import { addRescuePage } from './rescue-routes.tsx'
import { addRoutePage } from './route-routes.tsx'
import { addVisitPage } from './visit-routes.tsx'
import { addPetaPage } from './peta-routes.tsx'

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

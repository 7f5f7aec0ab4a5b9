import type { FastifyInstance } from 'fastify'
import { addIndonesianOnly } from '../http/indonesian-only.ts'
import { addAccountPage } from './account-routes.tsx'
import { addActPages } from './act-routes.tsx'
import { addAgreementPage } from './agreement-routes.tsx'
import { addApiRoutes } from './api-routes.ts'
import { addBatchPage } from './batch-routes.tsx'
import { addBulanPage } from './bulan/bulan-routes.tsx'
import { addCasePage } from './case-routes.tsx'
import { addExportPages } from './export-routes.tsx'
import { addGate } from './expired.tsx'
import { addDesaPages } from './desa/desa-routes.tsx'
import { addKantorPage } from './kantor/kantor-routes.tsx'
import { addDuePage } from './individu/due-routes.tsx'
import { addPersonPage } from './individu/person-routes.tsx'
import { addGuidePages } from './panduan/guide-routes.tsx'
import { addJawabanPage } from './jawaban-routes.tsx'
import { addMultipart } from './multipart.ts'
import type { OfficeDeps } from './office.ts'
import { addDokumenRoutes } from './dokumen-routes.ts'
import { addFotoRoutes } from './foto-routes.ts'
import { addPadanPages } from './padan-routes.tsx'
import { addPenerimaRoutes } from './penerima-routes.ts'
import { addPenyerahanPages } from './penyerahan/penyerahan-routes.tsx'
import { addProgramPages } from './program/program-routes.tsx'
import { addProgressPages } from './progress/progress-routes.tsx'
import { addQueuePages } from './queue-routes.tsx'
import { addRepairPages } from './repair/repair-routes.tsx'
import { addVisitsPage } from './visits-routes.tsx'

/**
 * All pages and API operations of all acts, derived from their declarations: pages under /petugas, operations under
 * /api.
 */
export function officeRoutes(deps: OfficeDeps): (app: FastifyInstance) => void {
  return (app) => {
    addIndonesianOnly(app, '/petugas')
    app.register(async (scope) => {
      addMultipart(scope)
      addGate(scope)
      addAccountPage(scope, deps)
      addQueuePages(scope, deps)
      addCasePage(scope, deps)
      addVisitsPage(scope, deps)
      addAgreementPage(scope, deps)
      addPadanPages(scope, deps)
      addFotoRoutes(scope, deps)
      addDokumenRoutes(scope, deps)
      addExportPages(scope, deps)
      addActPages(scope, deps)
      addPenerimaRoutes(scope, deps)
      addBatchPage(scope, deps)
      addPenyerahanPages(scope, deps)
      addJawabanPage(scope, deps)
      addBulanPage(scope, deps)
      addDesaPages(scope, deps)
      addKantorPage(scope, deps)
      addPersonPage(scope, deps)
      addDuePage(scope, deps)
      addGuidePages(scope, deps)
      addRepairPages(scope, deps)
      addProgressPages(scope, deps)
      addProgramPages(scope, deps)
    })
    addApiRoutes(app, deps)
  }
}

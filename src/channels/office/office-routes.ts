import type { FastifyInstance } from 'fastify'
import { addLanguageChoice } from '../../platform/http/office-language.ts'
import { acceptForms } from '../../platform/http/upload.ts'
import { addAccountPage } from './sign-in/account-routes.tsx'
import { addActPages } from './act-routes.tsx'
import { addApiRoutes } from './api/api-routes.ts'
import { addBatchPage } from '../../benefits/pengesahan/pages/batch-routes.tsx'
import { addBnbaPage } from './bnba/bnba-routes.tsx'
import { addListActPages } from './bnba/act/act-routes.tsx'
import { addMatchPages } from './bnba/match/match-routes.tsx'
import { addCasePage } from './case/case-routes.tsx'
import { addExportPages } from './lists/export-routes.tsx'
import { addBackupDownload } from './cadangan/download-routes.ts'
import { addGate } from './forms/expired.tsx'
import { addFamilyPage } from './individu/family-routes.tsx'
import { addPersonPage } from './individu/person-routes.tsx'
import { addGuidePages } from './panduan/guide-routes.tsx'
import type { OfficeDeps } from './frame/office.ts'
import { addDokumenRoutes } from './case/dokumen-routes.ts'
import { addFotoRoutes } from './case/foto-routes.ts'
import { addHomePage } from './home/home-routes.tsx'
import { addPartPages } from './parts/part-routes.tsx'
import { addMovedPages } from './moved-routes.ts'
import { addProgramPages } from './program/program-routes.tsx'
import { addQueuePages } from './queue/queue-routes.tsx'
import { addTeamPage } from './kantor/team-routes.ts'
import { addMonthPage } from './bulan/bulan-routes.tsx'
import { compareBeforeNotes } from './compare-first.ts'
import { forgetWorkOnForms } from './frame/recall-work.ts'
import { forgetCasesOnForms } from './frame/recall-cases.ts'
import { mayPrepare } from '../../benefits/penyerahan/may-prepare.ts'
import { addDtsenPage } from './individu/dtsen-routes.tsx'

/**
 * All pages and API operations of all acts, derived from their declarations: pages under /petugas, operations under
 * /api.
 */
export function officeRoutes(deps: OfficeDeps): (app: FastifyInstance) => void {
  return (app) => {
    addLanguageChoice(app)
    compareBeforeNotes(app, deps)
    forgetWorkOnForms(app, deps)
    forgetCasesOnForms(app, deps)
    app.register(async (scope) => {
      acceptForms(scope)
      addGate(scope)
      addAccountPage(scope, deps)
      addHomePage(scope, deps)
      addQueuePages(scope, deps)
      addCasePage(scope, deps)
      addFotoRoutes(scope, deps)
      addDokumenRoutes(scope, deps)
      addExportPages(scope, deps)
      addBackupDownload(scope, deps)
      addActPages(scope, deps)
      addTeamPage(scope, deps)
      addPartPages(scope, deps)
      addMovedPages(scope, deps)
      addMonthPage(scope, deps)
      addBatchPage(scope, deps, mayPrepare)
      addBnbaPage(scope, deps)
      addFamilyPage(scope, deps)
      addDtsenPage(scope, deps)
      addPersonPage(scope, deps)
      addMatchPages(scope, deps)
      addListActPages(scope, deps)
      addGuidePages(scope, deps)
      addProgramPages(scope, deps)
    })
    addApiRoutes(app, deps)
  }
}

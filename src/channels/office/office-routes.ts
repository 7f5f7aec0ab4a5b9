import type { FastifyInstance } from 'fastify'
import { addLanguageChoice } from '../../platform/http/office-language.ts'
import { acceptForms } from '../../platform/http/upload.ts'
import { addAccountPage } from './sign-in/account-routes.tsx'
import { addActPages } from './act-routes.tsx'
import { addCakupanPage } from './figures/cakupan-routes.tsx'
import { addIndikatorPage } from './lists/indikator-routes.tsx'
import { addApiRoutes } from './api/api-routes.ts'
import { addBatchPage } from './lists/batch-routes.tsx'
import { addBnbaPage } from './bnba/bnba-routes.tsx'
import { addListActPages } from './bnba/act/act-routes.tsx'
import { addMatchPages } from './bnba/match/match-routes.tsx'
import { addOpenersPage } from './bukaan/openers-routes.tsx'
import { addCasePage } from './case/case-routes.tsx'
import { addExportPages } from './lists/export-routes.tsx'
import { addGate } from './forms/expired.tsx'
import { addDesaPages } from './desa/desa-routes.tsx'
import { addKabarPages } from './kabar/kabar-routes.tsx'
import { addKartuPages } from './kartu/kartu-routes.tsx'
import { addFamilyPage } from './individu/family-routes.tsx'
import { addPersonPage } from './individu/person-routes.tsx'
import { addGuidePages } from './panduan/guide-routes.tsx'
import { addJawabanPage } from './jawaban/jawaban-routes.tsx'
import type { OfficeDeps } from './frame/office.ts'
import { addDokumenRoutes } from './case/dokumen-routes.ts'
import { addFotoRoutes } from './case/foto-routes.ts'
import { addHomePage } from './home/home-routes.tsx'
import { addPartPages } from './parts/part-routes.tsx'
import { addJoinedRedirect, addMovedPages } from './moved-routes.ts'
import { addPenerimaRoutes } from './lists/penerima-routes.ts'
import { addPenyerahanPages } from './penyerahan/penyerahan-routes.tsx'
import { addProgramPages } from './program/program-routes.tsx'
import { addLocalPages } from './program/local/local-routes.ts'
import { addLaporanPage } from './program/laporan-routes.tsx'
import { addProgressPages } from './progress/progress-routes.tsx'
import { addQueuePages } from './queue/queue-routes.tsx'
import { addBoardPages } from './rencana/board-routes.tsx'
import { addRencanaPages } from './rencana/rencana-routes.tsx'
import { addUnduhanPages } from './bnba/unduhan-routes.tsx'
import { addRepairPages } from './repair/repair-routes.tsx'
import { addTeamPage } from './petugas/team-routes.ts'
import { addMonthPage } from './bulan/bulan-routes.tsx'
import { compareBeforeNotes } from './work/compare-first.ts'
import { forgetWorkOnForms } from './work/recall-work.ts'

/**
 * All pages and API operations of all acts, derived from their declarations: pages under /petugas, operations under
 * /api.
 */
export function officeRoutes(deps: OfficeDeps): (app: FastifyInstance) => void {
  return (app) => {
    addLanguageChoice(app)
    compareBeforeNotes(app, deps)
    app.register(async (scope) => {
      acceptForms(scope)
      addGate(scope)
      addJoinedRedirect(scope)
      forgetWorkOnForms(scope, deps)
      addAccountPage(scope, deps)
      addHomePage(scope, deps)
      addQueuePages(scope, deps)
      addCasePage(scope, deps)
      addIndikatorPage(scope, deps)
      addCakupanPage(scope, deps)
      addFotoRoutes(scope, deps)
      addDokumenRoutes(scope, deps)
      addExportPages(scope, deps)
      addActPages(scope, deps)
      addTeamPage(scope, deps)
      addPartPages(scope, deps)
      addMovedPages(scope, deps)
      addPenerimaRoutes(scope, deps)
      addUnduhanPages(scope, deps)
      addMonthPage(scope, deps)
      addBatchPage(scope, deps)
      addPenyerahanPages(scope, deps)
      addJawabanPage(scope, deps)
      addDesaPages(scope, deps)
      addBnbaPage(scope, deps)
      addKabarPages(scope, deps)
      addKartuPages(scope, deps)
      addFamilyPage(scope, deps)
      addPersonPage(scope, deps)
      addOpenersPage(scope, deps)
      addMatchPages(scope, deps)
      addListActPages(scope, deps)
      addGuidePages(scope, deps)
      addRepairPages(scope, deps)
      addRencanaPages(scope, deps)
      addBoardPages(scope, deps)
      addLaporanPage(scope, deps)
      addProgressPages(scope, deps)
      addProgramPages(scope, deps)
      addLocalPages(scope, deps)
    })
    addApiRoutes(app, deps)
  }
}

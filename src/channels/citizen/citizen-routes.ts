import type { SharedCounts } from '../../platform/http/shared-count.ts'
import type { CariDesa } from '../../core/wilayah/village-search.ts'
import { kantorFrom } from '../../core/petugas/kantor-store.ts'
import { signsFrom } from '../../core/petugas/video-isyarat.ts'
import type { RouteDeps, Routes } from '../../core/perkara/declare-feature.ts'
import type { OpenModel } from '../../records/linkage/score-online.ts'
import { addCallBackRoutes } from './call-back/call-back-routes.tsx'
import type { CaseDesk } from './case/case-desk.ts'
import { addCaseRoutes } from './case/case-routes.tsx'
import type { TicketLock } from './case/access/ticket-lock.ts'
import type { CheckLimits } from './check/check-limits.ts'
import { addCheckRoutes } from './check/check-routes.tsx'
import type { StatusCheck } from './check/check-store.ts'
import { addPengaduanRoutes } from './complain/complain-routes.ts'
import { addOfflineRoutes } from './front/offline-routes.tsx'
import { addHelpRoutes } from './help/help-routes.tsx'
import { addLeaveRoutes } from './leave/leave-routes.ts'
import { addSanggahanRoutes } from './object/object-routes.ts'
import { addFormulirRoutes } from './paper/form-routes.ts'
import { addPelayananRoutes } from './pelayanan/pelayanan-routes.tsx'
import { addDesaRoutes } from './place/village-routes.ts'
import { addUsulRoutes } from './propose/propose-routes.ts'
import { addExitRoutes } from './form/exit-routes.ts'
import { addWayInRoutes } from './way-in/way-in-routes.tsx'

export interface CitizenDeps {
  desa: CariDesa
  status: StatusCheck
  batas: CheckLimits
  lock: TicketLock
  desk: CaseDesk
  sharedCounts: SharedCounts
  /** The address of this installation. */
  alamat: string
  /** The number that takes SMS, or ''. */
  sms: string
  openModel: () => OpenModel
}

/** The citizens' pages, except the front page, which differs in a demo. */
export function citizenRoutes(deps: RouteDeps & CitizenDeps): Routes[] {
  const { db, keystore, wilayah, desa, status, batas, lock, desk, sharedCounts, alamat } = deps
  const setara = { db, keystore }
  const now = () => new Date()
  return [
    addOfflineRoutes,
    addExitRoutes,
    (app) => addHelpRoutes(app, { now, wilayah, signs: signsFrom(db.publik), ...kantorFrom(db.publik) }),
    (app) => addCheckRoutes(app, { wilayah, now, status, batas, keystore, sharedCounts }),
    (app) => addCallBackRoutes(app, { setara, wilayah, sharedCounts, ...kantorFrom(db.publik) }),
    (app) => addDesaRoutes(app, desa),
    (app) => addUsulRoutes(app, { setara, wilayah, now, sharedCounts }),
    (app) => addSanggahanRoutes(app, { setara, wilayah, now, sharedCounts }),
    (app) => addPengaduanRoutes(app, { setara, wilayah, now, sharedCounts }),
    (app) => addLeaveRoutes(app, { setara, wilayah, now, sharedCounts }),
    (app) => addPelayananRoutes(app, { setara, wilayah, lock, desk, now, sharedCounts }),
    (app) => addCaseRoutes(app, { lock, desk, keystore, alamat, now }),
    (app) => addWayInRoutes(app, { setara, lock, desk, keystore, alamat, now, sharedCounts }),
    (app) => addFormulirRoutes(app, desa, sharedCounts),
  ]
}

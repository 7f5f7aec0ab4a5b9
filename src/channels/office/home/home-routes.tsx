import type { FastifyInstance } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findOwnFigures, HomeFigures } from '../../../measures/indikator/pages/home-figures.tsx'
import { addPage, type Shown } from '../../../platform/http/add-page.ts'
import type { OfficeFrame } from '../frame/frame-store.ts'
import { readPaid } from '../../../benefits/pembayaran/public.ts'
import { HomePage } from './home-page.tsx'
import { readPlaceFigures } from './place-figures.tsx'
import type { OfficeDeps } from '../frame/office.ts'
import { showWaiting } from './waiting-page.tsx'
import { listStarts } from '../tasks/list-tasks.ts'
import { CASE_READERS } from '../../../measures/indikator/indikator.ts'
import { listLateWork } from '../../../administration/tugas/late-work.ts'
import { readStoredTotals } from '../../../measures/bnba/stored-totals.ts'
import { READERS } from '../../../measures/bnba/conditions.ts'
import { readSetup } from '../../../administration/kantor/read-setup.ts'
import { readMonthCard } from '../bulan/month-card.tsx'
import { dropSharedWork, readOtherRoles, type RoleWork } from '../inbox/other-roles.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { showVillageHome, VILLAGE_HOME_TASKS } from '../desa/village-home.tsx'

/** /petugas: the work that waits for an officer. /petugas/angka: the five T of their place. */
export function addHomePage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: '/petugas',
    peran: () => true,
    prepare: ({ request }) =>
      readOtherRoles(deps, request, request.server.service().desa ? VILLAGE_HOME_TASKS : 0),
    show: (act, { frame, prepared }) =>
      act.actor.isWaiting
        ? showWaiting()
        : (isVillageRegister(act) ? showVillageHome : showHome)(act, deps, frame, prepared),
  })
  addPage(scope, deps, {
    path: '/petugas/angka',
    peran: CASE_READERS,
    async show(act) {
      const figures = await findOwnFigures(act, deps.wilayah)
      const title = say('menu.angka')
      const body = (
        <>
          <h1>{title}</h1>
          {figures && <HomeFigures {...figures} />}
        </>
      )
      return { title, body }
    },
  })
}

async function showHome(
  act: Act,
  deps: OfficeDeps,
  frame: OfficeFrame,
  roles: readonly RoleWork[],
): Promise<Shown> {
  const { peran } = act.actor
  const totals = await readStoredTotals(act)
  const place = totals && (await readPlaceFigures(act, totals))
  const body = (
    <HomePage
      frame={frame}
      title={act.actor.tugas.includes('') ? say('beranda.indonesia') : frame.place}
      setup={await readSetup(act, deps)}
      work={frame.matters}
      roles={dropSharedWork(frame.matters, roles)}
      wilayah={deps.wilayah}
      late={await listLateWork(act, deps, await frame.readSupervised())}
      month={await readMonthCard(act, frame.waiting)}
      totals={READERS.includes(peran) ? totals : null}
      place={place}
      paid={totals && !place ? await readPaid(act) : null}
      starts={listStarts(act, deps)}
      figures={READERS.includes(peran) ? null : await findOwnFigures(act, deps.wilayah)}
      machine={peran === 'admin_kabkota' && deps.lookMachine ? await deps.lookMachine() : []}
      now={act.now}
    />
  )
  return { title: say('menu.beranda'), body }
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import { readPerkara } from '../../../core/perkara/perkara-store.ts'
import { findVisitPeople, VISIT_OF } from '../../../benefits/verifikasi/visit-people.ts'
import { findVisitVillages, type VisitVillage } from '../../../benefits/verifikasi/visit-villages.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { kindsOf, type OfficeDeps, requirePart } from '../frame/office.ts'
import { findTurns, readQueue } from '../frame/queue-store.ts'
import { VisitsPage } from './visits-page.tsx'

/** More visits than one officer can do in a few days; the others appear when these are done. */
const MOST = 30
/** The interviews of a regency, which a university shares out among several people. */
const MOST_INTERVIEWS = 200

const VisitsQuery = Type.Object({
  desa: Type.Optional(KodeDesa),
  /** Shows the sheet to print, for places without a network. */
  lembar: Type.Optional(Type.Literal('ya')),
  /** The case that was saved just before. */
  baru: Type.Optional(Type.String({ maxLength: 20 })),
})

/** GET /petugas/rute: the visits of a field officer, or the interviews of a university, in the order of a route. */
export function addVisitsPage(scope: FastifyInstance, deps: OfficeDeps): void {
  const schema = { querystring: VisitsQuery }
  scope.withTypeProvider<TypeBoxTypeProvider>().get('/petugas/rute', { schema }, async (request, reply) => {
    const { desa, lembar, baru: saved } = request.query
    const html = await runAct(deps, requireActor(request), async (act) => {
      const villages = await findVisitVillages(act)
      const own = villages.filter((one) => one.pengunjung_id === act.actor.petugas_id)
      const people = await findVisits(act, deps, desa ? [desa] : codesOf(own))
      const frame = await readFrame(act, deps, atOf(request))
      const isInterview = act.actor.peran === 'perguruan_tinggi'
      const shown = {
        frame,
        isInterview,
        people,
        own,
        desa,
        saved,
        villageOf: deps.wilayah.nama.bind(deps.wilayah),
      }
      return renderPage(<VisitsPage {...shown} isSheet={lembar !== undefined} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

function codesOf(villages: readonly VisitVillage[]): string[] {
  return villages.map(({ kode_desa }) => kode_desa)
}

/**
 * People who wait for a visit by this officer in these villages, or anywhere in the officer's region without
 * villages. The earliest due dates are selected, then sorted by route.
 */
async function findVisits(act: Act, { acts }: OfficeDeps, villages: readonly string[]) {
  const { peran } = act.actor
  const of = kindsOf(acts).find((one) => one.kind.jenis === 'usulan')
  const visit = of?.acts.find(({ tindakan }) => tindakan === (VISIT_OF[peran] ?? 'recordVerifikasiLapangan'))
  if (!of || !visit) throw new Error('no proposal is visited')
  requirePart(act, visit)
  const tugas = villages.length > 0 ? villages : act.actor.tugas
  const rows = await readQueue(
    { ...act, actor: { ...act.actor, tugas: [...tugas] } },
    findTurns(act, [visit]),
    {},
    peran === 'perguruan_tinggi' ? MOST_INTERVIEWS : MOST,
  )
  const cases = await readPerkara(
    act,
    of.kind,
    rows.map((row) => row.perkara_id),
  )
  return findVisitPeople(act, cases)
}

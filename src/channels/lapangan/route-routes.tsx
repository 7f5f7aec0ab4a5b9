import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { KodeDesa, Uuid } from '../../core/perkara/fields.ts'
import { atOf } from '../office/forms/form-page.tsx'
import { readFrame } from '../office/frame/frame-store.ts'
import type { OfficeDeps } from '../office/frame/office.ts'
import { requireRole } from './api-routes.ts'
import { describeFamilies } from './describe-families.ts'
import { findFamilies } from './find-families.ts'
import { auditTugas, findLists, findOwnVillages } from './find-tugas.ts'
import { isResearcher, WALKERS } from './roles.ts'
import { RoutePage } from './route-page.tsx'

/** More families than one officer can visit in a few days; the others appear when these are done. */
const MOST = 30
/** The interviews of a regency, which a university shares out among several people. */
const MOST_INTERVIEWS = 200

const RouteQuery = Type.Object({
  desa: Type.Optional(KodeDesa),
  /** Shows the sheet to print, for places without a network. */
  lembar: Type.Optional(Type.Literal('ya')),
  /** The case that was saved just before. */
  baru: Type.Optional(Type.String({ maxLength: 20 })),
  sesudah: Type.Optional(Uuid),
})

/** GET /petugas/rute: an officer's families in the order of a route, then the open events or survey areas. */
export function addRoutePage(scope: FastifyInstance, deps: OfficeDeps): void {
  const schema = { querystring: RouteQuery }
  scope.withTypeProvider<TypeBoxTypeProvider>().get('/petugas/rute', { schema }, async (request, reply) => {
    const { desa, lembar, baru: saved, sesudah: previous } = request.query
    const html = await runAct(deps, requireRole(request, WALKERS), async (act) => {
      const isInterview = isResearcher(act)
      const own = await findOwnVillages(act)
      const villages = desa ? [desa] : own.map(({ kode_desa }) => kode_desa)
      const { families, sealed } = await findFamilies(act, villages, isInterview ? MOST_INTERVIEWS : MOST)
      const here = families.filter(({ kode_desa }) => (desa ?? kode_desa) === kode_desa)
      const visits = await describeFamilies(act, deps.wilayah, here)
      await auditTugas(act, visits)
      const tasks = [...visits, ...(await findLists(act, deps.wilayah))]
      const frame = await readFrame(act, deps, atOf(request))
      const shown = { frame, isInterview, tasks, sealed, own, desa, saved, previous }
      return renderPage(<RoutePage {...shown} isSheet={lembar !== undefined} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { addPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { runPage } from '../frame/run-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { DESA, DesaPage } from './desa-page.tsx'
import { type DesaQuery, findOwnKantor, listUsulanDesa, type Stage, STAGES } from './desa-store.ts'

/** A form sends empty fields as ''. */
const Query = Type.Object({
  cari: Type.Optional(Type.String({ maxLength: 100 })),
  tempat: Type.Optional(Type.Enum(['', ...(Object.keys(STAGES) as Stage[])])),
  periode: Type.Optional(Type.String({ pattern: '^([0-9]{4}-[0-9]{2})?$' })),
  sesudah: Type.Optional(Type.String({ pattern: '^([0-9a-f-]{36})?$' })),
})
/** Number of past months in the filter; the next month is also included. */
const MONTHS = 12

/** /petugas/desa: the proposals of the operator's villages. */
export function addDesaPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  typed.get(DESA, { schema: { querystring: Query } }, async (request, reply) => {
    const actor = requireActor(request)
    if (actor.peran !== 'operator_desa') throw new Problem('sesi.peran_salah')
    const query = Object.fromEntries(Object.entries(request.query).filter(([, value]) => value)) as DesaQuery
    const html = await runPage(deps, request, async (act) => {
      const rows = await listUsulanDesa(act, query)
      const months = Array.from({ length: MONTHS + 1 }, (_, n) => {
        const value = addPeriode(periodeOf(act.now), 1 - n)
        return { value, text: formatPeriode(value) }
      })
      const frame = await readFrame(act, deps, atOf(request))
      return renderPage(<DesaPage {...{ frame, query, rows, months }} kantor={await findOwnKantor(act)} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { requireActor } from '../../platform/http/session.ts'
import { sendDownload } from '../../platform/http/download.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { addPeople } from './add-people.ts'
import { printSheet } from './print-sheet.ts'

/** GET /petugas/pendataan/:kejadian_id.pdf: an empty list of the event's people, to fill in by pen. */
export function kejadianRoutes(deps: ActDeps): (app: FastifyInstance) => void {
  return (app) => {
    const schema = { params: Type.Object({ kejadian_id: Uuid }) }
    app
      .withTypeProvider<TypeBoxTypeProvider>()
      .get('/petugas/pendataan/:kejadian_id.pdf', { schema }, async (request, reply) => {
        const actor = requireActor(request)
        if (!addPeople.oleh.some((peran) => peran === actor.peran)) throw new Problem('sesi.peran_salah')
        const pdf = await runAct(deps, actor, (act) => printSheet(act, request.params.kejadian_id))
        return sendDownload(reply, {
          name: 'daftar-orang.pdf',
          type: 'application/pdf',
          body: pdf,
          isInline: true,
        })
      })
  }
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { pdfAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { printReaktivasi, readReaktivasiWords } from './print-reaktivasi.ts'
import { ISSUERS } from './surat-reaktivasi.ts'

/** GET /petugas/kasus/:perkara_id/reaktivasi.pdf: the certificate of a granted reactivation. */
export function reaktivasiRoutes(deps: ActDeps): (app: FastifyInstance) => void {
  const schema = { params: Type.Object({ perkara_id: Uuid }) }
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get('/petugas/kasus/:perkara_id/reaktivasi.pdf', { schema }, async (request, reply) => {
      const actor = requireRole(request, ISSUERS)
      const pdf = await runAct(deps, actor, async (act) =>
        printReaktivasi(await readReaktivasiWords(act, request.params.perkara_id)),
      )
      return sendAnswer(reply, pdfAnswer(pdf, 'surat-pengaktifan-kembali'))
    })
  }
}

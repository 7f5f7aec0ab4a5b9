import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { pdfAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { openPerson } from '../open-person.ts'
import { printSurat } from './print-surat-terdaftar.ts'
import { addDesil, createSuratTerdaftar, giveSurat } from './surat-terdaftar.ts'
import { findFamilyRank } from '../ranking/family-rank.ts'

/** GET /petugas/individu/:individu_id/surat.pdf: the valid letter of a person in the register, for the counter. */
export function suratRoutes(deps: ActDeps & { alamat: string }): (app: FastifyInstance) => void {
  const schema = {
    params: Type.Object({ individu_id: Uuid }),
    querystring: Type.Object({ desil: Type.Optional(Type.Enum(['ya'])) }),
  }
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get('/petugas/individu/:individu_id/surat.pdf', { schema }, async (request, reply) => {
      const actor = requireRole(request, createSuratTerdaftar.oleh)
      const pdf = await runAct(deps, actor, async (act) => {
        const person = await openPerson(act, request.params.individu_id, 'dilayani')
        const plain = await giveSurat(act, person.individu_id, { isNew: false })
        const surat = request.query.desil
          ? addDesil(plain, (await findFamilyRank(act, person)).rank, act.now)
          : plain
        return printSurat(surat, deps)
      })
      return sendAnswer(reply, pdfAnswer(pdf, 'surat-terdaftar'))
    })
  }
}

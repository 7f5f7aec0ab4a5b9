import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { imageAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { requireActor } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { PERAN_FOTO } from './foto.ts'
import { openFoto } from './foto-store.ts'

/** The purpose of opening the data; the person can read it. */
const PURPOSE: Keperluan = 'foto'

type OpenFoto = (act: Act, foto_id: string, keperluan: Keperluan, isSmall: boolean) => Promise<Buffer>

/**
 * GET /petugas/foto/:foto_id: a picture, for officers who work on cases; `kecil`: the small one beside the decision. Each
 * request writes an audit entry. Pictures of another table have their own path, and `open` reads them.
 */
export function fotoRoutes(
  deps: ActDeps,
  path = '/petugas/foto',
  open: OpenFoto = openFoto,
): (app: FastifyInstance) => void {
  return (app) => {
    const kecil = Type.Optional(Type.Literal('ya'))
    const schema = { params: Type.Object({ foto_id: Uuid }), querystring: Type.Object({ kecil }) }
    app
      .withTypeProvider<TypeBoxTypeProvider>()
      .get(`${path}/:foto_id`, { schema }, async (request, reply) => {
        const actor = requireActor(request)
        if (!PERAN_FOTO.includes(actor.peran)) throw new Problem('sesi.peran_salah')
        const jpeg = await runAct(deps, actor, (act) =>
          open(act, request.params.foto_id, PURPOSE, request.query.kecil === 'ya'),
        )
        return sendAnswer(reply, imageAnswer(jpeg))
      })
  }
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import { Type } from 'typebox'
import type { Routes } from '../../../core/perkara/declare-feature.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { downloadHeaders } from '../../../platform/http/download.ts'
import { readRange } from '../../../platform/http/range.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { ANSWERERS } from '../acts.ts'
import { REKAMAN_PATH } from './look-rekaman.ts'
import { openRekaman } from './open-rekaman.ts'

const ENDINGS: Readonly<Record<string, string>> = { 'audio/mpeg': 'mp3', 'audio/mp4': 'm4a' }

/** A voice or video note, or the part that a player asks for. No cache may keep it. */
export function rekamanRoutes(deps: ActDeps): Routes {
  const schema = { params: Type.Object({ rekaman_id: Uuid }) }
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(`${REKAMAN_PATH}/:rekaman_id`, { schema }, async (request, reply) => {
      const { type, bytes } = await openRekaman(
        deps,
        requireRole(request, ANSWERERS),
        request.params.rekaman_id,
      )
      const { status, headers, start, end } = readRange(request, bytes.length)
      const name = `rekaman.${ENDINGS[type] ?? type.split('/')[1]}`
      reply.code(status).headers({ ...downloadHeaders({ name, type, isInline: true }), ...headers })
      return reply.send(bytes.subarray(start, end))
    })
  }
}

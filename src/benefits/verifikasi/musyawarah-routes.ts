import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { requireActor } from '../../platform/http/session.ts'
import { sendDownload } from '../../platform/http/download.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { scanType } from '../../platform/lib/formats/scan.ts'
import { KodeDesa, Uuid } from '../../core/perkara/fields.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { printAgenda, printBeritaAcara } from './print-musyawarah.ts'
import { getBeritaAcara } from './record-berita-acara.ts'

const MUSYAWARAH = '/petugas/musyawarah'
/** The papers contain names, so only the operator who holds the meeting and the camat may read them. */
const READERS: readonly string[] = ['operator_desa', 'camat']

/**
 * GET /petugas/musyawarah/agenda.pdf?kode_desa=: the names to discuss, and the attendance sheet. GET
 * /petugas/musyawarah/:musyawarah_id/berita-acara.pdf: the decisions, to be signed; .../pindaian: the signed scan.
 */
export function musyawarahRoutes(deps: ActDeps & { wilayah: WilayahList }): (app: FastifyInstance) => void {
  const { wilayah } = deps
  const send = async (
    request: FastifyRequest,
    reply: FastifyReply,
    name: string,
    read: (act: Act) => Promise<Buffer>,
  ) => {
    const actor = requireActor(request)
    if (!READERS.includes(actor.peran)) throw new Problem('sesi.peran_salah')
    const bytes = await runAct(deps, actor, read)
    const type = scanType(bytes) ?? 'application/octet-stream'
    return sendDownload(reply, { name: `${name}.${type.split('/')[1]}`, type, body: bytes })
  }
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const one = { params: Type.Object({ musyawarah_id: Uuid }) }
    const village = { querystring: Type.Object({ kode_desa: KodeDesa }) }
    routes.get(`${MUSYAWARAH}/agenda.pdf`, { schema: village }, (request, reply) =>
      send(request, reply, 'agenda', (act) => printAgenda(act, wilayah, request.query.kode_desa)),
    )
    routes.get(`${MUSYAWARAH}/:musyawarah_id/berita-acara.pdf`, { schema: one }, (request, reply) =>
      send(request, reply, 'berita-acara', (act) =>
        printBeritaAcara(act, wilayah, request.params.musyawarah_id),
      ),
    )
    routes.get(`${MUSYAWARAH}/:musyawarah_id/pindaian`, { schema: one }, (request, reply) =>
      send(request, reply, 'berita-acara', (act) => getBeritaAcara(act, request.params.musyawarah_id)),
    )
  }
}

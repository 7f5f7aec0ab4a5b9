import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { ALL_COLUMNS, BENTUK } from '../list/list-file.ts'
import { PENERIMA } from '../list/look-penerima.ts'
import { openMark } from '../list/mark.ts'
import { findWritten } from '../payees/find-written.ts'
import { listFile, sidikFile } from '../list/send-list.ts'
import { openTaken } from '../list/take-penerima.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const ofList = { params: Type.Object({ berkas_id: Uuid }) }
const ofFile = { params: Type.Object({ berkas_id: Uuid, bentuk: Type.Enum([...BENTUK]) }) }

/**
 * GET /petugas/penerima/:berkas_id/daftar.:bentuk: a list that this officer took within the last day, made while it is sent.
 * GET /petugas/penerima/:berkas_id/sidik: its fingerprint.
 */
export function addPenerimaRoutes(scope: FastifyInstance, deps: PageDeps): void {
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(`${PENERIMA}/:berkas_id/daftar.:bentuk`, { schema: ofFile }, async (request, reply) => {
    const actor = requireActor(request)
    const { berkas_id, bentuk } = request.params
    const petugas_id = actor.petugas_id ?? ''
    const run = <T>(fn: (act: Act) => Promise<T>) => runAct(deps, actor, fn)
    const [taken, written] = await run(async (act) => {
      const list = await openTaken(act, berkas_id, petugas_id)
      return [list, await findWritten(act, list)] as const
    })
    if (taken.bentuk !== bentuk) throw new Problem('halaman.tidak_ada')
    const mark = openMark(deps.keystore, petugas_id)
    return sendDownload(reply, await listFile(taken, { deps, run, written, mark, columns: ALL_COLUMNS }))
  })
  routes.get(`${PENERIMA}/:berkas_id/sidik`, { schema: ofList }, async (request, reply) => {
    const actor = requireActor(request)
    const { berkas_id } = request.params
    return sendDownload(
      reply,
      sidikFile(await runAct(deps, actor, (act) => openTaken(act, berkas_id, actor.petugas_id ?? ''))),
    )
  })
}

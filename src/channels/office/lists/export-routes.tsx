import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { type Static, Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor, requireRole } from '../../../platform/http/session.ts'
import { IMPOR } from '../../../intake/impor/pages/impor-pages.tsx'
import { findImpor, requireHandedOver } from '../../../intake/impor/public.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Export, Run } from '../../../core/export/define-export.ts'
import { makeExport } from '../../../core/export/make-export.ts'
import { purposeOf } from '../../../core/export/take-export.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { withSignature } from './with-signature.ts'
import { SIGNING_PASSWORD } from '../sign-in/record-signature.ts'

const Signature = Type.Object({
  peristiwa_id: Uuid,
  isi_tanda: Type.String({ maxLength: 200 }),
  tanda: Type.String({ maxLength: 5000 }),
  [SIGNING_PASSWORD]: Type.Optional(Type.String({ maxLength: 200 })),
})
const Result = Type.Object({ impor_id: Uuid, nama: Type.Enum(['hasil.csv', 'hasil.xlsx']) })

type Handler = (request: FastifyRequest, reply: FastifyReply) => Promise<FastifyReply>

/**
 * The routes of every declared export: GET sends the file or asks for a signature, which comes back by POST.
 * GET /petugas/impor/:impor_id/tanda/:nama: the same for the result of an import that another officer sent.
 */
export function addExportPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const declared of deps.exports) {
    const { path, params, query: querystring } = declared
    const send: Handler = (_, reply) => sendExport(reply, deps, declared)
    if (purposeOf(declared) === null) scope.get(path, { schema: { params, querystring } }, send)
    else addSignedRoutes(scope, path, { params, querystring }, send)
  }
  addSignedRoutes(scope, `${IMPOR}/:impor_id/tanda/:nama`, { params: Result }, (_, reply) =>
    signResult(reply, deps),
  )
}

/** GET asks for a signature, which comes back by POST. */
export function addSignedRoutes(
  scope: FastifyInstance,
  path: string,
  schema: object,
  handler: Handler,
): void {
  scope.get(path, { schema }, handler)
  scope.post(path, { schema: { ...schema, body: Signature } }, handler)
}

async function sendExport(reply: FastifyReply, deps: OfficeDeps, declared: Export): Promise<FastifyReply> {
  const { request } = reply
  const actor = requireRole(request, declared.roles)
  const input = { ...(request.query as object), ...(request.params as object) }
  const run: Run = (step) => runAct(deps, actor, step)
  await declared.before(deps, actor, input)
  return withSignature(reply, deps, {
    take: (peristiwa_id) =>
      makeExport(declared, {
        peristiwa_id,
        alamat: request.url,
        open: (act) => declared.open(act, input, deps.wilayah),
        run,
        isAbandoned: () => reply.raw.destroyed,
      }),
    send: async (file) => sendDownload(reply, file),
  })
}

/** Asks for a signature over the result of an import that somebody else sent, and leads to it. */
function signResult(reply: FastifyReply, deps: OfficeDeps): Promise<FastifyReply> {
  const { impor_id, nama } = reply.request.params as Static<typeof Result>
  const from = `${IMPOR}/${impor_id}`
  return withSignature(reply, deps, {
    take: (peristiwa_id) =>
      runAct(deps, requireActor(reply.request), async (act) => {
        const impor = await findImpor(act, impor_id)
        if (!impor) throw new Problem('impor.tidak_ada')
        await requireHandedOver(act, impor, peristiwa_id)
        return peristiwa_id
      }),
    send: async (tanda) => sendAnswer(reply, redirectAnswer(`${from}/${nama}?tanda=${tanda}`)),
    about: { nama, from },
  })
}

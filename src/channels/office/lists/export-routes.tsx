import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { type Static, Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor, requireRole } from '../../../platform/http/session.ts'
import { IMPOR } from '../../../intake/impor/pages/impor-pages.tsx'
import { findImpor } from '../../../intake/impor/store/impor-store.ts'
import { requireHandedOver } from '../../../intake/impor/result-store.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import type { Export, Run } from '../../../core/export/define-export.ts'
import { makeExport } from '../../../core/export/make-export.ts'
import { purposeOf } from '../../../core/export/take-export.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { askTanda, recordTanda } from '../../../core/petugas/tanda-kunci.ts'
import { sendPage } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { showSign } from '../forms/sign-page.tsx'

const Signature = Type.Object({
  peristiwa_id: Uuid,
  isi_tanda: Type.String({ maxLength: 200 }),
  tanda: Type.String({ maxLength: 5000 }),
})
const Result = Type.Object({ impor_id: Uuid, nama: Type.Enum(['hasil.csv', 'hasil.xlsx']) })

type Handler = (request: FastifyRequest, reply: FastifyReply) => Promise<FastifyReply>

/**
 * The routes of every declared export: GET sends the file or asks for a signature, which comes back by POST.
 * GET /petugas/impor/:impor_id/tanda/:nama: the same for the result of an import that another officer sent.
 */
export function addExportPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const add = (path: string, schema: object, isSigned: boolean, handler: Handler): void => {
    scope.get(path, { schema }, handler)
    if (isSigned) scope.post(path, { schema: { ...schema, body: Signature } }, handler)
  }
  for (const declared of deps.exports) {
    const { path, params, query: querystring } = declared
    add(path, { params, querystring }, purposeOf(declared) !== null, (_, reply) =>
      sendExport(reply, deps, declared),
    )
  }
  add(`${IMPOR}/:impor_id/tanda/:nama`, { params: Result }, true, (_, reply) => signResult(reply, deps))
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

interface Signing<T> {
  take(peristiwa_id: string): Promise<T>
  send(taken: T): Promise<FastifyReply>
  /** The file's name and the page with its link, unless the problem has them. */
  about?: { nama: string; from: string }
}

/** Without the signature that `take` needs, nothing is sent and nothing stays recorded: a page asks for it. */
async function withSignature<T>(
  reply: FastifyReply,
  deps: OfficeDeps,
  { take, send, about }: Signing<T>,
): Promise<FastifyReply> {
  const { request } = reply
  const actor = requireActor(request)
  const signed = request.method === 'POST' ? (request.body as Static<typeof Signature>) : undefined
  const peristiwa_id = signed?.peristiwa_id ?? uuid7(new Date())
  // a signature that was used already, because the button was pressed twice, is asked for again
  if (signed) await recordTanda(deps, actor, signed).catch(ignoreRefused)
  const taken = await take(peristiwa_id).catch((problem: unknown) => {
    if (problem instanceof Problem && problem.code === 'petugas.perlu_tanda') return problem
    throw problem
  })
  if (!(taken instanceof Problem)) return send(taken)
  const asked = await askTanda(deps, actor, String(taken.data['sidik']))
  const { nama, from } = about ?? { nama: String(taken.data['nama']), from: String(taken.data['from']) }
  const rows = [[say('ekspor.berkas'), nama]] as const
  return sendPage(reply, deps, {
    isIndonesian: true,
    show: (_, { frame }) => showSign({ frame, body: { peristiwa_id }, rows, asked, file: { from } }),
  })
}

export function ignoreRefused(error: unknown): void {
  if (!(error instanceof Problem)) throw error
}

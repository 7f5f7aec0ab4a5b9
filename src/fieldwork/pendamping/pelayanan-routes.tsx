import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { AskForm } from '../../benefits/pelayanan/ask-form.tsx'
import { requestPelayanan } from '../../benefits/pelayanan/ask-pelayanan.ts'
import { listOffered } from '../../benefits/pelayanan/penyedia-store.ts'
import { ASK_FIELDS, type AskFault, readAsk, type TypedAsk } from '../../benefits/pelayanan/read-ask.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import type { ActDeps } from '../../platform/audit/act.ts'
import { enterScope, SCOPE } from '../../platform/db/scopes.ts'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { addressOf, type Bahasa, wordsIn } from '../../platform/lib/words/words.ts'
import { getClientCase } from './client/client-store.ts'
import { HandOverPage } from './client/correct-pages.tsx'
import { notePendampingDay, takeCorrectionPlace } from './client/persetujuan-store.ts'
import { requirePendamping } from './session/request-session.ts'
import { runPendamping, sessionOf } from './run-pendamping.ts'

const params = Type.Object({ tiket: Type.String({ maxLength: 40 }) })
const WAYS = ['pendamping'] as const

/**
 * GET and POST /pendamping/kasus/:tiket/pelayanan: a companion asks for a service for a client. It counts among the day's
 * corrections, and its ticket is the client's.
 */
export function addClientPelayanan(app: FastifyInstance, deps: ActDeps, bahasa: Bahasa): void {
  const path = addressOf(bahasa, '/pendamping/kasus/:tiket/pelayanan')
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(path, { schema: { params } }, async (request, reply) => {
    const client = await readClient(deps, request, request.params.tiket)
    return sendForm(request, reply, client, { id: uuid7(new Date()) })
  })
  routes.post(path, { schema: { params, body: Type.Object(ASK_FIELDS) } }, async (request, reply) => {
    const client = await readClient(deps, request, request.params.tiket)
    const { wish, faults } = readAsk(request.body, client.offered, WAYS)
    if (wish === null) return sendForm(request, reply, client, request.body, faults)
    const pendamping = requirePendamping(request)
    const { pendamping_id, kode_kabkota } = pendamping
    await notePendampingDay(deps.db, sessionOf(pendamping), pendamping_id)
    const asked = { ...wish, ...client.who }
    const receipt = await requestPelayanan(deps, request.body.id, asked, async (act, perkara_id) => {
      await enterScope(act, SCOPE.pendamping(pendamping_id))
      await takeCorrectionPlace(act, { perkara_id, pendamping_id, kode_desa: asked.kode_desa, kode_kabkota })
    })
    const { terimaJudul, terimaLangkah } = wordsIn(bahasa).pelayanan
    const page = (
      <HandOverPage
        context={pageContext(request)}
        judul={terimaJudul}
        receipt={receipt}
        langkah={terimaLangkah}
      />
    )
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  })
}

/** Problem perkara.tidak_ada: no such client, or their consent is only to propose. */
function readClient(deps: ActDeps, request: FastifyRequest, typed: string) {
  const pendamping = requirePendamping(request)
  return runPendamping(deps, pendamping, async (act) => {
    const { mayComplete, individu_id, tiket } = await getClientCase(act, typed)
    if (!mayComplete) throw new Problem('perkara.tidak_ada')
    const { nama_lengkap, kode_desa } = await findFakta(act, individu_id)
    const offered = await listOffered(act, pendamping.kode_kabkota)
    return { tiket, offered, who: { individu_id, nama_lengkap, kode_desa } }
  })
}

function sendForm(
  request: FastifyRequest,
  reply: FastifyReply,
  { tiket, offered, who }: Awaited<ReturnType<typeof readClient>>,
  typed: TypedAsk,
  faults: readonly AskFault[] = [],
) {
  const back = `/pendamping/kasus/${tiket}`
  const page = (
    <AskForm
      context={{ ...pageContext(request), path: `${back}/pelayanan` }}
      action={`${back}/pelayanan`}
      about={who.nama_lengkap}
      offered={offered}
      typed={typed}
      faults={faults}
      ways={WAYS}
      back={back}
    />
  )
  return sendAnswer(reply, htmlAnswer(renderPage(page), faults.length > 0 ? 422 : 200))
}

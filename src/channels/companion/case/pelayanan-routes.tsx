import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { AskForm } from '../../../benefits/pelayanan/ask-form.tsx'
import { requestPelayanan } from '../../../benefits/pelayanan/ask-pelayanan.ts'
import { listOffered } from '../../../benefits/pelayanan/penyedia-store.ts'
import { ASK_FIELDS, type AskFault, readAsk, type TypedAsk } from '../../../benefits/pelayanan/read-ask.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { enterScope, SCOPE } from '../../../platform/db/scopes.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { HandOverPage } from './correct-pages.tsx'
import { notePendampingDay, takeCorrectionPlace } from '../../../fieldwork/pendamping/client/limits-store.ts'
import { sendPlainPage } from '../frame.tsx'
import { requirePendamping } from '../request-session.ts'
import { runForClient, sessionOf } from '../../../fieldwork/pendamping/run-pendamping.ts'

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
      enterScope(act, SCOPE.pendamping(pendamping_id))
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
    return sendPlainPage(request, reply, page)
  })
}

/** Problem perkara.tidak_ada: no such client, or their consent is only to propose. */
function readClient(deps: ActDeps, request: FastifyRequest, typed: string) {
  const pendamping = requirePendamping(request)
  return runForClient(deps, pendamping, typed, async (act, { individu_id, tiket, nama }) => {
    const { nama_lengkap, kode_desa } = await findFakta(act, individu_id)
    const offered = await listOffered(act, pendamping.kode_kabkota)
    return { tiket, nama, offered, who: { individu_id, nama_lengkap, kode_desa } }
  })
}

function sendForm(
  request: FastifyRequest,
  reply: FastifyReply,
  { tiket, nama, offered }: Awaited<ReturnType<typeof readClient>>,
  typed: TypedAsk,
  faults: readonly AskFault[] = [],
) {
  const back = `/pendamping/kasus/${tiket}`
  const page = (
    <AskForm
      context={{ ...pageContext(request), path: `${back}/pelayanan` }}
      action={`${back}/pelayanan`}
      about={nama}
      offered={offered}
      typed={typed}
      faults={faults}
      ways={WAYS}
      back={back}
    />
  )
  return sendPlainPage(request, reply, page, faults.length > 0 ? 422 : 200)
}

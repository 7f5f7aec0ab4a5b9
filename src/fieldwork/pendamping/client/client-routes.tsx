import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { acceptFiles } from '../../../platform/http/upload.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { addressOf, BAHASA, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { findSensitive } from '../../../core/form/sensitive-text.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { KOLOM_PERUBAHAN } from '../../../records/perubahan/kolom.ts'
import { answerClient } from './answer-client.ts'
import type { TypedAnswer } from './answer-section.tsx'
import { findContestable } from './contest-client.ts'
import { addKeberatan, addSanggahan } from './contest-routes.tsx'
import { correctClient } from './correct-client.ts'
import { CORRECTION_FIELDS, CorrectPage, HandOverPage, type TypedCorrection } from './correct-pages.tsx'
import { getClientCase, listClientCases } from './client-store.ts'
import { ClientCasePage, ClientListPage } from '../pendamping-pages.tsx'
import type { PendampingDeps } from '../pendamping-routes.tsx'
import { addClientPelayanan } from '../pelayanan-routes.tsx'
import { renewClientPin } from './renew-client-pin.ts'
import { requirePendamping } from '../session/request-session.ts'
import { runPendamping } from '../run-pendamping.ts'
import { promiseTicket } from '../../../benefits/log/receipt/receipt-store.ts'
import { readProtection } from '../../../core/form/protection-question.ts'

const Tiket = Type.Object({ tiket: Type.String({ maxLength: 40 }) })
const AnswerBody = Type.Object({
  id: Uuid,
  jawaban: Type.String({ maxLength: 8_000, default: '' }),
})

/** Pages and forms for signed-in companions. All other requests are refused before their body is read. */
export function addDampinganRoutes(app: FastifyInstance, deps: PendampingDeps): void {
  app.register(async (scope) => {
    scope.addHook('onRequest', async (request, reply) => {
      if (request.pendamping === null && request.method === 'GET') {
        const { bahasa } = pageContext(request)
        return sendAnswer(reply, redirectAnswer(addressOf(bahasa, '/pendamping/masuk')))
      }
      requirePendamping(request)
    })
    acceptFiles(scope)
    for (const bahasa of BAHASA) {
      addCaseRoutes(scope, deps, bahasa)
      addCorrection(scope, deps, bahasa)
      addSanggahan(scope, deps, bahasa)
      addKeberatan(scope, deps, bahasa)
      addClientPelayanan(scope, deps, bahasa)
    }
  })
}

function addCaseRoutes(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const path = addressOf(bahasa, '/pendamping/kasus')
  const typed = app.withTypeProvider<TypeBoxTypeProvider>()
  typed.get(path, async (request, reply) => {
    const list = await runPendamping(deps, requirePendamping(request), listClientCases)
    return sendPage(reply, <ClientListPage context={pageContext(request)} list={list} />)
  })
  const showCase = async (
    request: FastifyRequest,
    reply: FastifyReply,
    tiket: string,
    answer: TypedAnswer,
  ) => {
    const own = await runPendamping(deps, requirePendamping(request), async (act) => {
      const kasus = await getClientCase(act, tiket)
      return {
        kasus,
        mayContest: kasus.mayComplete && (await findContestable(act, tiket)).choices.length > 0,
      }
    })
    const page = <ClientCasePage context={pageContext(request)} {...own} answer={answer} />
    return sendPage(reply, page, answer.galat ? 422 : 200)
  }
  typed.get(`${path}/:tiket`, { schema: { params: Tiket } }, (request, reply) =>
    showCase(request, reply, request.params.tiket, { id: uuid7(new Date()), jawaban: '' }),
  )
  typed.post(
    `${path}/:tiket/jawaban`,
    { schema: { params: Tiket, body: AnswerBody } },
    async (request, reply) => {
      const { tiket } = request.params
      const { id, jawaban } = request.body
      const galat = jawaban.trim() === '' ? 'kosong' : findSensitive(jawaban).length > 0 ? 'peka' : undefined
      if (galat) return showCase(request, reply, tiket, { id, jawaban, galat })
      await answerClient(deps, requirePendamping(request), tiket, { id, jawaban })
      return sendAnswer(reply, redirectAnswer(`${path}/${tiket}`))
    },
  )
  typed.post(`${path}/:tiket/pin`, { schema: { params: Tiket } }, async (request, reply) => {
    const receipt = await renewClientPin(deps, requirePendamping(request), request.params.tiket)
    const context = pageContext(request)
    const { judul } = wordsIn(context.bahasa).pendamping.pinBaru
    return sendPage(reply, <HandOverPage {...{ context, judul, receipt }} />)
  })
}

const Correction = Type.Object(
  Object.fromEntries(
    CORRECTION_FIELDS.map((name) => [name, Type.Optional(Type.String({ maxLength: 2000 }))]),
  ),
)

/** GET and POST /pendamping/kasus/:tiket/perbaikan: what is wrong in a client's data. */
function addCorrection(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const path = `${addressOf(bahasa, '/pendamping/kasus')}/:tiket/perbaikan`
  const typed = app.withTypeProvider<TypeBoxTypeProvider>()
  const nameOf = async (request: FastifyRequest, tiket: string) =>
    (await runPendamping(deps, requirePendamping(request), (act) => getClientCase(act, tiket))).nama
  typed.get(path, { schema: { params: Tiket } }, async (request, reply) => {
    const { tiket } = request.params
    const nama = await nameOf(request, tiket)
    const isian = { id: uuid7(new Date()) }
    return sendPage(reply, <CorrectPage context={pageContext(request)} {...{ tiket, nama, isian }} />)
  })
  typed.post(path, { schema: { params: Tiket, body: Correction } }, async (request, reply) => {
    const { tiket } = request.params
    const isian: TypedCorrection = request.body
    const context = pageContext(request)
    const refuse = async (galat: 'kolom' | 'peka') => {
      const nama = await nameOf(request, tiket)
      return sendPage(reply, <CorrectPage {...{ context, tiket, nama, isian, galat }} />, 422)
    }
    const { id = '', salah = '', benar = '', bukti = '' } = isian
    const kolom = KOLOM_PERUBAHAN.find((one) => one === isian.kolom)
    if (kolom === undefined) return refuse('kolom')
    if (findSensitive([salah, benar, bukti].join('\n')).length > 0) return refuse('peka')
    const wish = { id, kolom, salah, benar, bukti, ...readProtection(isian) }
    const receipt = await correctClient(deps, requirePendamping(request), tiket, wish)
    const { usul, kasus } = wordsIn(context.bahasa)
    const judul = usul.koreksi.terimaJudul
    const langkah = kolom === 'hapus' ? kasus.hapus.langkah : usul.koreksi.terimaLangkah
    const logged = { receipt: await promiseTicket(deps, receipt.tiket), alamat: deps.asal.origin }
    return sendPage(
      reply,
      <HandOverPage context={context} judul={judul} receipt={receipt} langkah={langkah} logged={logged} />,
    )
  })
}

function sendPage(reply: FastifyReply, page: VNode, status = 200): FastifyReply {
  return sendAnswer(reply, htmlAnswer(renderPage(page), status))
}

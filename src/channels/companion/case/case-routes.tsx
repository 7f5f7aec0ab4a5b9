import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { limitToFile } from '../../../platform/http/upload.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { readProtection } from '../../../core/form/protection-question.ts'
import { findSensitive } from '../../../core/form/sensitive-text.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { KOLOM_PERUBAHAN } from '../../../records/perubahan/kolom.ts'
import { promiseTicket } from '../../../benefits/log/receipt/receipt-store.ts'
import { answerClient } from '../../../fieldwork/pendamping/client/answer-client.ts'
import { handCases, listColleagues } from '../../../fieldwork/pendamping/client/coordinate.ts'
import { correctClient } from '../../../fieldwork/pendamping/client/correct-client.ts'
import { renewConsent } from '../../../fieldwork/pendamping/client/give-consent.ts'
import { renewClientPin } from '../../../fieldwork/pendamping/client/renew-client-pin.ts'
import { findConsentEnd } from '../../../fieldwork/pendamping/pendamping.ts'
import { getClient, runPendamping } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { RenewConsentPage } from '../form/consent-pages.tsx'
import { type EvidenceFault, readEvidence, type TypedEvidence } from '../form/read-evidence.ts'
import { findOfficeBahasa, sendPendampingPage, sendPlainPage } from '../frame.tsx'
import { sendPaper } from '../papers/send-paper.ts'
import { writeDossier } from '../papers/write-dossier.ts'
import { type PendampingDeps, requirePendamping } from '../request-session.ts'
import type { TypedAnswer } from './answer-section.tsx'
import { ClientCasePage } from './case-page.tsx'
import { addKeberatan, addSanggahan } from './contest-routes.tsx'
import { CORRECTION_FIELDS, CorrectPage, HandOverPage, type TypedCorrection } from './correct-pages.tsx'
import { followCase } from './follow-case.ts'
import { addClientPelayanan } from './pelayanan-routes.tsx'

const Tiket = Type.Object({ tiket: Type.String({ maxLength: 40 }) })
const AnswerBody = Type.Object({
  id: Uuid,
  jawaban: Type.String({ maxLength: 8_000, default: '' }),
})

/** /pendamping/kasus/:tiket and what a companion does for one client. */
export function addClientRoutes(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  for (const add of [addCasePage, addRenewal, addCorrection, addSanggahan, addKeberatan, addClientPelayanan])
    add(app, deps, bahasa)
}

function addCasePage(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const path = addressOf(bahasa, '/pendamping/kasus')
  const typed = app.withTypeProvider<TypeBoxTypeProvider>()
  const params = Tiket
  const toCase = (reply: FastifyReply, tiket: string): FastifyReply =>
    sendAnswer(reply, redirectAnswer(`${path}/${tiket}`))
  typed.get(`${path}/:tiket`, { schema: { params } }, (request, reply) =>
    sendCase(deps, request, reply, request.params.tiket, { id: uuid7(new Date()), jawaban: '' }),
  )
  typed.get(`${path}/:tiket/berkas.pdf`, { schema: { params } }, async (request, reply) => {
    const pendamping = requirePendamping(request)
    const followed = await followCase(deps, pendamping, request.params.tiket)
    return sendPaper(
      reply,
      `berkas-${followed.client.tiket}`,
      await writeDossier(deps, pendamping, followed, findOfficeBahasa(bahasa)),
    )
  })
  typed.post(`${path}/:tiket/jawaban`, { schema: { params, body: AnswerBody } }, async (request, reply) => {
    const { tiket } = request.params
    const { id, jawaban } = request.body
    const galat = jawaban.trim() === '' ? 'kosong' : findSensitive(jawaban).length > 0 ? 'peka' : undefined
    if (galat) return sendCase(deps, request, reply, tiket, { id, jawaban, galat })
    await answerClient(deps, requirePendamping(request), tiket, { id, jawaban })
    return toCase(reply, tiket)
  })
  typed.post(`${path}/:tiket/pin`, { schema: { params } }, async (request, reply) => {
    const receipt = await renewClientPin(deps, requirePendamping(request), request.params.tiket)
    const { judul } = wordsIn(bahasa).pendamping.pinBaru
    return sendPlainPage(
      request,
      reply,
      <HandOverPage context={pageContext(request)} judul={judul} receipt={receipt} />,
    )
  })
  typed.post(
    `${path}/:tiket/serahkan`,
    { schema: { params, body: Type.Object({ kepada: Uuid }) } },
    async (request, reply) => {
      const pendamping = requirePendamping(request)
      const { tiket } = await getClient(deps, pendamping, request.params.tiket)
      await handCases(deps, pendamping, request.body.kepada, (one) => one.tiket === tiket)
      return toCase(reply, tiket)
    },
  )
}

async function sendCase(
  deps: PendampingDeps,
  request: FastifyRequest,
  reply: FastifyReply,
  tiket: string,
  answer: TypedAnswer,
): Promise<FastifyReply> {
  const pendamping = requirePendamping(request)
  const context = pageContext(request)
  const followed = await followCase(deps, pendamping, tiket)
  const { client } = followed
  const team = pendamping.koordinator && client.isShared ? await listColleagues(deps, pendamping) : []
  const colleagues = team.filter(({ pendamping_id }) => pendamping_id !== client.pemegang_id)
  const { umum, pendamping: kata } = wordsIn(context.bahasa)
  return sendPendampingPage(request, reply, {
    // the browser's history keeps no client's name
    title: `${answer.galat ? `${umum.galat}: ` : ''}${kata.kasus.satu}`,
    body: (
      <ClientCasePage
        {...followed}
        context={context}
        answer={answer}
        colleagues={colleagues}
        desa={deps.wilayah.nama(client.kode_desa)}
      />
    ),
    status: answer.galat ? 422 : 200,
    path: `/pendamping/kasus/${client.tiket}`,
  })
}

/** GET and POST /pendamping/kasus/:tiket/perpanjang: the client consents again. */
function addRenewal(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const path = addressOf(bahasa, '/pendamping/kasus/:tiket/perpanjang')
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const show = async (
    request: FastifyRequest,
    reply: FastifyReply,
    tiket: string,
    sent?: { typed: TypedEvidence; fault: EvidenceFault },
  ): Promise<FastifyReply> => {
    const pendamping = requirePendamping(request)
    const client = await getClient(deps, pendamping, tiket)
    if (!client.isOwn || client.cara === 'tiket') throw new Problem('perkara.tidak_ada')
    const last = await runPendamping(deps, pendamping, async ({ now }) =>
      addDays(findConsentEnd(client.keperluan, dateOf(now)), -1),
    )
    const state = { typed: sent?.typed ?? { cara: client.cara }, faults: sent ? [sent.fault] : [] }
    return sendPlainPage(
      request,
      reply,
      <RenewConsentPage context={pageContext(request)} client={client} last={last} {...state} />,
      sent ? 422 : 200,
    )
  }
  routes.get(path, { schema: { params: Tiket } }, (request, reply) =>
    show(request, reply, request.params.tiket),
  )
  routes.post(
    path,
    { ...limitToFile(LIMITS.consentBytes, 'drained'), schema: { params: Tiket } },
    async (request, reply) => {
      const { tiket } = request.params
      const { typed, evidence } = await readEvidence(request)
      if (typeof evidence === 'string') return show(request, reply, tiket, { typed, fault: evidence })
      await renewConsent(deps, requirePendamping(request), tiket, evidence)
      return sendAnswer(reply, redirectAnswer(addressOf(bahasa, `/pendamping/kasus/${tiket}`)))
    },
  )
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
    (await getClient(deps, requirePendamping(request), tiket)).nama
  typed.get(path, { schema: { params: Tiket } }, async (request, reply) => {
    const { tiket } = request.params
    const nama = await nameOf(request, tiket)
    const isian = { id: uuid7(new Date()) }
    return sendPlainPage(
      request,
      reply,
      <CorrectPage context={pageContext(request)} tiket={tiket} nama={nama} isian={isian} />,
    )
  })
  typed.post(path, { schema: { params: Tiket, body: Correction } }, async (request, reply) => {
    const { tiket } = request.params
    const isian: TypedCorrection = request.body
    const context = pageContext(request)
    const refuse = async (galat: 'kolom' | 'peka') => {
      const nama = await nameOf(request, tiket)
      return sendPlainPage(
        request,
        reply,
        <CorrectPage context={context} tiket={tiket} nama={nama} isian={isian} galat={galat} />,
        422,
      )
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
    return sendPlainPage(
      request,
      reply,
      <HandOverPage context={context} judul={judul} receipt={receipt} langkah={langkah} logged={logged} />,
    )
  })
}

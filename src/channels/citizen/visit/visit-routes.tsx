import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, jsonAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { createCode, readCode } from '../../../platform/lib/codes/crockford.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { setFormCookie } from '../form/cookie.ts'
import { takeOrRefuse } from '../../../platform/http/rate-limit.ts'
import type { Form } from '../form/form.ts'
import type { PlaceChooser } from '../place/choose-place.tsx'
import { isOutside } from '../place/outside-pages.tsx'
import { answersSoFar, formatRefused, readTicked, readVisit, type TypedVisit } from './read-visit.ts'
import { VisitNotes } from './visit-notes.ts'
import { VisitPage, type VisitProps } from './visit-pages.tsx'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { acceptFiles } from '../../../platform/http/upload.ts'
import { isBeforeExit, ROUND_FIELD } from '../../../platform/http/round.ts'

export interface VisitDeps {
  setara: ActDeps
  /** The form of proposals: a visit is a proposal whose other questions are asked at the visit. */
  form: Form
  tempat: PlaceChooser
  sharedCounts: SharedCounts
}

const Short = Type.String({ maxLength: 40, default: '' })
const Body = Type.Object({
  ...{ kode: Short, untuk: Type.Optional(Short), telepon: Short, kode_desa: Type.Optional(Short) },
  tersegel: Type.Optional(Short),
  bahaya: Type.Optional(Type.Union([Short, Type.Array(Short, { maxItems: 10 })])),
  akomodasi: Type.Optional(Type.Union([Short, Type.Array(Short, { maxItems: 10 })])),
  nama_pilihan: Type.Optional(Type.String({ maxLength: 200 })),
  ...ROUND_FIELD,
  /** Sent later by the service worker, which keeps the ticket. A cookie would replace that of an open form. */
  tertunda: Type.Optional(Short),
  nama_lengkap: Type.String({ maxLength: 200, default: '' }),
  desa: Type.String({ maxLength: 200, default: '' }),
  alamat: Type.String({ maxLength: 400, default: '' }),
  cerita: Type.String({ maxLength: 4_000, default: '' }),
})
const EMPTY: TypedVisit = { nama_lengkap: '', desa: '', alamat: '', telepon: '', cerita: '' }
const AN_HOUR = 120
/** Tells sw.js that an officer has the refused request. */
const PASSED = 'setara-diteruskan'

/** GET and POST /kunjungi in each language: the shortest proposal, four questions on one page. */
export function addVisitRoutes(app: FastifyInstance, deps: VisitDeps): void {
  const notes = new VisitNotes(deps.setara, deps.sharedCounts)
  const send = createSender(deps, notes)
  app.register(async (scope) => {
    acceptFiles(scope)
    scope.addHook('preValidation', (request) => notes.readBody(request))
    for (const bahasa of BAHASA) {
      const path = addressOf(bahasa, '/kunjungi')
      const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
      routes.get(path, async (request, reply) => {
        const page = <VisitPage context={pageContext(request)} typed={EMPTY} kode={createCode()} />
        return sendAnswer(reply, htmlAnswer(renderPage(page)))
      })
      routes.post(path, { schema: { body: Body } }, async (request, reply) =>
        isBeforeExit(request, request.body)
          ? sendAnswer(reply, redirectAnswer(path))
          : send(request, reply, request.body),
      )
    }
  })
}

function createSender({ form, tempat, sharedCounts }: VisitDeps, notes: VisitNotes) {
  const limit = sharedCounts.createLimit('kunjungi', { most: AN_HOUR, window_ms: HOUR_MS })
  const danger = form.createWatch(sharedCounts, 'kunjungi')
  return async (
    request: FastifyRequest,
    reply: FastifyReply,
    typed: TypedVisit & { kode: string; tertunda?: string },
  ) => {
    const kode = readCode(typed.kode) ?? createCode()
    const read = readVisit(form.spec.questions, typed, (cari) =>
      tempat.searchTyped(pageContext(request), cari),
    )
    const kode_desa = 'galat' in read ? read.kode_desa : form.spec.desaOf(read.answers)
    const answers = 'galat' in read ? answersSoFar(typed, kode_desa) : read.answers
    const watched = { form_id: kode, answers, ticked: readTicked(typed) }
    const mark = await danger.watch(request, watched)
    const context = pageContext(request)
    const isAway = kode_desa !== undefined && isOutside(context, kode_desa)
    if (typed.tertunda && (isAway || 'galat' in read)) {
      takeOrRefuse(limit, request.ip)
      const refused = { form_id: kode, answers: answersSoFar(typed, isAway ? '' : kode_desa) }
      if (await danger.passRefused(refused, formatRefused(typed), context.bahasa)) reply.header(PASSED, 'ya')
    }
    const noteFault = await notes.findFault(request, isAway || 'galat' in read ? undefined : kode_desa)
    const askAgain = (faults: Omit<VisitProps, 'context' | 'typed' | 'kode'>) =>
      sendAnswer(
        reply,
        htmlAnswer(renderPage(<VisitPage {...{ context, typed, kode, noteFault }} {...faults} />), 422),
      )
    if (isAway) return askAgain({ galat: { desa: 'luar' }, outside: tempat.nameRegency(kode_desa) })
    if ('galat' in read) return askAgain({ galat: read.galat, desa: read.desa })
    if (noteFault) return askAgain({ desa: read.desa })
    takeOrRefuse(limit, request.ip)
    if (!typed.tertunda) setFormCookie(request, reply, form.spec.kind, kode, read.answers)
    const receipt = await form.sendWhole(kode, { ...read.answers, ...mark }, context.bahasa)
    // the alarm went out before its case existed
    if (receipt)
      await danger.watch(request, {
        ...watched,
        answers: { ...answers, ...mark },
        perkara_id: receipt.perkara_id,
      })
    const filed = { form_id: kode, answers: read.answers, bahasa: context.bahasa }
    const refusal = receipt && (await notes.keep(request, { ...filed, perkara_id: receipt.perkara_id }))
    if (refusal) return askAgain({ desa: read.desa, noteFault: refusal })
    if (typed.tertunda && receipt)
      return sendAnswer(reply, jsonAnswer({ tiket: receipt.tiket, pin: receipt.pin }))
    return sendAnswer(reply, redirectAnswer(addressOf(context.bahasa, '/usul/tanda-terima')))
  }
}

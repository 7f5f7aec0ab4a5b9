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
import { VisitPage } from './visit-pages.tsx'
import { isBeforeExit, ROUND_FIELD } from '../../../platform/http/round.ts'

export interface VisitDeps {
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
export function addVisitRoutes(app: FastifyInstance, { form, tempat, sharedCounts }: VisitDeps): void {
  const limit = sharedCounts.createLimit('kunjungi', { most: AN_HOUR, window_ms: HOUR_MS })
  const danger = form.createWatch(sharedCounts, 'kunjungi')
  const send = async (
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
    const mark = await danger.watch(request, { form_id: kode, answers, ticked: readTicked(typed) })
    const context = pageContext(request)
    const isAway = kode_desa !== undefined && isOutside(context, kode_desa)
    if (typed.tertunda && (isAway || 'galat' in read)) {
      takeOrRefuse(limit, request.ip)
      const refused = { form_id: kode, answers: answersSoFar(typed, isAway ? '' : kode_desa) }
      if (await danger.passRefused(refused, formatRefused(typed), context.bahasa)) reply.header(PASSED, 'ya')
    }
    if (isAway) {
      const daerah = tempat.nameRegency(kode_desa)
      const page = (
        <VisitPage context={context} typed={typed} kode={kode} galat={{ desa: 'luar' }} outside={daerah} />
      )
      return sendAnswer(reply, htmlAnswer(renderPage(page), 422))
    }
    if ('galat' in read) {
      const page = <VisitPage {...{ context, typed, kode }} galat={read.galat} desa={read.desa} />
      return sendAnswer(reply, htmlAnswer(renderPage(page), 422))
    }
    takeOrRefuse(limit, request.ip)
    if (!typed.tertunda) setFormCookie(request, reply, form.spec.kind, kode, read.answers)
    const receipt = await form.sendWhole(kode, { ...read.answers, ...mark }, context.bahasa)
    if (typed.tertunda && receipt)
      return sendAnswer(reply, jsonAnswer({ tiket: receipt.tiket, pin: receipt.pin }))
    return sendAnswer(reply, redirectAnswer(addressOf(context.bahasa, '/usul/tanda-terima')))
  }
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, '/kunjungi')
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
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
}

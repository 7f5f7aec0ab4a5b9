import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { type Static, Type } from 'typebox'
import { canCallBack, openPertolongan } from '../../../intake/pertolongan/open-pertolongan.ts'
import { findNeedsInWords } from '../../../intake/pertolongan/sender-needs.ts'
import { readNeeds } from '../../../core/form/need-question.ts'
import { takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { networkOf, type RateLimit, takeOrRefuse } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { type Said, watchWords } from '../danger/watch-form.tsx'
import type { KantorDeps } from '../help/kantor-routes.tsx'
import { CALL_BACK, LACKS } from './call-back-link.tsx'
import { CallBackPage, CallBackSentPage, type Situation } from './call-back-pages.tsx'
import { readCallBack, type TypedCallBack } from './read-call-back.ts'

export interface CallBackDeps extends Omit<KantorDeps, 'findLogo'> {
  setara: ActDeps
  sharedCounts: SharedCounts
}

const Short = Type.Optional(Type.String({ maxLength: 20 }))
const Line = Type.Optional(Type.String({ maxLength: 200 }))
const EMPTY: TypedCallBack = { nama: '', telepon: '', kata: '' }
const Query = Type.Object({ sebab: Short, wilayah: Short })
const Body = Type.Object({
  ...Query.properties,
  nama: Line,
  telepon: Line,
  akomodasi: Type.Optional(
    Type.Union([
      Type.String({ maxLength: 20 }),
      Type.Array(Type.String({ maxLength: 20 }), { maxItems: 10 }),
    ]),
  ),
  kata: Type.Optional(Type.String({ maxLength: 4_000 })),
})
/** Requests from one network. Each costs an officer a call. */
const AN_HOUR = 20
const KABKOTA_DIGITS = 4

/** GET and POST /cek/petugas in each language. They never read the register, so they answer everybody alike. */
export function addCallBackRoutes(app: FastifyInstance, deps: CallBackDeps): void {
  const limit = deps.sharedCounts.createLimit('cek.petugas', { most: AN_HOUR, window_ms: HOUR_MS })
  for (const bahasa of BAHASA) {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    const path = addressOf(bahasa, CALL_BACK)
    routes.get(path, { schema: { querystring: Query } }, async (request, reply) => {
      const situation = await readSituation(deps, request, request.query)
      const canCall = await canCallBack(deps.setara, situation.wilayah || undefined)
      const page = <CallBackPage {...situation} typed={EMPTY} needs={[]} galat={{}} canCall={canCall} />
      return sendAnswer(reply, htmlAnswer(renderPage(page)))
    })
    routes.post(path, { schema: { body: Body } }, (request, reply) =>
      askForCall({ ...deps, limit }, request, reply, request.body),
    )
  }
}

async function askForCall(
  deps: CallBackDeps & { limit: RateLimit },
  request: FastifyRequest,
  reply: FastifyReply,
  sent: Static<typeof Body>,
): Promise<FastifyReply> {
  const typed = { ...EMPTY, ...sent }
  const known = await readSituation(deps, request, sent)
  const read = readCallBack(typed)
  const asked = 'galat' in read ? { ...typed, telepon: readPhoneNumber(typed.telepon) } : read.asked
  const { sebab, wilayah, context } = known
  const needs = readNeeds([sent.akomodasi ?? [], findNeedsInWords(asked.kata)].flat())
  const open = async (said: Partial<Said>) => {
    const { nama, telepon, kata } = asked
    const from = { kanal: 'web', bahasa: context.bahasa, kode_wilayah: wilayah || undefined } as const
    return (await openPertolongan(deps.setara, { ...from, nama, telepon, kata, sebab, needs, ...said }))
      .isPromised
  }
  const raised = await watchWords(
    request,
    asked.kata,
    async (said) => deps.limit.take(networkOf(request.ip)) && open(said),
  )
  const situation = { ...known, context: pageContext(request) }
  if ('galat' in read) {
    const page = <CallBackPage {...situation} typed={typed} needs={needs} galat={read.galat} canCall />
    return sendAnswer(reply, htmlAnswer(renderPage(page), 422))
  }
  if (raised === null) takeOrRefuse(deps.limit, request.ip)
  const isPromised = raised ? raised.isPassed && !raised.dangers.includes('silence') : await open({})
  const page = (
    <CallBackSentPage
      {...situation}
      telepon={isPromised ? read.asked.telepon : null}
      isWritten={takesNoCalls({ needs })}
    />
  )
  return sendAnswer(reply, htmlAnswer(renderPage(page)))
}

/** Without a chosen regency, the reader is taken to be in the one whose installation this is. */
async function readSituation(
  deps: CallBackDeps,
  request: FastifyRequest,
  query: Static<typeof Query>,
): Promise<Situation> {
  const context = pageContext(request)
  const place = deps.wilayah.find(query.wilayah ?? '')
  const home = place === null ? context.service?.home?.kode_kabkota : undefined
  const wilayah = place && place.kode.length >= KABKOTA_DIGITS ? place.kode : (home ?? '')
  const desa = place?.tingkat === 4 ? await deps.findKantorDesa(place.kode) : null
  const dinas = wilayah === '' ? [] : await deps.listKantor(wilayah)
  const sebab = LACKS.find((one) => one === query.sebab) ?? 'tanpa_desa'
  return { context, sebab, wilayah, offices: desa ? [desa, ...dinas] : dinas }
}

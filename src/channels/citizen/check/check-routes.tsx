import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { networkOf } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { acceptsGzip } from '../../../platform/http/headers.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { describeError } from '../../../platform/lib/describe-error.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { addressOf, BAHASA, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import type { VNode } from 'preact'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { type TypedCheck, type CheckAnswer, readCheck } from './check.ts'
import type { CheckLimits } from './check-limits.ts'
import { CheckPage } from './check-pages.tsx'
import type { StatusCheck } from './check-store.ts'
import { renderAsked } from './asked.tsx'
import { AnswerList } from './answers.ts'
import { bitsOf, ProofOfWork } from './proof-of-work.ts'
import { WorkPage } from './proof-of-work-pages.tsx'
import { PlaceChooser, SearchBody, type TypedSearch } from '../place/choose-place.tsx'
import type { PlaceAsker } from '../place/place-pages.tsx'
import { renderOffer } from '../way-in/offer.tsx'
import type { CheckQuestion } from '../../../core/penduduk/search/check-question.ts'

export interface CheckDeps {
  wilayah: WilayahList
  now: () => Date
  batas: CheckLimits
  status: StatusCheck
  keystore: Keystore
  sharedCounts: SharedCounts
}

const Short = Type.String({ maxLength: 20, default: '' })
const Length = Type.String({ maxLength: 200, default: '' })
const PlaceQuery = Type.Object({ wilayah: Type.Optional(Short), di: Type.Optional(Short) })
const CheckBody = Type.Object({
  kode_desa: Short,
  nama_lengkap: Length,
  hari: Short,
  bulan: Short,
  tahun: Short,
  tugas: Type.Optional(Type.String({ maxLength: 120 })),
  jawaban: Type.Optional(Short),
  /** The reader wants to correct these answers before they are asked again. */
  ulang: Type.Optional(Short),
})

/** They depend on nothing but their key, so all servers of a process share them. */
const ANSWERS = new AnswerList()

/** GET and POST /cek, POST /cek/desa, in each language. Personal data is never part of a URL. */
export function addCheckRoutes(app: FastifyInstance, deps: CheckDeps): void {
  const cek = new Cek(deps)
  for (const bahasa of BAHASA) cek.add(app, bahasa)
}

/** What a browser sends with the question: its proof of work, or the wish to correct it first. */
interface Sent {
  tugas?: string
  jawaban?: string
  ulang?: string
}

class Cek {
  readonly #deps: CheckDeps
  readonly #tempat: PlaceChooser
  readonly #kerja: ProofOfWork

  constructor(deps: CheckDeps) {
    this.#deps = deps
    this.#tempat = new PlaceChooser(deps.wilayah)
    this.#kerja = new ProofOfWork(deps.keystore, deps.sharedCounts)
  }

  add(app: FastifyInstance, bahasa: Bahasa): void {
    app.addHook('onReady', async () => {
      const { isDemo, isPractice, demoDay, service } = app
      const shown = { isDemo, isPractice, demoDay: demoDay(), service: service() }
      ANSWERS.prepare({ bahasa, path: '/cek', hasStyle: true, ...shown })
    })
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(addressOf(bahasa, '/cek'), { schema: { querystring: PlaceQuery } }, (request, reply) =>
      this.#askTempat(request, reply, request.query),
    )
    routes.get(addressOf(bahasa, '/cek/desa'), async (_request, reply) =>
      sendAnswer(reply, redirectAnswer(addressOf(bahasa, '/cek'))),
    )
    routes.post(addressOf(bahasa, '/cek/desa'), { schema: { body: SearchBody } }, (request, reply) =>
      this.#findDesa(request, reply, request.body),
    )
    routes.post(addressOf(bahasa, '/cek'), { schema: { body: CheckBody } }, (request, reply) =>
      this.#check(request, reply, request.body),
    )
  }

  #askTempat(request: FastifyRequest, reply: FastifyReply, query: { wilayah?: string; di?: string }) {
    const context = pageContext(request)
    const chosen = this.#tempat.ask(context, placeAskerOf(context.bahasa), query)
    if ('page' in chosen) return sendHtml(reply, chosen.status, chosen.page)
    return sendHtml(reply, 200, <CheckPage context={context} wilayah={this.#deps.wilayah} desa={chosen} />)
  }

  #findDesa(request: FastifyRequest, reply: FastifyReply, typed: TypedSearch) {
    const context = pageContext(request)
    const { status, page } = this.#tempat.search(context, placeAskerOf(context.bahasa), typed)
    return sendHtml(reply, status, page)
  }

  async #check(request: FastifyRequest, reply: FastifyReply, sent: TypedCheck & Sent) {
    const context = pageContext(request)
    const { wilayah, now } = this.#deps
    const desa = this.#tempat.find(sent.kode_desa)
    const outside = this.#tempat.refuse(context, placeAskerOf(context.bahasa), desa)
    if (outside) return sendHtml(reply, 422, outside)
    if (desa?.tingkat !== 4) {
      const { status, page } = this.#tempat.page(context, placeAskerOf(context.bahasa), desa, true)
      return sendHtml(reply, status, page)
    }
    const { tugas = '', jawaban = '', ulang, nama_lengkap, hari, bulan, tahun } = sent
    const isian = { kode_desa: desa.kode, nama_lengkap, hari, bulan, tahun }
    const form = { context, wilayah, desa, isian }
    if (ulang !== undefined) return sendHtml(reply, 200, <CheckPage {...form} />)
    const read = readCheck(isian, dateOf(now()))
    if ('galat' in read) return sendHtml(reply, 422, <CheckPage {...form} galat={read.galat} />)
    const weighed = this.#weigh(request, read.tanya, isian, { tugas, jawaban })
    if (typeof weighed === 'object') return sendHtml(reply, 200, weighed)
    const found = weighed === 'boleh' ? await this.#ask(request, read.tanya) : 'coba_lagi'
    const tempat = wilayah.path(desa.kode).toReversed().join(', ')
    const asked = renderAsked(context.bahasa, isian, tempat, read.tanya.tanggal_lahir)
    const offer = renderOffer(context, isian, found === 'terdaftar')
    return sendAnswer(reply, ANSWERS.get(context, found, acceptsGzip(request), offer + asked))
  }

  /** Returns whether the question is allowed now, or the proof-of-work page. */
  #weigh(
    request: FastifyRequest,
    tanya: CheckQuestion,
    isian: TypedCheck,
    { tugas, jawaban }: { tugas: string; jawaban: string },
  ): 'boleh' | 'tolak' | VNode {
    const asal = networkOf(request.ip)
    const subject = [asal, tanya.kode_desa, tanya.nama_norm, tanya.tanggal_lahir]
    const isWorked = tugas !== '' && this.#kerja.isDone(tugas, jawaban, subject)
    const weighed = this.#deps.batas.weigh(asal, tanya, isWorked)
    if (typeof weighed === 'string') return weighed
    if (this.#deps.batas.isFirstAlarm(tanya.kode_desa))
      request.log.warn({ kode: tanya.kode_desa }, 'cek.ramai')
    const baru = this.#kerja.ask(subject, bitsOf(weighed.kali))
    return <WorkPage context={pageContext(request)} isian={isian} tugas={baru} />
  }

  async #ask(request: FastifyRequest, tanya: CheckQuestion): Promise<CheckAnswer> {
    const { status, batas } = this.#deps
    try {
      return (await status.ask(tanya, batas.takeFirstName(tanya))) ? 'terdaftar' : 'tidak_ditemukan'
    } catch (error) {
      request.log.error(describeError(error), 'gagal')
      return 'gangguan'
    }
  }
}

function placeAskerOf(bahasa: Bahasa): PlaceAsker {
  const { judul, pembuka, tinggalSekarang: petunjuk } = wordsIn(bahasa).cek
  return { path: '/cek', judul, pembuka, petunjuk, kembali: '/', mulai: '/cek', hasCallBack: true }
}

function sendHtml(reply: FastifyReply, status: number, page: Parameters<typeof renderPage>[0]): FastifyReply {
  return sendAnswer(reply, htmlAnswer(renderPage(page), status))
}

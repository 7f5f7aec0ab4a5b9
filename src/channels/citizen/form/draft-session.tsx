import type { FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { type RateLimit, takeOrRefuse } from '../../../platform/http/rate-limit.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { readCode } from '../../../platform/lib/codes/crockford.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { addressOf, bahasaOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import type { TypedSearch } from '../place/choose-place.tsx'
import { type FormDeps, hasSms, LIMITS } from './form-deps.ts'
import {
  type FormContext,
  PAGE,
  ResumePage,
  StartPage,
  ReviewPage,
  QuestionPage,
  SavePage,
  ClosedPage,
} from './question-pages.tsx'
import type { Draft } from './draft-store.ts'
import { wordsOfQuestion } from './question-words.ts'
import { readFormCookie, setFormCookie } from './cookie.ts'
import { PROTECTION_CONTROLS, splitProtection } from '../../../core/form/protection-question.ts'
import {
  appliedOf,
  besideOf,
  isReachable,
  type Answers,
  type GivenAnswer,
  type Question,
  previousOf,
  readPage,
  stepOf,
  typedOn,
  walkQuestions,
} from '../../../core/form/journey.ts'
import type { ReadOut } from '../help/voice.tsx'
import { readOut } from './read-out.ts'
import { sayAnswer } from './say-answer.ts'
import { PlaceQuestion } from './place-question.tsx'
import { ReceiptPage } from './receipt-pages.tsx'
import { openChoice, type PlaceQuery, sealChoice } from './place-choice.ts'
import { isPhoneUnsafe, type DraftWatch, showMark } from '../danger/watch-draft.ts'
import { isSecretForm } from './secret-form.ts'
import { wantsHtml } from '../../../platform/http/problem-page.tsx'

/** The draft keeps here the village's name that was typed on the start page. It is no question, so it is never sent. */
const TYPED_VILLAGE = 'desa_dicari'
const MAX_VILLAGE = 200

/** What each URL of a form does, in all languages. */
export class FormPages {
  readonly #deps: FormDeps
  readonly #mulai: RateLimit
  readonly #coba: RateLimit
  readonly #tempat: PlaceQuestion
  readonly #danger: DraftWatch

  constructor(deps: FormDeps) {
    const batas = deps.batas ?? LIMITS
    this.#deps = deps
    const { kind } = deps.form.spec
    const { startsAnHour, triesAnHour } = batas
    this.#mulai = deps.sharedCounts.createLimit(`${kind}.mulai`, { most: startsAnHour, window_ms: HOUR_MS })
    this.#coba = deps.sharedCounts.createLimit(`${kind}.lanjut`, { most: triesAnHour, window_ms: HOUR_MS })
    this.#danger = deps.form.createWatch(deps.sharedCounts, kind)
    this.#tempat = new PlaceQuestion(deps.tempat, deps.sayWilayah)
  }

  async showStart(request: FastifyRequest, reply: FastifyReply, typed: GivenAnswer) {
    const hasDraft = (await this.#find(request)) !== null
    const { keliru = '' } = typed
    const context = this.#context(request)
    if (keliru === 'pindah') context.context.tab = wordsIn(context.context.bahasa).lindung.tab
    // a link that says what is wrong has also said what is asked for
    const isReport = Object.hasOwn(context.kata.pertanyaan['keliru']?.pilihan ?? {}, keliru)
    const settled: GivenAnswer = isReport ? { minta: 'perubahan', keliru } : {}
    const asked = this.#firstPage().filter(({ nama }) => !(nama in settled))
    // who has moved is asked for the former village, on a page that says so
    const hasVillage = asked.length > 0 && keliru !== 'pindah'
    const readVillage: ReadOut = (bahasa) =>
      hasVillage
        ? [
            wordsOfQuestion(this.#deps.wordsIn(bahasa, {}, true), 'tempat').judul,
            wordsIn(bahasa).usul.desaPetunjuk,
          ]
        : []
    return sendPage(
      reply,
      200,
      <StartPage
        {...context}
        hasIsian={hasDraft}
        asked={asked}
        typed={typed}
        settled={settled}
        hasVillage={hasVillage}
        read={(bahasa) => [...this.#readOut(request, asked)(bahasa), ...readVillage(bahasa)]}
      />,
    )
  }

  /** `typed`: answers to the questions on the start page. Without them, their own page asks. `settled`: what no page asks. */
  async start(request: FastifyRequest, reply: FastifyReply, typed: GivenAnswer, settled: Answers = {}) {
    takeOrRefuse(this.#mulai, request.ip)
    const { form, now } = this.#deps
    const kode = await form.start()
    setFormCookie(request, reply, form.spec.kind, kode)
    const asked = this.#firstPage()
    const read = readPage(asked, typed, dateOf(now()))
    const cari = (typed['cari'] ?? '').trim().slice(0, MAX_VILLAGE).toWellFormed()
    const given = {
      ...settled,
      ...('jawaban' in read && this.#withChosen(read.jawaban, typed)),
      ...(cari !== '' && { [TYPED_VILLAGE]: { cari } }),
    }
    const answers = Object.keys(given).length > 0 ? await form.answer(kode, given) : {}
    const draft = 'galat' in read && Object.keys(typed).length > 0 ? await form.find(kode) : null
    if (draft && 'galat' in read && asked[0])
      return this.#sendTanya(request, reply, { pertanyaan: asked[0], draft, typed, galat: read.galat })
    const { berikut } = walkQuestions(form.spec.questions, answers ?? {})
    return this.#go(request, reply, `/${berikut?.nama ?? 'periksa'}`)
  }

  /** A link to the form may have answered the question after the start page too. */
  #withChosen(answers: Answers, typed: GivenAnswer): Answers {
    const { berikut } = walkQuestions(this.#deps.form.spec.questions, answers)
    if (!berikut || !(berikut.nama in typed)) return answers
    const read = berikut.read(typed, dateOf(this.#deps.now()))
    return 'jawaban' in read ? { ...answers, [berikut.nama]: read.jawaban } : answers
  }

  #firstPage(): readonly Question[] {
    const [first, ...others] = walkQuestions(this.#deps.form.spec.questions, {}).jalan
    return first?.isAtStart ? besideOf({ jalan: [first, ...others], berikut: first }, first.nama) : []
  }

  async showResume(request: FastifyRequest, reply: FastifyReply) {
    return sendPage(reply, 200, <ResumePage {...this.#context(request)} />)
  }

  async resume(request: FastifyRequest, reply: FastifyReply, typed: string) {
    takeOrRefuse(this.#coba, request.ip)
    const { form } = this.#deps
    const kode = readCode(typed)
    const draft = kode === null ? null : await form.find(kode)
    if (kode === null || draft === null)
      return sendPage(reply, 422, <ResumePage {...this.#context(request)} typed={typed} hasError />)
    setFormCookie(request, reply, form.spec.kind, kode, draft.answers)
    return this.#go(request, reply, '/periksa')
  }

  async showSave(request: FastifyRequest, reply: FastifyReply) {
    const kode = readFormCookie(request, this.#deps.form.spec.kind)
    if (kode === null || (await this.#find(request)) === null) return this.#lost(request, reply)
    return sendPage(reply, 200, <SavePage {...this.#context(request)} kode={kode} />)
  }

  async leave(request: FastifyRequest, reply: FastifyReply) {
    setFormCookie(request, reply, this.#deps.form.spec.kind, null)
    return sendPage(reply, 200, <ClosedPage {...this.#context(request)} isLost={false} />)
  }

  async ask(
    request: FastifyRequest,
    reply: FastifyReply,
    nama: string,
    query: PlaceQuery & { pilih?: string },
  ) {
    const pertanyaan = this.#pertanyaan(nama)
    const draft = await this.#find(request)
    if (!draft) return this.#lost(request, reply)
    const elsewhere = this.#elsewhere(draft, nama)
    if (elsewhere) return this.#go(request, reply, elsewhere)
    const typed = typedOn(this.#page(draft, nama), draft.answers)
    if (nama !== 'tempat') return this.#sendTanya(request, reply, { pertanyaan, draft, typed })
    const asked = this.#tempat.ask(
      this.#placeContext(request, draft),
      this.#back(draft, nama),
      query.pilih === undefined ? query : openChoice(this.#deps.form.keystore, draft, query.pilih),
      typed,
      draft.answers[TYPED_VILLAGE]?.['cari'],
    )
    if ('page' in asked) return sendPage(reply, asked.status, asked.page)
    return this.#sendTanya(request, reply, { pertanyaan, draft, typed: asked.typed })
  }

  async searchDesa(
    request: FastifyRequest,
    reply: FastifyReply,
    typed: TypedSearch & PlaceQuery & { pilih?: string },
  ) {
    const draft = await this.#find(request)
    if (!draft) return this.#lost(request, reply)
    const { wilayah, di = '' } = typed
    if (typed.pilih !== undefined) {
      const choice = sealChoice(this.#deps.form.keystore, draft, { ...(wilayah && { wilayah }), di })
      return this.#go(request, reply, `/tempat?pilih=${choice}`)
    }
    const context = this.#placeContext(request, draft)
    const { status, page } = this.#tempat.search(context, this.#back(draft, 'tempat'), typed)
    return sendPage(reply, status, page)
  }

  async answer(request: FastifyRequest, reply: FastifyReply, nama: string, typed: GivenAnswer) {
    const pertanyaan = this.#pertanyaan(nama)
    const { form, now } = this.#deps
    const kode = readFormCookie(request, form.spec.kind)
    const draft = await this.#find(request)
    if (!draft || kode === null) return this.#lost(request, reply)
    const elsewhere = this.#elsewhere(draft, nama)
    if (elsewhere) return this.#go(request, reply, elsewhere)
    // a form that was filled in for one question only answers only this one
    const sent = this.#page(draft, nama).filter(
      (one) => one.nama === nama || typed[PAGE]?.split(',').includes(one.nama),
    )
    const read = readPage(sent, typed, dateOf(now()))
    // also on a page with a mistake, which may be the last that she sends
    const given = 'galat' in read ? Object.fromEntries(sent.map((one) => [one.nama, typed])) : read.jawaban
    const answers = { ...draft.answers, ...given }
    const mark = await this.#danger.watch(request, { form_id: draft.id, perkara_id: draft.id, answers })
    if ('galat' in read)
      return this.#sendTanya(request, reply, { pertanyaan, draft, typed, galat: read.galat })
    const jawaban = await form.answer(kode, { ...read.jawaban, ...mark })
    if (jawaban === null) return this.#lost(request, reply)
    if ([draft.answers, jawaban].some(isSecretForm))
      setFormCookie(request, reply, form.spec.kind, kode, jawaban)
    const { berikut } = walkQuestions(form.spec.questions, jawaban)
    return this.#go(request, reply, `/${berikut?.nama ?? 'periksa'}`)
  }

  async showCheck(request: FastifyRequest, reply: FastifyReply, unsent?: Problem) {
    const draft = await this.#find(request)
    if (!draft) return this.#lost(request, reply)
    if (draft.receipt) return this.#go(request, reply, '/tanda-terima')
    const journey = walkQuestions(this.#deps.form.spec.questions, draft.answers)
    const { jalan, berikut } = journey
    if (berikut) return this.#go(request, reply, `/${berikut.nama}`)
    // secrecy that was asked for on a path which she has left is not sent, so the page must not promise it
    const context = this.#context(request, appliedOf(journey, draft.answers))
    const rows = jalan.flatMap(splitProtection).map((pertanyaan) => ({
      nama: pertanyaan.nama,
      isProtection: pertanyaan.kendali === PROTECTION_CONTROLS,
      value: sayAnswer({
        bahasa: context.context.bahasa,
        tanya: wordsOfQuestion(context.kata, pertanyaan.nama),
        pertanyaan,
        jawaban: draft.answers[pertanyaan.nama] ?? {},
        sayDesa: (kode) => this.#tempat.say(kode),
        today: dateOf(this.#deps.now()),
      }),
    }))
    const secrecy = jalan.find(({ kendali }) => kendali.some(({ isian }) => isian === 'tersegel'))?.nama
    return sendPage(reply, unsent?.status ?? 200, <ReviewPage {...context} {...{ rows, secrecy, unsent }} />)
  }

  /** `turnAway` may answer for a form that stayed unsent. */
  async send(
    request: FastifyRequest,
    reply: FastifyReply,
    turnAway: () => Promise<FastifyReply | undefined>,
  ) {
    const kode = readFormCookie(request, this.#deps.form.spec.kind)
    if (kode === null) return this.#lost(request, reply)
    const receipt = await this.#deps.form.send(kode, pageContext(request).bahasa).catch((error: unknown) => {
      if (error instanceof Problem && error.code === 'isian.terganggu' && wantsHtml(request)) return error
      throw error
    })
    // her answers again, with the button to send them and the way to keep them for later
    if (receipt instanceof Problem) return this.showCheck(request, reply, receipt)
    if (!receipt) await turnAway()
    return reply.sent ? reply : this.#go(request, reply, receipt ? '/tanda-terima' : '/periksa')
  }

  async showReceipt(request: FastifyRequest, reply: FastifyReply) {
    const draft = await this.#find(request)
    if (!draft) return this.#lost(request, reply)
    if (!draft.receipt) return this.#go(request, reply, '/periksa')
    const { tiket, pin } = draft.receipt
    const kode_desa = draft.answers['tempat']?.['kode_desa'] ?? ''
    // The ticket is also shown while the worker that holds the office's address is down.
    const kantor = (await this.#deps.findKantorDesa?.(kode_desa).catch(() => null)) ?? null
    const logged = {
      receipt: await this.#deps.form.promise(tiket),
      alamat: `${request.protocol}://${request.host}`,
    }
    // whoever takes the telephone next must find no way to it
    const isSecret = isSecretForm(draft.answers) || isPhoneUnsafe(draft.answers)
    if (isSecret) setFormCookie(request, reply, this.#deps.form.spec.kind, null)
    const page = (
      <ReceiptPage
        {...this.#context(request, draft.answers)}
        {...{ tiket, pin: pin ?? '', kantor, logged }}
        isSecret={isSecret}
      />
    )
    return sendPage(reply, 200, page)
  }

  #sendTanya(
    request: FastifyRequest,
    reply: FastifyReply,
    props: {
      pertanyaan: Question
      draft: Draft
      typed: GivenAnswer
      galat?: FieldFaults
    },
  ) {
    const { draft, typed, galat } = props
    const [pertanyaan = props.pertanyaan, ...beside] = this.#page(draft, props.pertanyaan.nama)
    const context = this.#context(request, draft.answers)
    const step = stepOf(walkQuestions(this.#deps.form.spec.questions, draft.answers), pertanyaan.nama)
    const page = (
      <QuestionPage
        {...context}
        {...{ pertanyaan, beside, typed, step }}
        {...(galat && { galat })}
        kembali={this.#back(draft, pertanyaan.nama)}
        read={this.#readOut(request, [pertanyaan, ...beside], draft.answers)}
      >
        {pertanyaan.nama === 'tempat' && this.#tempat.chosen(context, typed)}
      </QuestionPage>
    )
    return sendPage(reply, galat ? 422 : 200, page)
  }

  #readOut(request: FastifyRequest, page: readonly Question[], answers: Answers = {}): ReadOut {
    return (bahasa) => {
      const words = this.#deps.wordsIn(bahasa, answers, hasSms(request))
      return page.flatMap(({ nama, kendali }) => readOut(wordsOfQuestion(words, nama), kendali))
    }
  }

  #page(draft: Draft, nama: string): readonly Question[] {
    return besideOf(walkQuestions(this.#deps.form.spec.questions, draft.answers), nama)
  }

  /**
   * Where the reader has to go first: to the receipt, or to the first unanswered question. Null when this page may be
   * shown.
   */
  #elsewhere(draft: Draft, nama: string): string | null {
    if (draft.receipt) return '/tanda-terima'
    const journey = walkQuestions(this.#deps.form.spec.questions, draft.answers)
    return isReachable(journey, nama) ? null : `/${journey.berikut?.nama ?? 'periksa'}`
  }

  #back(draft: Draft, nama: string): string {
    const { form, dasar } = this.#deps
    if (this.#pertanyaan(nama).isOptional) return `${dasar}/periksa`
    const before = previousOf(walkQuestions(form.spec.questions, draft.answers), nama)
    return before ? `${dasar}/${before.nama}` : dasar
  }

  #pertanyaan(nama: string): Question {
    const found = this.#deps.form.spec.questions.find((pertanyaan) => pertanyaan.nama === nama)
    if (!found) throw new Problem('halaman.tidak_ada')
    return found
  }

  async #find(request: FastifyRequest): Promise<Draft | null> {
    const kode = readFormCookie(request, this.#deps.form.spec.kind)
    const draft = kode === null ? null : await this.#deps.form.find(kode)
    if (draft) showMark(request, draft.answers)
    return draft
  }

  #lost(request: FastifyRequest, reply: FastifyReply) {
    return sendPage(reply, 404, <ClosedPage {...this.#context(request)} isLost />)
  }

  #go(request: FastifyRequest, reply: FastifyReply, path: string) {
    const bahasa = bahasaOf(request.url)
    return sendAnswer(reply, redirectAnswer(addressOf(bahasa, this.#deps.dasar + path)))
  }

  /** Where protection is offered, no address in the browser's history names the place that was chosen. */
  #placeContext(request: FastifyRequest, draft: Draft): FormContext {
    const shown = this.#context(request, draft.answers)
    if (!shown.context.hasExit) return shown
    return { ...shown, hide: (wilayah) => sealChoice(this.#deps.form.keystore, draft, { wilayah }) }
  }

  #context(request: FastifyRequest, answers: Answers = {}): FormContext {
    const context = pageContext(request)
    const kata = this.#deps.wordsIn(context.bahasa, answers, hasSms(request))
    const isSecret = isSecretForm(answers)
    // who moves away is asked about secrecy only at the end
    const tab = (isSecret || kata.isFormerPlace) && { tab: wordsIn(context.bahasa).lindung.tab }
    return { context: { ...context, ...tab }, kata, dasar: this.#deps.dasar, isSecret }
  }
}

function sendPage(reply: FastifyReply, status: number, page: VNode): FastifyReply {
  return sendAnswer(reply, htmlAnswer(renderPage(page), status))
}

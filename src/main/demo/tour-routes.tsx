import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { setCookie } from '../../platform/http/cookie.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { addressOf, formatText, textOf } from '../../platform/lib/words/words.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { Page, type PageContext, renderPage } from '../../platform/web/page.tsx'
import { DEMO_PAGE, TOUR_COOKIE, TOUR_STEPS, type TourStep } from '../../platform/web/tour-bar.tsx'
import type { Day } from '../../demo/simulasi/month/month.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import type { Setara } from '../assembly/setara.ts'
import { DEMO_BAHASA, type DemoState, isPreparing, refuseReal, signInAs, tourDoorOf } from './demo-door.ts'
import { CaseForm, PlayProgress } from './demo-page.tsx'
import { offerSecondOfficer } from './second-officer.tsx'
import { addTourHooks, keepStep, readOwn } from './tour-hooks.ts'
import { findOwn, findStop, MONTH_PAGE } from './tour.ts'

/** What has come of a visitor's month. With a ticket, it has passed. */
type Month = 'belum' | 'berjalan' | 'berakhir' | 'terputus' | Receipt

const schema = { params: Type.Object({ langkah: Type.Enum([...TOUR_STEPS, 'selesai']) }) }
/** These steps show what the visitor's month has brought. */
const AFTER_MONTH: readonly TourStep[] = ['surat', 'penetapan', 'bantuan']
const RELOAD_S = 4

/**
 * GET /coba/tur/:langkah signs in as whom a step of the tour needs, and opens its page; GET and POST /coba/bulan let a
 * month pass. Throws unless the register was created as `contoh`. Problem contoh.disiapkan: the demo has not come so far.
 */
export function tourRoutes(setara: Setara, demo: DemoState): (app: FastifyInstance) => void {
  refuseReal(setara)
  const tour = new Tour(setara, demo)
  return (app) => {
    addTourHooks(app, setara, demo)
    offerSecondOfficer(app, setara)
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    for (const bahasa of DEMO_BAHASA) {
      routes.get(addressOf(bahasa, tourDoorOf(':langkah')), { schema }, (request, reply) =>
        tour.goTo(request, reply, request.params.langkah, bahasa),
      )
      const path = addressOf(bahasa, MONTH_PAGE)
      routes.get(path, async (request, reply) => {
        const month = tour.findMonth(readOwn(request))
        if (month === 'berjalan') reply.header('refresh', RELOAD_S)
        const page = (
          <MonthPage context={pageContext(request)} bahasa={bahasa} month={month} day={demo.day()} />
        )
        return sendAnswer(reply, htmlAnswer(renderPage(page)))
      })
      routes.post(path, async (request, reply) => {
        tour.startMonth(readOwn(request))
        return sendAnswer(reply, redirectAnswer(path))
      })
    }
  }
}

class Tour {
  readonly #setara: Setara
  readonly #demo: DemoState
  /** By proposal. */
  readonly #months = new Map<string, Month>()
  /** The demo has one clock, so one month passes after the other, and all after those that are played. */
  #turn: Promise<unknown>

  constructor(setara: Setara, demo: DemoState) {
    this.#setara = setara
    this.#demo = demo
    this.#turn = demo.ended ?? Promise.resolve()
  }

  async goTo(
    request: FastifyRequest,
    reply: FastifyReply,
    asked: TourStep | 'selesai',
    bahasa: OfficeBahasa,
  ): Promise<FastifyReply> {
    if (asked === 'selesai') {
      setCookie(request, reply, [TOUR_COOKIE, ''], { site: 'Lax' })
      return sendAnswer(reply, redirectAnswer(addressOf(bahasa, DEMO_PAGE)))
    }
    if (isPreparing(this.#demo)) throw new Problem('contoh.disiapkan')
    const own = (await findOwn(this.#setara, readOwn(request)))?.perkara_id ?? ''
    if (this.#demo.isPlaying?.() && asked !== 'usul' && (own === '' || asked === 'angka')) {
      // The newest proposal belongs to the play, and its figures are not counted yet.
      keepStep(request, reply, own === '' ? 'usul' : 'bulan', own)
      return sendAnswer(reply, redirectAnswer(addressOf(bahasa, MONTH_PAGE)))
    }
    const month = this.findMonth(own)
    const step = AFTER_MONTH.includes(asked) && (month === 'belum' || month === 'berjalan') ? 'bulan' : asked
    if (step === 'verifikasi' && own !== '') await this.#demo.helpers?.()?.visit(own)
    const { peran, path, perkara_id } = await findStop(this.#setara, step, own)
    if (peran) await signInAs(this.#setara, request, reply, { peran, bahasa })
    keepStep(request, reply, step, perkara_id)
    return sendAnswer(reply, redirectAnswer(peran ? path : addressOf(bahasa, path)))
  }

  findMonth(perkara_id: string): Month {
    return perkara_id === '' ? 'berakhir' : (this.#months.get(perkara_id) ?? 'belum')
  }

  startMonth(perkara_id: string): void {
    const helpers = this.#demo.helpers?.()
    if (!helpers || isPreparing(this.#demo)) throw new Problem('contoh.disiapkan')
    const month = this.findMonth(perkara_id)
    if (month !== 'belum' && month !== 'terputus') return
    this.#months.set(perkara_id, 'berjalan')
    this.#turn = this.#turn
      .then(() => helpers.passMonth(perkara_id))
      .catch((err: unknown) => {
        this.#setara.log.error({ err }, 'contoh.terputus')
        return 'terputus' as const
      })
      .then((result) => this.#months.set(perkara_id, result ?? 'berakhir'))
  }
}

function MonthPage(props: {
  context: PageContext
  bahasa: OfficeBahasa
  month: Month
  day: Day | null
}): VNode {
  const { context, bahasa, month, day } = props
  const reached = typeof month === 'string' ? month : 'lewat'
  const state = day && reached === 'berjalan' ? 'antre' : reached
  const judul = textOf(bahasa, `contoh.lewat.${state}.judul`)
  const to = (path: string): string => addressOf(bahasa, path)
  return (
    <Page context={{ ...context, isOnce: true }} judul={judul}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">{textOf(bahasa, `contoh.lewat.${state}.kata`)}</p>
      {day && <PlayProgress day={day} bahasa={bahasa} />}
      {(month === 'belum' || month === 'terputus') && (
        <form method="post" action={to(MONTH_PAGE)}>
          <Button>{textOf(bahasa, 'contoh.tur.bulan.judul')}</Button>
        </form>
      )}
      {month === 'berakhir' && (
        <Button href={to(tourDoorOf('usul'))}>{textOf(bahasa, 'contoh.tur.usul.judul')}</Button>
      )}
      {typeof month === 'object' && (
        <CaseForm action={to('/kasus')} {...month} kata={textOf(bahasa, 'jalan.buka')}>
          <p class="govuk-body">{formatText(bahasa, 'contoh.depan.tiket', { ...month })}</p>
        </CaseForm>
      )}
    </Page>
  )
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import {
  htmlAnswer,
  imageAnswer,
  pdfAnswer,
  redirectAnswer,
  sendAnswer,
} from '../../../platform/http/answer.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { networkOf } from '../../../platform/http/rate-limit.ts'
import { equalAnswer } from '../../../platform/http/equal-answer.ts'
import { acceptsGzip } from '../../../platform/http/headers.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { addDesil, drawQr, linkOf, printSurat, WAY_IN } from '../../../records/individu/public.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { ConsentGivenPage, GiveConsentPage, RevokePage, RevokedPage } from './consent-pages.tsx'
import { addressOf, BAHASA, type Bahasa } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { watchBody } from '../danger/watch-form.tsx'
import type { CaseDesk } from './case-desk.ts'
import {
  ActionBody,
  ConsentBody,
  FotoBody,
  KeyBody,
  readTicketPin,
  SessionBody,
  SuratBody,
  TicketBody,
} from './case-fields.ts'
import { CasePage, isWrong, type Outcome } from './case-pages.tsx'
import { CaseSession, openSession } from './access/case-session.ts'
import type { Holder, TicketPin } from '../../../administration/akses/ticket/holder.ts'
import type { OwnCase } from './own-case.ts'
import { PenilaianBody, readAnswers } from './sections/penilaian-section.tsx'
import { NeedsBody } from './needs/change-needs.ts'
import { addFotoRoute, type FotoForm } from './photo-route.ts'
import { readFoto } from '../../../core/foto/read-foto.ts'
import { shownOf } from './sections/proof-section.tsx'
import { hasSheet, RujukanPage } from './referral-sheet.tsx'
import { ReportBody, type TypedReport } from './report-matter.ts'
import { SuratPage } from './surat-pages.tsx'
import type { TicketLock } from './access/ticket-lock.ts'
import { isBeforeExit, readRound } from '../../../platform/http/round.ts'
import { isPin } from '../../../core/perkara/citizen/tiket.ts'
import { type TicketFault, WayInPage } from '../way-in/way-in-pages.tsx'

export interface CaseDeps {
  lock: TicketLock
  desk: CaseDesk
  keystore: Keystore
  /** The address of this site, printed as QR code. */
  alamat: string
  now(): Date
}

const FORMS = [
  'tindakan',
  'foto',
  'pendamping',
  'persetujuan',
  'rujukan',
  'surat',
  'lapor',
  'kemudahan',
  'nilai',
  'catatan',
  'urusan',
]

/**
 * GET and POST /kasus in each language: the case behind a ticket and PIN, of any kind, and what the reader can do
 * there.
 */
export function addCaseRoutes(app: FastifyInstance, deps: CaseDeps): void {
  const pages = new CasePages(deps)
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, '/kasus')
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(path, async (request, reply) => sendForm(request, reply))
    routes.post(path, { schema: { body: TicketBody } }, (request, reply) =>
      pages.open(request, reply, request.body),
    )
    // a GET for the page of a sent form, for example after a reload
    for (const part of FORMS)
      routes.get(`${path}/${part}`, async (_request, reply) => sendAnswer(reply, redirectAnswer(path)))
    routes.post(`${path}/tindakan`, { schema: { body: ActionBody } }, (request, reply) =>
      pages.act(request, reply, request.body),
    )
    routes.post(`${path}/foto/lihat`, { schema: { body: FotoBody } }, (request, reply) =>
      pages.readFoto(request, reply, request.body),
    )
    addFotoRoute(app, `${path}/foto`, (request, reply, form) => pages.addFoto(request, reply, form))
    routes.post(`${path}/pendamping`, { schema: { body: SessionBody } }, (request, reply) =>
      pages.revoke(request, reply, request.body.sesi),
    )
    routes.post(`${path}/persetujuan`, { schema: { body: ConsentBody } }, (request, reply) =>
      pages.consent(request, reply, request.body),
    )
    routes.get(`${path}/cabut`, async (request, reply) => sendRevokeForm(request, reply))
    routes.post(`${path}/cabut`, { schema: { body: TicketBody } }, (request, reply) =>
      pages.revokeByTicket(request, reply, request.body),
    )
    routes.post(`${path}/lapor`, { schema: { body: ReportBody } }, (request, reply) =>
      pages.report(request, reply, request.body),
    )
    routes.post(`${path}/kemudahan`, { schema: { body: NeedsBody } }, (request, reply) =>
      pages.changeNeeds(request, reply, request.body),
    )
    routes.post(`${path}/urusan`, { schema: { body: KeyBody } }, (request, reply) =>
      pages.openUnderKey(request, reply, request.body),
    )
    routes.post(`${path}/surat`, { schema: { body: SuratBody } }, (request, reply) =>
      pages.showSurat(request, reply, request.body),
    )
    routes.post(`${path}/nilai`, { schema: { body: PenilaianBody } }, (request, reply) =>
      pages.rate(request, reply, request.body),
    )
    routes.post(`${path}/catatan`, { schema: { body: SessionBody } }, (request, reply) =>
      pages.prove(request, reply, request.body.sesi),
    )
    routes.post(`${path}/rujukan`, { schema: { body: SessionBody } }, (request, reply) =>
      pages.showRujukan(request, reply, request.body.sesi),
    )
  }
}

interface Opened {
  ticket: TicketPin
  holder: Holder
}

/** The answers to the forms of /kasus. */
export class CasePages {
  readonly #deps: CaseDeps
  readonly #session: CaseSession

  constructor(deps: CaseDeps) {
    this.#deps = deps
    this.#session = new CaseSession(deps.keystore, deps.now)
  }

  async open(request: FastifyRequest, reply: FastifyReply, body: Static<typeof TicketBody>) {
    if (isBeforeExit(request, body)) return sendForm(request, reply)
    const ticket = readTicketPin(body)
    if ('fault' in ticket) return sendForm(request, reply, body.tiket, ticket.fault)
    const holder = await this.#deps.lock.open(networkOf(request.ip), ticket.tiket, ticket.pin)
    if (holder === null) return sendForm(request, reply, body.tiket, { isUnknown: true })
    return this.#send(request, reply, ticket, await this.#deps.desk.read(holder, true))
  }

  async act(
    request: FastifyRequest,
    reply: FastifyReply,
    body: { sesi: string; id: string; tindakan: string; perkara_id: string; ke: string },
  ) {
    const opened = await this.#open(request, reply, body.sesi)
    if (opened === null) return reply
    const done = await this.#perform(opened.holder, body, pageContext(request).bahasa)
    if (done === 'shown') return this.#show(request, reply, opened)
    const ticket = { ...opened.ticket, ...(done?.pin !== undefined && { pin: done.pin }) }
    const form = { tindakan: body.tindakan, isDone: done !== null, typed: body }
    return this.#show(request, reply, { ...opened, ticket }, { form })
  }

  async addFoto(request: FastifyRequest, reply: FastifyReply, form: FotoForm | null) {
    // check the session first: without a case, no image is decoded
    const opened = await this.#open(request, reply, form?.sesi ?? '')
    if (opened === null || form === null) return reply
    if (form.isTooLarge) return this.#show(request, reply, opened, { foto: 'terlalu_besar' })
    const read = await readFoto(form.foto)
    const foto = 'galat' in read ? read.galat : await this.#deps.desk.addFoto(opened.holder, read)
    return this.#show(request, reply, opened, { foto })
  }

  async readFoto(request: FastifyRequest, reply: FastifyReply, body: { sesi: string; foto_id: string }) {
    const opened = await this.#open(request, reply, body.sesi)
    if (opened === null) return reply
    return sendAnswer(reply, imageAnswer(await this.#deps.desk.readFoto(opened.holder, body.foto_id)))
  }

  /** With the session alone, the empty form. */
  async consent(
    request: FastifyRequest,
    reply: FastifyReply,
    { sesi, ...typed }: Static<typeof ConsentBody>,
  ): Promise<FastifyReply> {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const shown = {
      context: pageContext(request),
      session: this.#session.seal(opened.ticket, readRound(request)),
    }
    const done = await this.#deps.desk.consent(opened.holder, typed, shown.context.bahasa)
    if (!Array.isArray(done))
      return sendAnswer(reply, htmlAnswer(renderPage(<ConsentGivenPage {...shown} pendamping={done} />)))
    const faults = typed.kode === undefined ? [] : done
    const page = <GiveConsentPage {...shown} typed={typed} faults={faults} />
    return sendAnswer(reply, htmlAnswer(renderPage(page), faults.length > 0 ? 422 : 200))
  }

  /** Withdraws the consent given to the companion, and shows the new PIN. */
  async revoke(request: FastifyRequest, reply: FastifyReply, sesi: string) {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const receipt = await this.#deps.desk.revoke(opened.holder)
    if (receipt === null) return this.#show(request, reply, opened)
    const page = <RevokedPage context={pageContext(request)} receipt={receipt} />
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  }

  /** The same with ticket and PIN alone, for people who only have the companion's receipt. */
  async revokeByTicket(request: FastifyRequest, reply: FastifyReply, body: Static<typeof TicketBody>) {
    if (isBeforeExit(request, body)) return sendRevokeForm(request, reply)
    const ticket = readTicketPin(body)
    const holder =
      'fault' in ticket ? null : await this.#deps.lock.open(networkOf(request.ip), ticket.tiket, ticket.pin)
    const receipt = holder && (await this.#deps.desk.revoke(holder))
    if (receipt === null) return sendRevokeForm(request, reply, body.tiket)
    const page = <RevokedPage context={pageContext(request)} receipt={receipt} />
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  }

  async report(request: FastifyRequest, reply: FastifyReply, { sesi, ...typed }: Static<typeof ReportBody>) {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const receipt = await this.#deps.desk.report(opened.holder, typed)
    return this.#show(request, reply, opened, { report: { receipt, typed } })
  }

  async changeNeeds(
    request: FastifyRequest,
    reply: FastifyReply,
    { sesi, ...typed }: Static<typeof NeedsBody>,
  ): Promise<FastifyReply> {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const fault = await this.#deps.desk.changeNeeds(opened.holder, typed)
    return this.#show(request, reply, opened, { needs: { fault, typed } })
  }

  async openUnderKey(
    request: FastifyRequest,
    reply: FastifyReply,
    { sesi, urusan, laporan, rahasia, id, isi, ...about }: Static<typeof KeyBody>,
  ): Promise<FastifyReply> {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const { desk, lock } = this.#deps
    const key = opened.holder.key ?? opened.holder
    const home = { holder: key, ticket: { ...opened.ticket, urusan: undefined } }
    const secret = rahasia?.replace(/[\s-]/g, '') ?? key.secret
    if (laporan) {
      const isFit = secret !== undefined && isPin(secret) && secret !== home.ticket.pin
      const typed = id && isi ? { ...about, id, isi } : undefined
      const isDone = isFit && (await this.#lockReport(opened.holder, laporan, secret, typed))
      return this.#show(request, reply, home, { secret: { isDone, laporan, typed } })
    }
    const { subject, cases } = await desk.listKeyed({ ...key, secret })
    const isGuess = rahasia !== undefined
    const allowed = !isGuess || lock.mayTrySecret(subject) ? cases : []
    const holder = allowed.find((one) =>
      isGuess ? one.isUnlocked : one.holder.perkara_id === urusan,
    )?.holder
    if (!holder) return this.#show(request, reply, home, isGuess ? { secret: { isDone: false } } : {})
    return this.#show(request, reply, {
      holder,
      ticket: { ...home.ticket, secret, urusan: holder.perkara_id },
    })
  }

  /** A repeated report was not filed. It is now, unless this secret number opens the first: its sender may be somebody else. */
  async #lockReport(holder: Holder, laporan: string, secret: string, typed?: TypedReport): Promise<boolean> {
    const { desk } = this.#deps
    const key = { ...(holder.key ?? holder), secret }
    if (await desk.lockReport(key, laporan, secret)) return true
    const sent = typed && (await desk.report(holder.key ? { ...holder, key } : key, typed))
    const { cases } = await desk.listKeyed(key)
    return cases.some((one) => one.isUnlocked && one.holder.perkara_id === sent?.perkara_id)
  }

  /** What a recipient says about their aid. */
  async rate(request: FastifyRequest, reply: FastifyReply, { sesi, ...typed }: Static<typeof PenilaianBody>) {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const answers = readAnswers(typed)
    const { program = '' } = typed
    const isDone =
      answers !== null && (await this.#deps.desk.rate(opened.holder, { program, answers, kanal: 'web' }))
    return this.#show(request, reply, opened, { penilaian: { isDone, typed } })
  }

  /** The proof of what the page shows, as a file. Problem log.belum_tercatat. */
  async prove(request: FastifyRequest, reply: FastifyReply, sesi: string) {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const { desk } = this.#deps
    const body = await desk.prove(shownOf(await desk.read(opened.holder), opened.holder.kode_kabkota))
    if (body === '') throw new Problem('log.belum_tercatat')
    return sendDownload(reply, { name: 'catatan.txt', type: 'text/plain; charset=utf-8', body })
  }

  /** The sheet for the civil registry, or the case itself when no help to get a NIK is in progress. */
  async showRujukan(request: FastifyRequest, reply: FastifyReply, sesi: string) {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    const own = await this.#deps.desk.read(opened.holder)
    if (!hasSheet(own.usulan?.rujukan ?? null)) return this.#send(request, reply, opened.ticket, own)
    const page = <RujukanPage context={pageContext(request)} tiket={opened.ticket.tiket} />
    return sendAnswer(reply, htmlAnswer(renderPage(page)))
  }

  /** The letter that says that the person is in the register, as a page or to print. */
  async showSurat(
    request: FastifyRequest,
    reply: FastifyReply,
    { sesi, cara, desil }: Static<typeof SuratBody>,
  ) {
    const opened = await this.#open(request, reply, sesi)
    if (opened === null) return reply
    if (cara === 'kembali') return this.#show(request, reply, opened)
    const plain = await this.#deps.desk.giveSurat(opened.holder, cara === 'baru')
    const rank = await this.#deps.desk.readRank(opened.holder)
    const surat = desil ? addDesil(plain, rank, this.#deps.now()) : plain
    if (cara === 'pdf')
      return sendAnswer(reply, pdfAnswer(await printSurat(surat, this.#deps), 'surat-terdaftar'))
    const letter = { surat, link: linkOf(surat, this.#deps), qr: await drawQr(surat, this.#deps) }
    const shown = {
      ...letter,
      offersDesil: Boolean(rank?.desil),
      session: this.#session.seal(opened.ticket, readRound(request)),
    }
    return sendAnswer(reply, htmlAnswer(renderPage(<SuratPage context={pageContext(request)} {...shown} />)))
  }

  /** Opens the case of a page's session, once per request. Null when the reader has to enter the ticket again. */
  async #open(request: FastifyRequest, reply: FastifyReply, sealed: string): Promise<Opened | null> {
    const ticket = this.#session.open(sealed, readRound(request))
    const holder = ticket && (await openSession(this.#deps, networkOf(request.ip), ticket))
    // the numbers are shown even when the session has ended
    await watchBody(request, async (said) => (holder ? this.#deps.desk.passOn(holder, said) : false))
    if (ticket && holder) return { ticket, holder }
    sendForm(request, reply, ticket?.tiket ?? '', ticket ? { isUnknown: true } : { isOver: true })
    return null
  }

  /** Null: the typed fields have errors. `shown`: there is already an appeal, and the page shows it. */
  async #perform(
    holder: Holder,
    { id, tindakan, perkara_id, ke, ...typed }: Parameters<CasePages['act']>[2],
    bahasa: Bahasa,
  ): Promise<{ pin?: string } | null | 'shown'> {
    try {
      return await this.#deps.desk.act(holder, { id, tindakan, perkara_id, ke, body: typed, bahasa })
    } catch (error) {
      if (error instanceof Problem && error.code === 'masukan.tidak_sah') return null
      if (error instanceof Problem && error.code === 'keberatan.sudah_ada') return 'shown'
      throw error
    }
  }

  async #show(
    request: FastifyRequest,
    reply: FastifyReply,
    { ticket, holder }: Opened,
    outcome: Outcome = {},
  ) {
    return this.#send(request, reply, ticket, await this.#deps.desk.read(holder), outcome)
  }

  #send(
    request: FastifyRequest,
    reply: FastifyReply,
    ticket: TicketPin,
    own: OwnCase,
    outcome: Outcome = {},
  ) {
    const context = pageContext(request)
    const props = {
      own,
      session: this.#session.seal(ticket, context.round),
      newId: () => uuid7(this.#deps.now()),
    }
    // the response size is computed from the page without companion, photos and random values
    const usulan = own.usulan && { ...own.usulan, pendamping: null, fotoList: [] }
    const bare = { own: { ...own, usulan }, session: '', newId: () => '' }
    const [page = '', less = ''] = [props, bare].map((one) =>
      renderPage(<CasePage {...{ context, outcome, ...one }} alamat={this.#deps.alamat} />),
    )
    const status = isWrong(outcome) ? 422 : 200
    return sendAnswer(reply, equalAnswer(page, less, { status, isGzip: acceptsGzip(request) }))
  }
}

function sendForm(request: FastifyRequest, reply: FastifyReply, tiket?: string, fault?: TicketFault) {
  const page = <WayInPage context={{ ...pageContext(request), path: WAY_IN }} tiket={tiket} fault={fault} />
  return sendAnswer(reply, htmlAnswer(renderPage(page), fault ? 422 : 200))
}

/** `tiket` is set when the ticket and PIN opened nothing, or when the case has no companion. */
function sendRevokeForm(request: FastifyRequest, reply: FastifyReply, tiket?: string) {
  const context = { ...pageContext(request), path: '/kasus/cabut' }
  const props = tiket === undefined ? {} : { tiket, tidakCocok: true }
  return sendAnswer(
    reply,
    htmlAnswer(renderPage(<RevokePage context={context} {...props} />), tiket === undefined ? 200 : 422),
  )
}

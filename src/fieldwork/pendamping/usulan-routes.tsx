import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { promiseTicket } from '../../benefits/log/receipt/receipt-store.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { htmlAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { readCookie } from '../../platform/http/cookie.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { acceptFiles, limitToFile, readFormAround } from '../../platform/http/upload.ts'
import { LIMITS } from '../../platform/lib/limits.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { showBirthBack } from '../../platform/lib/words/say-birth.ts'
import { addressOf, BAHASA, type Bahasa, wordsIn } from '../../platform/lib/words/words.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { showFamilyBack } from './family.ts'
import { readIsian, type TypedForm } from './form.ts'
import { IsianPage, type IsianProps } from './form-pages.tsx'
import { desaOf, type Pendamping } from './pendamping.ts'
import type { PendampingDeps } from './pendamping-routes.tsx'
import { readFormulir } from './read-form.ts'
import { KnownSheetPage, ReceiptPage } from './receipt-pages.tsx'
import { findLimits, runPendamping } from './run-pendamping.ts'
import { COOKIE } from './session/request-session.ts'
import { findLapsedSesi } from './session/session-store.ts'
import { isSent, type NewClientCase, startDampingan } from './start-case.ts'

/** GET and POST /pendamping/usulan: the form for one family. Whatever stops it, it comes back as it was typed. */
export function addUsulanRoutes(app: FastifyInstance, deps: PendampingDeps): void {
  app.register(async (scope) => {
    acceptFiles(scope)
    for (const bahasa of BAHASA) {
      const path = addressOf(bahasa, '/pendamping/usulan')
      scope.get(path, async (request, reply) => {
        const { pendamping } = request
        if (!pendamping) return sendAnswer(reply, redirectAnswer(addressOf(bahasa, '/pendamping/masuk')))
        return sendForm({ deps, request, reply, pendamping }, { id: uuid7(new Date()) })
      })
      scope.post(path, limitToFile(LIMITS.consentBytes, 'drained'), async (request, reply) => {
        // checked before the body is read, so that only companions can upload
        const pendamping = request.pendamping ?? (await findLapsedSesi(deps.db, readCookie(request, COOKIE)))
        if (!pendamping) throw new Problem('pendamping.belum_masuk')
        return takeUsulan({ deps, request, reply, pendamping })
      })
    }
  })
}

interface Exchange {
  deps: PendampingDeps
  request: FastifyRequest
  reply: FastifyReply
  pendamping: Pendamping
}

async function takeUsulan(exchange: Exchange): Promise<FastifyReply> {
  const { deps, request, reply, pendamping } = exchange
  const context = pageContext(request)
  const { form, isTooLarge } = await readFormAround(request, LIMITS.consentBytes)
  const { isian, bukti } = readFormulir(form)
  const typed = { id: isian.id ?? '', isian }
  if (request.pendamping === null) return sendForm(exchange, { ...typed, kept: 'sesiBerakhir' }, 401)
  const desa = desaOf(deps.wilayah, pendamping)
  const isDesa = (kode: string) => desa.some((row) => row.kode === kode)
  const read = await runPendamping(deps, pendamping, async (act) => {
    // Check this before asking for missing fields: after a reload of the receipt page the file is missing, but the
    // form was already saved.
    if (await isSent(act, pendamping, typed.id)) return 'sent'
    const today = dateOf(act.now)
    const whole = readIsian(isian, bukti, { today, isDesa })
    return whole && 'input' in whole ? (showBack(context.bahasa, isian, today) ?? whole) : whole
  })
  if (read === null) throw new Problem('masukan.tidak_sah')
  if (read === 'sent') return sendPage(reply, <KnownSheetPage context={context} />)
  if (isTooLarge && isian.cara !== 'dua_saksi')
    return sendForm(exchange, { ...typed, kept: 'terlaluBesar' }, 413)
  if ('galat' in read) return sendForm(exchange, { ...typed, ...read }, 422)
  if ('dibaca' in read) return sendForm(exchange, { ...typed, ...read })
  try {
    return await submit(exchange, read.input)
  } catch (error) {
    if (!isLimit(error)) throw error
    return sendForm(exchange, { ...typed, kept: 'belumTerkirim' }, error.status)
  }
}

/** The form again, with how its birth date and its family were read, where that may surprise. */
function showBack(
  bahasa: Bahasa,
  typed: TypedForm,
  today: string,
): { isian: TypedForm; dibaca: string } | null {
  const birth = showBirthBack(bahasa, typed, today)
  const family = showFamilyBack(bahasa, typed, today)
  if (!family) return birth
  const lines = [birth?.dibaca, family.dibaca, wordsIn(bahasa).pendamping.baru.periksaAnggota]
  const isian = { ...(birth?.isian ?? typed), anggota_dibaca: family.anggota_dibaca }
  return { isian, dibaca: lines.filter(Boolean).join('\n') }
}

async function submit({ deps, request, reply, pendamping }: Exchange, input: NewClientCase) {
  const context = pageContext(request)
  const receipt = await startDampingan(deps, { berkas: deps.berkas, pendamping }, input)
  if (receipt === null) return sendPage(reply, <KnownSheetPage context={context} />)
  const alamat = `${deps.asal.origin}${addressOf(context.bahasa, '/kasus/cabut')}`
  const { persetujuan } = input
  const logged = { receipt: await promiseTicket(deps, receipt.tiket), alamat: deps.asal.origin }
  return sendPage(reply, <ReceiptPage {...{ context, receipt, pendamping, persetujuan, alamat, logged }} />)
}

function isLimit(error: unknown): error is Problem {
  return error instanceof Problem && ['pendamping.sehari', 'pendamping.penuh'].includes(error.code)
}

async function sendForm(
  { deps, request, reply, pendamping }: Exchange,
  state: Omit<IsianProps, 'context' | 'desa' | 'limits'>,
  status = 200,
): Promise<FastifyReply> {
  const desa = desaOf(deps.wilayah, pendamping)
  const limits = request.pendamping && (await findLimits(deps, pendamping))
  return sendPage(
    reply,
    <IsianPage context={pageContext(request)} desa={desa} limits={limits} {...state} />,
    status,
  )
}

function sendPage(reply: FastifyReply, page: VNode, status = 200): FastifyReply {
  return sendAnswer(reply, htmlAnswer(renderPage(page), status))
}

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { runAct } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { limitToFile } from '../../../platform/http/upload.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { appliedOf, walkQuestions } from '../../../core/form/journey.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { promiseTicket } from '../../../benefits/log/receipt/receipt-store.ts'
import { CONSENT_CHOICES, findConsentTerms } from '../../../fieldwork/pendamping/pendamping.ts'
import { findLimits } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { startDampingan } from '../../../fieldwork/pendamping/start-case.ts'
import { keepSilence } from '../../citizen/danger/watch-draft.ts'
import { readFormCookie, setFormCookie } from '../../citizen/form/cookie.ts'
import { FormPages } from '../../citizen/form/draft-session.tsx'
import { Form, NOWHERE } from '../../citizen/form/form.ts'
import type { FormDeps } from '../../citizen/form/form-deps.ts'
import { addQuestionRoutes } from '../../citizen/form/form-routes.ts'
import { PlaceChooser } from '../../citizen/place/choose-place.tsx'
import { USUL } from '../../citizen/propose/questions.ts'
import { usulanOf } from '../../citizen/propose/read-answers.ts'
import { sayUsul } from '../../citizen/propose/say-usul.ts'
import { sendPlainPage } from '../frame.tsx'
import { type PendampingDeps, requirePendamping } from '../request-session.ts'
import { NewConsentPage } from './consent-pages.tsx'
import { holdConsent, takeHeldConsent } from './held-consent.ts'
import { readEvidence } from './read-evidence.ts'
import { ClientReceiptPage, KnownSheetPage } from './receipt-pages.tsx'

const PATH = '/pendamping/usulan'
/** The companion reads the questions out, and the client answers for herself. */
const SETTLED = { untuk: { untuk: 'diri' }, minta: { minta: 'masuk_dtks' } }

interface Door extends PendampingDeps {
  form: Form
  pages: FormPages
}

/**
 * /pendamping/usulan: the consent, and then the citizens' own form. `signedIn` has its first page. The others are in `open`:
 * like any draft they need only its code, so an interview that outlasts her session loses nothing.
 */
export function addUsulanRoutes(
  open: FastifyInstance,
  deps: PendampingDeps,
): (signedIn: FastifyInstance) => void {
  const { wilayah, sharedCounts } = deps
  const form = new Form(deps, {
    kind: 'dampingan',
    questions: USUL.filter(({ nama }) => !(nama in SETTLED)),
    desaOf: (answers) => answers['tempat']?.['kode_desa'] ?? '',
    atOnce: 1,
    send: () => Promise.reject(new Error('a companion’s form is sent with its consent')),
  })
  const formDeps: FormDeps = {
    form,
    sharedCounts,
    dasar: PATH,
    wordsIn: sayUsul,
    tempat: new PlaceChooser(wilayah),
    sayWilayah: ({ kode }) => wilayah.path(kode).toReversed().join(', '),
    now: () => new Date(),
  }
  const door = { ...deps, form, pages: new FormPages(formDeps) }
  open.register(async (scope) => {
    scope.addHook('preHandler', async (request) => refuseElsewhere(request))
    addQuestionRoutes(scope, formDeps, door.pages)
    for (const bahasa of BAHASA) {
      scope.post(addressOf(bahasa, `${PATH}/kirim`), (request, reply) => send(door, request, reply))
      scope.get(addressOf(bahasa, `${PATH}/tanda-terima`), async (request, reply) =>
        sendKnown(request, reply),
      )
    }
  })
  return (signedIn) => {
    for (const bahasa of BAHASA) {
      signedIn.get(addressOf(bahasa, PATH), async (request, reply) => {
        const limits = await findLimits(deps, requirePendamping(request))
        return sendPlainPage(
          request,
          reply,
          <NewConsentPage context={pageContext(request)} typed={{}} faults={[]} limits={limits} />,
        )
      })
      signedIn.post(addressOf(bahasa, PATH), limitToFile(LIMITS.consentBytes, 'drained'), (request, reply) =>
        start(door, request, reply),
      )
    }
  }
}

/** Says so when the village is chosen, and not after the whole interview. */
function refuseElsewhere({ pendamping, body }: FastifyRequest): void {
  const kode_desa: unknown =
    typeof body === 'object' && body !== null ? Reflect.get(body, 'kode_desa') : undefined
  if (pendamping && typeof kode_desa === 'string' && !pendamping.kecamatan.includes(kode_desa.slice(0, 6)))
    throw new Problem('pendamping.di_luar_wilayah')
}

function findToday(deps: PendampingDeps): Promise<string> {
  return runAct(deps, NOWHERE, async ({ now }) => dateOf(now))
}

async function start(door: Door, request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
  const pendamping = requirePendamping(request)
  const { typed, evidence } = await readEvidence(request)
  const choice = CONSENT_CHOICES.find((one) => one === typed['keperluan'])
  if (!choice || typeof evidence === 'string') {
    const faults = [
      ...(choice ? [] : (['keperluan'] as const)),
      ...(typeof evidence === 'string' ? [evidence] : []),
    ]
    const limits = await findLimits(door, pendamping)
    return sendPlainPage(
      request,
      reply,
      <NewConsentPage context={pageContext(request)} typed={typed} faults={faults} limits={limits} />,
      422,
    )
  }
  const held = await holdConsent(door, pendamping, {
    ...evidence,
    ...findConsentTerms(choice, await findToday(door)),
  })
  return door.pages.start(request, reply, { cari: typed['cari'] ?? '' }, { ...SETTLED, ...held })
}

/** With these the form stays as it is, to be sent later or with another village. */
const KEEPS: readonly string[] = ['pendamping.sehari', 'pendamping.penuh', 'pendamping.di_luar_wilayah']

async function send(door: Door, request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
  const { form, pages } = door
  const { pendamping } = request
  const context = pageContext(request)
  if (!pendamping) return sendAnswer(reply, redirectAnswer(addressOf(context.bahasa, '/pendamping/masuk')))
  const kode = readFormCookie(request, form.spec.kind)
  const draft = kode === null ? null : await form.find(kode)
  if (!draft || draft.receipt) return sendKnown(request, reply)
  const journey = walkQuestions(form.spec.questions, draft.answers)
  if (journey.berikut) return pages.showCheck(request, reply)
  const persetujuan = await takeHeldConsent(door, pendamping, draft.answers)
  if (!persetujuan) throw new Problem('persetujuan.bukti_kosong')
  const answers = { ...SETTLED, ...keepSilence(appliedOf(journey, draft.answers), draft.answers) }
  const usul = usulanOf(draft.id, answers, await findToday(door))
  const sent = await startDampingan(door, pendamping, [{ usul, persetujuan }]).catch((error: unknown) => {
    if (error instanceof Problem && KEEPS.includes(error.code)) return error
    throw error
  })
  if (sent instanceof Problem) return pages.showCheck(request, reply, sent)
  const [receipt] = sent
  // the PIN is the client's, so it is not kept for a second look
  await form.close(draft.code, { perkara_id: draft.id, tiket: receipt?.tiket ?? '', pin: null })
  setFormCookie(request, reply, form.spec.kind, null)
  if (!receipt) return sendKnown(request, reply)
  const slip = {
    ...receipt,
    nama: shownName(usul.fakta),
    terms: { ...persetujuan, isShared: persetujuan.isShared && usul.jalur !== 'khusus' },
  }
  const logged = { receipt: await promiseTicket(door, receipt.tiket), alamat: door.asal.origin }
  return sendPlainPage(
    request,
    reply,
    <ClientReceiptPage context={context} pendamping={pendamping} slip={slip} logged={logged} />,
  )
}

function sendKnown(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  return sendPlainPage(request, reply, <KnownSheetPage context={pageContext(request)} />)
}

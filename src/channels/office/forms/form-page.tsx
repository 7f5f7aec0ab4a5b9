import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { problemOfDatabase } from '../../../platform/db/constraint.ts'
import { redirectAnswer, sendAnswer, type Answer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { showIn } from '../../../platform/lib/language.ts'
import type { AnyAct } from '../../../core/perkara/act.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { readingSection } from '../../../core/perkara/tell-table.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import { askTanda, mustSign } from '../../../core/petugas/tanda-kunci.ts'
import { handedOver, listAccount, showDone } from './act-page.tsx'
import { tellBody } from './card-words.ts'
import { errorsOf, type Sent, type FormBody } from '../../../core/perkara/office/form-state.ts'
import { tellPreviewed } from './button-words.ts'
import { isOfficeAct } from '../../../core/perkara/act-roles.ts'
import type { About, Section } from '../../../core/perkara/look.ts'
import { readNamedPerson } from './read-usul.ts'
import { readSentChoices } from './choices.ts'
import { answerPage, sendPage, type Shown } from '../../../platform/http/add-page.ts'
import type { OfficeFrame } from '../frame/frame-store.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { requirePart } from '../../../core/perkara/office/declared.ts'
import { findFamilyReceipt, showReceipt } from '../individu/receipt-page.tsx'
import type { Beside } from './sides.ts'
import { type Told, showPreview, showSign } from './sign-page.tsx'
import { readTableForm, type TableForm } from './table-answers.ts'
import { showTable } from './table-page.tsx'
import { HalfDecided } from './take-bundles.ts'
import {
  aloneFields,
  hasFile,
  idOf,
  keepFiles,
  limitFormFiles,
  readAlone,
  type SentBody,
} from './take-form.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'
import { findFileName } from '../../../platform/http/upload.ts'
import { markRefused, readSheet } from './read-sheet.ts'
import { isHold, STORED_NAME } from '../../../core/table/read-table.ts'
import { hasSigningPassword, recordSentSignature, SIGNING_PASSWORD } from '../sign-in/record-signature.ts'

export type FormRequest = FastifyRequest<{
  Params: { perkara_id: string }
  Body: SentBody
  Querystring: Readonly<Record<string, string>>
}>

/** A page with a form for acts. */
export interface FormPage {
  path: string
  /** The acts that its form can perform; their files are stored. */
  acts: readonly AnyAct[]
  /** Its form may carry the document of a record. */
  hasDokumen?: true
  /** Asks the civil registry for the page, before its transaction: nobody else's database connection waits for it. */
  ask?(request: FormRequest): Promise<Beside | null>
  /** Stores a photo that came with the form. Returns what became of it. */
  takeFoto?(request: FormRequest): Promise<string>
  /** Renders the page, with the earlier values when something has to be corrected. */
  show(
    act: Act,
    at: {
      request: FormRequest
      frame: OfficeFrame
      again: Sent | undefined
      asked: Beside | null
    },
  ): Promise<Shown>
  /** Performs the acts of a sent form, and returns where to go next. */
  take(
    act: Act,
    body: FormBody,
    request: FormRequest,
  ): Promise<{ verdicts: Verdict[]; next: (act: Act) => Promise<string> }>
}

/** Maximum size of a form: texts for a hundred families, or a scanned letter. */
const FORM_BYTES = LIMITS.formBytes

/**
 * GET shows the page, POST processes the form. When a rule refuses, the page comes back with everything that was
 * typed. When an act has a result for people, it is shown once, and again when the same form is sent again. Otherwise
 * the browser is redirected to the next page.
 */
export function addFormPage(scope: FastifyInstance, deps: OfficeDeps, page: FormPage): void {
  const limit =
    page.hasDokumen || page.acts.some(hasFile) ? limitFormFiles(page.acts) : { bodyLimit: FORM_BYTES }
  const show = (request: FormRequest, reply: FastifyReply, again?: Sent) =>
    showForm({ deps, page, request, reply }, again)
  const refuse = (request: FormRequest, reply: FastifyReply, again: Sent, table: SentTable | null) =>
    showRefused({ deps, page, request, reply }, again, table)
  scope.get(page.path, (request: FormRequest, reply) => showFirst({ deps, page, request, reply }))
  scope.post(page.path, limit, async (request: FormRequest, reply) => {
    const actor = requireActor(request)
    const { foto, texts, isFotoOnly } = await takeFoto(page, request)
    const kept = await keepFiles({ ...deps, actor }, page.acts, texts)
    const { tanda, isi_tanda: _asked, [SIGNING_PASSWORD]: _password, dilihat, ...sent } = kept
    if (isFotoOnly) return show(request, reply, { body: sent, verdicts: [], foto })
    const table = findTable(request, page, sent)
    const body = table?.body ?? sent
    if (table?.wish === 'kembali') return show(request, reply, { body, verdicts: [] })
    if (tanda !== undefined) await recordSentSignature(deps, request, idOf(body))
    const list = page.acts.find(({ preview }) => preview)
    // the page that asks for a signature shows a list, but no sheet
    const isSigning = list?.isSigned && (table === null || tanda !== undefined)
    const isUnseen = dilihat === undefined && !(isSigning && (await runAct(deps, actor, mustSign)))
    const isAskedAgain = table !== null && (table.isChanged || table.wish !== null)
    if (list && (isUnseen || isAskedAgain)) {
      const preview = await previewList(deps, request, { body, list, table }).catch(refusalOf)
      return 'verdicts' in preview
        ? refuse(request, reply, { body, ...preview }, table)
        : sendAnswer(reply, preview)
    }
    const taken = await runAct(deps, actor, async (act) => {
      if (
        list &&
        isUuidText(String(dilihat)) &&
        dilihat !== (await list.digest?.(act, readAlone(list, body)))
      )
        throw new Problem('perkara.berubah')
      return page.take(act, body, request)
    }).catch(refusalOf)
    const { verdicts } = taken
    const unsigned = verdicts.find(({ masalah }) => masalah?.code === 'petugas.perlu_tanda')
    if (unsigned) return askToSign(reply, deps, page, body, unsigned)
    if (verdicts.some(({ masalah }) => masalah))
      return refuse(request, reply, againOf(body, verdicts, foto), table)
    const next = await runAct(deps, actor, (act) => taken.next(act))
    const account = list ? [] : listAccount(verdicts)
    if (handedOver(verdicts).length + account.length === 0) return sendAnswer(reply, redirectAnswer(next))
    const slips = verdicts.some(({ hasil }) => Array.isArray(hasil)) ? list?.tindakan : undefined
    const tickets = findFamilyReceipt(verdicts)
    return sendPage(reply, deps, {
      show: (act, { frame }) =>
        tickets ? showReceipt(act, frame, tickets) : showDone({ verdicts, next, list: slips, account }),
    })
  })
}

interface Exchange {
  deps: OfficeDeps
  page: FormPage
  request: FormRequest
  reply: FastifyReply
}

async function showForm({ deps, page, request, reply }: Exchange, again?: Sent): Promise<FastifyReply> {
  const asked = (await page.ask?.(request)) ?? null
  const status = again?.verdicts.find(({ masalah }) => masalah)?.masalah?.status
  return sendPage(reply, deps, {
    show: async (act, { frame }) => ({
      ...(await page.show(act, { request, frame, again, asked })),
      status,
    }),
  })
}

/** The empty form; or the sheet of a file that another page has passed on, if the form has nothing else to ask. */
async function showFirst(exchange: Exchange): Promise<FastifyReply> {
  const { deps, page, request, reply } = exchange
  const { query } = request
  const [list] = page.acts
  if (!list?.sentTable || !STORED_NAME.test(query[list.sentTable.field] ?? '')) return showForm(exchange)
  if (Object.keys(list.fields).some((name) => name !== 'bacaan' && !query[name])) return showForm(exchange)
  const peristiwa_id = await runAct(deps, requireActor(request), async ({ now }) => uuid7(now))
  const given = Object.entries(query).filter(([name]) => name in list.fields)
  const form = readTableForm({ ...Object.fromEntries(given), peristiwa_id }, '', query)
  const table = { ...form, declared: list, open: list.sentTable.open }
  const { body } = form
  const preview = await previewList(deps, request, { body, list, table }).catch(refusalOf)
  return 'verdicts' in preview
    ? showRefused(exchange, { body, ...preview }, table)
    : sendAnswer(reply, preview)
}

type SentTable = TableForm & { declared: AnyAct; open: NonNullable<AnyAct['sentTable']>['open'] }

/** The table of a form, for the officer who sends it. The second of two sends none, and can't change how it is read. */
function findTable(request: FormRequest, { acts }: FormPage, sent: FormBody): SentTable | null {
  const [declared] = acts
  if (!declared?.sentTable) return null
  const { field, open } = declared.sentTable
  return sent[field]
    ? { ...readTableForm(sent, findFileName(request.body[field]), request.query), declared, open }
    : null
}

/** A table that can be opened comes back as its sheet, since another reading may mend it. Any other form comes back itself. */
async function showRefused(exchange: Exchange, again: Sent, table: SentTable | null): Promise<FastifyReply> {
  const { deps, request, reply } = exchange
  const errors = errorsOf(again.verdicts)
  if (!table || !((table.declared.sentTable?.field ?? '') in errors)) return showForm(exchange, again)
  const answer = await runAct(deps, requireActor(request), (act) =>
    answerPage(act, deps, request, {
      async show() {
        const reading = await table.open(act, readAlone(table.declared, table.body))
        if (!reading || (reading.sheets.length === 0 && reading.questions.length === 0))
          throw new Problem('masukan.tidak_sah')
        const isAsking = reading.questions.some(isOpenQuestion)
        const rows = await tellAbout(act, deps, table)
        // where checks hold every row, they say why themselves
        const faults = Object.values(errors).filter((galat) => galat !== 'galat.tabel')
        const isHeld = faults.length > 0 && faults.every(isHold)
        const refused = isAsking || isHeld ? null : { sent: again, errors }
        const shown = showTable({
          ...propsOf(act, table),
          sheet: await readSheet(reading, table.view, (results) => markRefused(results, reading, errors)),
          reading,
          rows,
          list: [],
          isReady: false,
          refused,
        })
        return { ...shown, status: isAsking ? undefined : 422 }
      },
    }),
  ).catch(refusalOf)
  return 'verdicts' in answer ? showForm(exchange, again) : sendAnswer(reply, answer)
}

function propsOf({ actor }: Act, form: SentTable) {
  const { sentTable, tindakan } = form.declared
  return { actor, file: String(form.plain[sentTable?.field ?? '']), tindakan, form }
}

/** The form's other fields in words. */
function tellAbout(act: Act, deps: OfficeDeps, { declared, plain }: SentTable): Promise<Told['rows']> {
  return tellFields(act, deps, [declared], { ...plain, [declared.sentTable?.field ?? '']: '' })
}

async function askToSign(
  reply: FastifyReply,
  deps: OfficeDeps,
  page: FormPage,
  body: FormBody,
  { masalah }: Verdict,
): Promise<FastifyReply> {
  const asked = await askTanda(deps, requireActor(reply.request), String(masalah?.data['sidik']))
  return sendPage(reply, deps, {
    async show(act, { frame }) {
      const { rows: named, about } = await readSignedRow(act, page.acts, body)
      const { rows, list } = await tellSent(act, deps, page.acts, body, about)
      const wasRefused = hasSigningPassword(reply.request)
      return showSign({ frame, body, asked, wasRefused, rows: [...named, ...rows], list })
    },
  })
}

/**
 * A photo never goes to the file store, where it would keep what the camera noted. `isFotoOnly`: no step is taken,
 * because only the photo was to be saved, or because it was refused and the officer must learn that first.
 */
async function takeFoto(page: FormPage, request: FormRequest) {
  if (!page.takeFoto) return { foto: undefined, texts: request.body, isFotoOnly: false }
  const { foto: file, simpan_foto, ...texts } = request.body
  const isAsked = simpan_foto !== undefined
  const foto = isAsked || Buffer.isBuffer(file) ? await page.takeFoto(request) : undefined
  return { foto, texts, isFotoOnly: isAsked || (foto !== undefined && foto !== 'ada') }
}

/** A form whose id belongs to other answers comes back with a new id, so that it can be sent as a new act. */
function againOf(body: FormBody, verdicts: readonly Verdict[], foto: string | undefined): Sent {
  const { peristiwa_id: _used, ...typed } = body
  const isUsed = verdicts.some(({ masalah }) => masalah?.code === 'perkara.isi_lain')
  return { body: isUsed ? typed : body, verdicts, foto }
}

/** A list that was sent, where nothing is signed: the officer sees it before anything is done. */
function previewList(
  deps: OfficeDeps,
  request: FormRequest,
  { body, list, table }: { body: FormBody; list: AnyAct; table: SentTable | null },
): Promise<Answer> {
  return runAct(deps, requireActor(request), (act) => {
    requirePart(act, list)
    return answerPage(act, deps, request, {
      async show(_, { frame }) {
        const reading = await table?.open(act, readAlone(list, body))
        if (!table || !reading)
          return showPreview({
            frame,
            tindakan: list.tindakan,
            button: await tellPreviewed(act, list, idOf(body)),
            digest: (await list.digest?.(act, readAlone(list, body))) ?? 'ya',
            body,
            ...(await tellSent(act, deps, [list], body)),
          })
        const told: Told = { rows: await tellAbout(act, deps, table), list: [] }
        let isReady = false
        const sheet = await readSheet(reading, table.view, async (results) => {
          told.list = await tellList(act, list, body, results)
          isReady = !results.isRefused
        })
        return showTable({ ...propsOf(act, table), ...told, reading, sheet, isReady, refused: null })
      },
    })
  })
}

/** The form in words, how its table is read, and the rows of a list as they were understood. */
/** A form that was opened from a row has whom and what it is about in hidden fields. */
async function readSignedRow(
  act: Act,
  acts: readonly AnyAct[],
  body: FormBody,
): Promise<{ rows: Section['rows']; about?: About }> {
  const [declared] = acts
  if (!declared || !isOfficeAct(declared)) return { rows: [] }
  const said = { ...(await readProposed(act, acts, body)), ...body }
  const about = await declared.about?.(act, said, declared.tindakan)
  if (!about?.chosen) return { rows: [] }
  return {
    rows: [...(await readNamedPerson(act, said)), ...about.sections.flatMap(({ rows }) => rows)],
    about,
  }
}

/** `about`: its fields are told elsewhere, and its choices are the officer's words. */
async function tellSent(
  act: Act,
  deps: OfficeDeps,
  acts: readonly AnyAct[],
  body: FormBody,
  about?: About,
): Promise<Told> {
  const said = { ...(await readProposed(act, acts, body)), ...body }
  const [declared] = acts
  const list = declared ? await tellList(act, declared, body) : []
  const reading = await declared?.sentTable?.open(act, readAlone(declared, body))
  const own = Object.entries(said).filter(([, value]) => list.length === 0 || !String(value).includes('\n'))
  return {
    rows: await tellFields(
      act,
      deps,
      acts,
      Object.fromEntries(own.filter(([name]) => !(name in (about?.chosen ?? {})))),
      about?.choices,
    ),
    list: reading ? [...list, readingSection(reading)] : list,
  }
}

async function tellFields(
  act: Act,
  deps: OfficeDeps,
  acts: readonly AnyAct[],
  body: FormBody,
  offered: About['choices'] = {},
): Promise<Told['rows']> {
  return tellBody(body, { ...(await readSentChoices(act, deps, acts.map(aloneFields), body)), ...offered })
}

/** An act's own tables have no English. */
function tellList(act: Act, declared: AnyAct, body: FormBody, sheet?: SheetResults): Promise<Told['list']> {
  return showIn('id', async () => declared.preview?.(act, readAlone(declared, body), sheet) ?? [])
}

/** What the first of two officers sent: the second sends only its id, and must read what they sign. */
async function readProposed(act: Act, acts: readonly AnyAct[], body: FormBody): Promise<FormBody> {
  const [declared] = acts
  const proposed = await findUsul(act, idOf(body))
  const isi = proposed?.tindakan === declared?.tindakan ? proposed?.isi : undefined
  return Object.fromEntries(
    Object.entries(isi ?? {}).map(([name, value]: [string, unknown]) => [
      name,
      Array.isArray(value) ? value.map(String) : String(value),
    ]),
  )
}

/** Converts an error of a rule or the database into a refusal of the whole form; other errors are thrown again. */
function refusalOf(error: unknown): { verdicts: Verdict[]; next: () => Promise<string> } {
  if (error instanceof HalfDecided) return { verdicts: error.verdicts, next: async () => '/petugas' }
  const masalah = error instanceof Problem ? error : problemOfDatabase(error)
  if (!masalah) throw error
  return { verdicts: [{ perkara_id: '', masalah }], next: async () => '/petugas' }
}

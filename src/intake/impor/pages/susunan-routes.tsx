import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { type Answer, htmlAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import {
  NEXT_VIEW,
  readView,
  type SheetCheck,
  type SheetView,
  withPressed,
} from '../../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { Uuid } from '../../../core/perkara/fields.ts'
import { withPlaces } from '../../../core/table/table-choose.ts'
import { takeRange } from '../../../core/table/sheet-ranges.ts'
import type { Waiting } from '../account/survey-file.ts'
import { listLapsed, SHOWN_ROWS } from '../check/lapse-dismissals.ts'
import { leadImpor } from '../lead-impor.ts'
import { findOtherKind } from '../list-kinds.ts'
import { redateImpor } from '../redate-impor.ts'
import { DATA_DAY } from '../susunan/note-old-titles.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { type Impor, isChecked, mayRedate } from '../store/impor-store.ts'
import { arrangeImpor } from '../susunan/arrange-impor.ts'
import { openWaiting } from '../susunan/open-waiting.ts'
import { isAnswer, pickAnswers } from '../susunan/apply-answers.ts'
import { SHOWN_HEADS, withHeads, withoutRenumbered } from '../susunan/choose-heads.ts'
import { answerSheet } from '../susunan/fill-sheet.ts'
import { findDraft, saveDraft } from '../susunan/keep-draft.ts'
import { SusunanPage, type SusunanProps } from './susunan-page.tsx'
import { openResult } from '../result-store.ts'
import { type OpenRows, openRows } from '../sheet/open-rows.ts'
import { readSheet } from '../sheet/read-sheet.ts'

type Opened = { run: ImporRun; impor: Impor }
type OpenRun = (request: FastifyRequest, impor_id: string) => Promise<Opened>

/** The page on which an officer confirms how a file is read, at `path`/:impor_id/kolom. */
export function addSusunanPage(app: FastifyInstance, path: string, openRun: OpenRun): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Type.Object({ impor_id: Uuid }) }
  const url = `${path}/:impor_id/kolom`
  routes.get(url, { schema }, async (request, reply) => {
    const opened = await openOwn(openRun, request, request.params.impor_id)
    const read = await readForm(opened, await opened.run.act((act) => findDraft(act, opened.impor)))
    return sendAnswer(reply, await showSheet({ ...opened, request, path, ...read, galat: null }, readView()))
  })
  const body = Type.Record(Type.String(), Type.String({ maxLength: 400 }))
  routes.post(url, { schema: { ...schema, body }, bodyLimit: LIMITS.formBytes }, async (request, reply) => {
    const opened = await openOwn(openRun, request, request.params.impor_id)
    const { run } = opened
    const form = withPressed(request.body, isAnswer)
    // the first form, sent twice, starts no second import
    if (opened.impor.tahap !== 'disusun' && !form['ulang']) throw new Problem('impor.tidak_ada')
    const read = await readForm(opened, form)
    const { impor, waiting } = read
    const kind = findOtherKind({ ...impor, susunan: waiting.susunan })
    if (kind && form[NEXT_VIEW] === undefined)
      return sendAnswer(reply, redirectAnswer(await leadImpor(run, requireActor(request), impor, kind)))
    const typed = mayRedate(impor) && form[DATA_DAY]?.trim()
    if (typed) {
      const next = await redateImpor(run, requireActor(request), impor, { typed, answers: read.answers })
      const page = next?.tahap === 'disusun' ? '/kolom' : '?lagi=ya'
      if (next) return sendAnswer(reply, redirectAnswer(`${path}/${next.impor_id}${page}`))
      read.faults = [...read.faults, { state: 'gagal', isAbove: true, text: say('isi_lembar.lama.galat') }]
      read.isAsShown = false
    }
    let galat: Problem | null = null
    if (form[NEXT_VIEW] === undefined && read.isAsShown)
      try {
        const { impor_id } = await arrangeImpor(run, requireActor(request), impor, waiting)
        return sendAnswer(reply, redirectAnswer(`${path}/${impor_id}`))
      } catch (error) {
        if (!(error instanceof Problem) || error.code !== 'masukan.tidak_sah') throw error
        galat = error
      }
    await run.act((act) => saveDraft(act, impor, read.answers))
    const view = readView(form)
    return sendAnswer(reply, await showSheet({ ...opened, request, path, ...read, galat }, view))
  })
}

async function showSheet(props: Omit<SusunanProps, 'rows'>, view: SheetView): Promise<Answer> {
  const { waiting } = props
  const rows = await openRows(props.run, props.impor, waiting, view)
  const page = <SusunanPage {...props} {...(await withoutHidden(props, rows))} />
  return htmlAnswer(renderPage(page), props.galat === null ? 200 : 422)
}

/** A stored file can be read again, but its secret rows stay empty, and no family is previewed. */
async function withoutHidden(
  { run, impor, waiting }: Omit<SusunanProps, 'rows'>,
  rows: OpenRows,
): Promise<Pick<SusunanProps, 'waiting' | 'rows'>> {
  const isAsked = isChecked(impor) && impor.susunan?.kolom.includes('tersegel')
  const { hidden } = isAsked ? await openResult(run, impor) : {}
  if (!hidden?.size) return { waiting, rows }
  const shown = rows.page.rows.map((row) => {
    if (row.isHead || !hidden.has(row.number)) return row
    const result = row.result && { kind: row.result.kind, text: say('hasil_baris.rahasia') }
    return { ...row, cells: row.cells.map(() => ''), ...(result && { result }) }
  })
  return { waiting: { ...waiting, families: [] }, rows: { ...rows, page: { ...rows.page, rows: shown } } }
}

interface Read extends Pick<SusunanProps, 'impor' | 'waiting' | 'faults'> {
  /** False when the sender must see the sheet again before its file goes on. */
  isAsShown: boolean
  /** What the form says, without what has lapsed. */
  answers: TableAnswers
}

/** Reads a file with what its form says, and with the sheet's guesses for the rest. */
async function readForm(
  { run, impor: stored }: Opened,
  form: Readonly<Record<string, string>>,
): Promise<Read> {
  const { answers: sent, faults } = takeRange(form, withPlaces(pickAnswers(form)))
  const answers = withoutRenumbered(sent, form[SHOWN_HEADS])
  const impor = await withHeads(run, stored, answers)
  const waiting = await readAnswered(run, impor, answers)
  const lapsed = listLapsed(waiting, form[SHOWN_ROWS])
  if (Object.keys(lapsed).length === 0)
    return { impor, answers, waiting, faults, isAsShown: faults.length === 0 && answers === sent }
  const left = { ...answers, ...lapsed }
  const note: SheetCheck = { state: 'perhatikan', isAbove: true, text: say('periksa_lembar.gugur') }
  const again = await readAnswered(run, impor, left)
  return { impor, answers: left, waiting: again, faults: [...faults, note], isAsShown: false }
}

async function readAnswered(run: ImporRun, impor: Impor, answers: TableAnswers): Promise<Waiting> {
  const said = await openWaiting(
    run,
    impor,
    ({ susunan: { oleh_program: _seen, ...susunan }, kamus }, layout) =>
      answerSheet(pickAnswers(answers), { susunan, kamus }, layout),
  )
  return readSheet(run, impor, said)
}

/** Problem impor.tidak_ada for a file that another officer has sent. */
async function openOwn(openRun: OpenRun, request: FastifyRequest, impor_id: string): Promise<Opened> {
  const { run, impor } = await openRun(request, impor_id)
  if (impor.petugas_id !== requireActor(request).petugas_id) throw new Problem('impor.tidak_ada')
  return { run, impor }
}

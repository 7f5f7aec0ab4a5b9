import type { Act } from '../../platform/audit/act.ts'
import type { FoundColumn, NamedLayout } from '../../platform/lib/formats/table/named-layout.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { guessNik } from './guess-nik.ts'
import { withButtons } from './checks/ask-checks.ts'
import { answerAsSheet } from './program-reading.ts'
import { isByProgram, isOnSheet } from './sheet-answers.ts'
import { findLayoutMarks, keepOfficeLayout, listDoorLayouts } from './office-layout.ts'
import { refuseFile, type TableKind } from './read-table.ts'
import { isVerdict, listColumns, UNREAD } from './table-columns.ts'
import { chooseReading, type ReadColumn, type Reading } from './table-reading.ts'
import { type Survey, surveyTable } from './table-survey.ts'
import { wordParameter } from './table-words.ts'
import { withPlaces } from './table-choose.ts'
import { ASSUMED, isDeclared, joinAssumed } from './table-assumed.ts'
import { doubtActShapes } from './checks/act-shapes.ts'
import { markAnswers } from './checks/remember-checks.ts'
import { hasShapeChecks } from './checks/shape-holds.ts'
import { listValueActions } from './sheet-actions.ts'
import { listSplitPairs, sampleColumns } from './checks/pair-columns.ts'

/** The part of an act's input that says how its table is read. */
export interface Answered {
  bacaan?: TableAnswers
}

/** The table of an act, for its declaration. */
export interface ActTable<I> {
  field: string
  /** Checks that the officer may send it, and opens it with `openReading`. Null when an optional table was not sent. */
  open: (act: Act, input: I & Answered) => Promise<Reading | null>
  /** The same, where `open` also tries the rows against the register. */
  openFile?: (act: Act, input: I & Answered) => Promise<Reading>
}

/** One act opens its file several times: to ask, to show and to store it. */
const surveys = new WeakMap<Act, Map<string, { bytes: Buffer; survey: Survey }>>()

/** How a table that an act got is read: by the sender's answers, the layouts of the office, and its headings. Problem masukan.tidak_sah. */
export async function openReading<C extends string>(
  act: Act,
  bytes: Buffer,
  kind: TableKind<C>,
  { bacaan }: Answered,
): Promise<Reading<C>> {
  const byKind = surveys.get(act) ?? new Map<string, { bytes: Buffer; survey: Survey }>()
  const isShown = isOnSheet(bacaan ?? {})
  const key = [isShown, ...listColumns(kind)].join()
  const known = byKind.get(key)
  const survey = known?.bytes.equals(bytes)
    ? (known.survey as Survey<C>)
    : await surveyTable(bytes, kind, isShown).catch((error: unknown) => refuseFile(kind, error))
  surveys.set(act, byKind.set(key, { bytes, survey }))
  const isOfficer = act.actor.petugas_id !== null
  const kept = kind.door && isOfficer ? await listDoorLayouts(act, kind.door) : []
  const layouts = kept.flatMap((layout) => withinScope(layout, kind))
  const marks =
    kind.door && isShown && kept.length > 0 ? await findLayoutMarks(act, kind.door, survey.headings) : []
  const reading = chooseReading(survey, kind, bacaan, layouts, { marks })
  const mayGuess = isShown && isOfficer && kind.columns.some((one) => one === 'nik')
  const guesses = mayGuess && (await guessNik(act, survey, listNames(reading), bacaan))
  return withAssumed(
    guesses ? chooseReading(survey, kind, bacaan, layouts, { guesses, marks }) : reading,
    bacaan,
  )
}

function listNames({ survey, columns }: Reading): string[] {
  return survey.headings.map((_, n) => columns.find(({ place }) => place === n)?.sebagai ?? '')
}

/** Where a table gives or ends aid, notes what its program was not asked. */
function withAssumed<C extends string>(reading: Reading<C>, sent: TableAnswers = {}): Reading<C> {
  const { grants, verdict } = reading.wanted
  if (sent['saring'] === 'tanya' || isOnSheet(sent) || !(grants || verdict)) return reading
  const unasked = reading
    .listUnasked('tanya')
    .flatMap(({ parameter }) => (isDeclared(parameter, sent) ? [] : parameter))
  const assumed = sent[ASSUMED] || joinAssumed(unasked)
  return assumed ? { ...reading, answers: { ...reading.answers, [ASSUMED]: assumed } } : reading
}

/** Under a scope, a column that was declared not to be read is kept with this name. */
const OTHER = 'lain'

/** A kept layout with the names of today's scope; none when it was kept for another. */
function withinScope<C extends string>(layout: NamedLayout, kind: TableKind<C>): NamedLayout[] {
  const scope = kind.verdict?.scope
  if (scope === undefined) return [layout]
  const known: readonly string[] = ['', OTHER, ...listColumns(kind)]
  const columns = layout.columns.map((one) => ({ ...one, as: one.as.replace(new RegExp(`_${scope}$`), '') }))
  return columns.every(({ as }) => known.includes(as)) ? [{ ...layout, columns }] : []
}

/** A program's input with the answers by which its page would read the table. Problem masukan.tidak_sah while a check fails. */
export async function withSheet<I extends object>(
  act: Act,
  table: ActTable<I>,
  input: I & Answered,
): Promise<I> {
  const open = table.openFile ?? table.open
  const bacaan = await answerAsSheet(table.field, input.bacaan ?? {}, (own) =>
    open(act, { ...input, bacaan: own }),
  )
  return bacaan ? { ...input, bacaan } : input
}

/** What the first of two officers sent, with every choice spelled out: the second sees and stores exactly this reading. */
export async function pinReading<I extends object>(act: Act, table: ActTable<I>, input: I): Promise<I> {
  const reading = await table.open(act, input)
  return reading ? { ...input, bacaan: reading.answers } : input
}

/** A call without its answers, if all are among those that were pinned: it is the first officer's, sent again. */
export function withoutPinned(sent: object & Answered, pinned: object & Answered): object {
  const { bacaan, ...others } = sent
  const said = Object.entries(withPlaces(withButtons(bacaan ?? {})))
  const isPinned = said.every(
    ([name, value]) => name === 'saring' || pinned.bacaan?.[name] === (value || UNREAD),
  )
  return isPinned ? others : sent
}

/** Keeps what the officer mapped by hand on a page as a layout of the office. */
export async function keepReading<I extends object>(
  act: Act,
  table: ActTable<I>,
  input: I & Answered,
): Promise<void> {
  const reading = input.bacaan && !isByProgram(input.bacaan) ? await table.open(act, input) : null
  if (!reading?.wanted.door) return
  const { wanted, survey, columns, isOwnLayout } = reading
  if (listSplitPairs(sampleColumns(survey, listNames(reading))).length > 0) return
  const mapped = survey.headings.map((_, n) => {
    const column = columns.find(({ place }) => place === n)
    const one = column ? mapColumn(column, reading) : null
    const scope = wanted.verdict?.scope
    const isScoped = one && scope !== undefined && (one.as === '' || isVerdict(wanted, one.as))
    return isScoped ? { ...one, as: `${one.as || OTHER}_${scope}` } : one
  })
  const isByHand =
    mapped.some((one) => one?.codes) ||
    columns.some((one) => one.sebagai !== one.guessed && !isUntouched(one, reading))
  const dipastikan = markActAnswers(reading)
  const head = { headings: survey.headings, columns: mapped }
  if (wanted.door && (isByHand || isOwnLayout || dipastikan.length > 0))
    await keepOfficeLayout(act, wanted.door, head, { isi: { dipastikan } })
}

function markActAnswers(reading: Reading): string[] {
  const { columns, answers, said, recalled } = reading
  if (!hasShapeChecks(answers)) return [...recalled.marks]
  const unanswered = { ...reading, answers: { saring: answers['saring'] ?? '' } }
  const asked = { said: {}, recalled: { ...recalled, marks: [] } }
  return markAnswers(recalled, columns, said, doubtActShapes(reading, listValueActions(unanswered), asked))
}

/** A doubtful column that the sender has left as her sheet guessed it. */
function isUntouched({ place, sebagai, guessed, isKnown }: ReadColumn, { answers, said }: Reading): boolean {
  return isOnSheet(answers) && sebagai !== guessed && !isKnown && !(`kolom.${place}` in said)
}

/** Null for a column that nobody spoke about: should it hold a status next month, it is asked then. */
function mapColumn(column: ReadColumn, reading: Reading): FoundColumn | null {
  const { sebagai: as, guessed, words, place } = column
  if (isUntouched(column, reading)) return null
  if (as === '') return guessed === '' ? null : { as }
  const list = reading.wanted.words?.[as]
  if (!list || list.isFreeText) return { as }
  const before = reading.isOwnLayout ? reading.layout?.columns[place] : undefined
  const earlier = Object.entries(before?.as === as ? (before.codes ?? {}) : {})
  const said = [...earlier, ...words.map(({ text }) => [text, UNREAD] as const)].map(
    ([text, meant]) => [text, reading.answers[wordParameter(as, text)] ?? meant] as const,
  )
  const codes = said.filter(
    ([text, meant]) => meant !== UNREAD && meant !== list.guess?.(text, column.judul) && list.isKnown(meant),
  )
  return codes.length > 0 ? { as, codes: Object.fromEntries(codes) } : { as }
}

import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { readDateCell } from '../../platform/lib/formats/table/cell-values.ts'
import { say } from '../../platform/lib/language.ts'
import { readCell, readOptionalCell } from '../penduduk/cells/cell.ts'
import { listGivenRanges, listStatuses } from './sheet-actions.ts'
import { isOnSheet } from './sheet-answers.ts'
import { valueGuesser } from './sheet-guesses.ts'
import { rangeReader, TAKES_PART } from './sheet-ranges.ts'
import { noteFinder } from './table-ask-notes.ts'
import { hasFinalStatus, listColumns, listsPeople, namer } from './table-columns.ts'
import type { Footnote } from './table-footnotes.ts'
import { namesOn, type Reading } from './table-reading.ts'
import { listReplacements } from './table-replace.ts'
import { hasNik } from './table-tally.ts'
import { EACH } from './table-row-notes.ts'
import { type Section, sectionFollower } from './table-sections.ts'
import { AGREEING, READ, SKIP } from './table-sheets.ts'
import { decidingCellFinder, rowSifter } from './table-splits.ts'
import { isStruck, type SurveyedSheet } from './table-survey.ts'
import { sectionParameter, speaksAgainst, textOf } from './table-titles.ts'
import type { FateOf } from './table-walk.ts'
import { wordReader } from './table-words.ts'

/** So many rows get a sentence in the account. */
export const MOST_NAMED = 20

/** `status`: what the sender has made of its title or its notes. It stands over the row's own. `given`: the cells that she has given it by a range or a value. */
export type NotedRecord = FileRecord & {
  notes?: readonly Footnote[]
  status?: string
  given?: Readonly<Record<string, string>>
}

/** Decides the rows of an act's sheet by the sender's answers. `notes` gets a sentence for each that a title or a note decides. */
export function fateJudge<C extends string>(
  one: SurveyedSheet<C>,
  reading: Reading<C>,
  forAll: Partial<Record<C, string>> = {},
  notes: string[] = [],
): FateOf {
  const { answers, wanted, survey, questions } = reading
  const names = namesOn(one, reading)
  const marks = { readsHidden: answers['tersembunyi'] !== SKIP, isStruck }
  const sift = rowSifter(answers, marks, names, [])
  const judgeOwn = ownJudge(one, reading, names)
  const follow = answerFollower(reading, names, forAll)
  const findNotes = noteFinder(one, reading)
  const isFinal = hasFinalStatus(wanted, reading.columns)
  const parameterOf = ({ baris }: Section): string => sectionParameter(survey.sheets.indexOf(one), baris)
  const isDateline = isOnSheet(answers) && listsPeople(wanted) ? datelineFinder(reading, names) : null
  let noted: Section | undefined
  const isHeld = (section: Section, record: NotedRecord): boolean => {
    const parameter = parameterOf(section)
    if (follow(answers[parameter] || (section.isAgainst && !isFinal ? AGREEING : READ), record)) return false
    if (section !== noted && section.rows > 0 && notes.length < MOST_NAMED) {
      notes.push(withHint(say('tabel.bagian.ditahan', { baris: section.baris }), parameter, reading))
      noted = section
    }
    return true
  }
  const answered = questions.flatMap(
    ({ jawaban, contoh }) => ((jawaban || isOnSheet(answers)) && contoh?.[0]) || [],
  )
  return sectionFollower(one, wanted, names, (record: NotedRecord, section, isText) => {
    if (isDateline?.(record)) return 'tanda_tangan'
    // until somebody has answered for it, it is a faulty row
    if (isText && answered.some((text) => text.includes(textOf(record)))) return 'catatan'
    const { said, isLeftOut, isReplaced } = judgeOwn(record)
    if (isLeftOut) return 'bagian_lain'
    const fate = section.text !== '' && isHeld(section, record) ? 'bagian_lain' : sift(record)
    if (fate !== 'isi') return fate
    if (!follow(said, record)) return 'disaring'
    const own = findNotes(record)
    const title =
      isFinal && section.isAgainst ? [{ text: section.text, parameter: parameterOf(section) }] : []
    if (title.length + own.length > 0) record.notes = [...title, ...own]
    const given = record.given?.[wanted.status?.column ?? '']
    if (given) record.status = given
    if (own.length === 0 && !record.status) return fate
    const out = own.find(
      ({ parameter }) => !follow((isReplaced ? reading.said : answers)[parameter] || READ, record),
    )
    if (notes.length < MOST_NAMED) notes.push(formatFate(record, out, reading))
    return out ? 'bagian_lain' : 'isi'
  })
}

/** Returns a function that says whether a row has only a day and its label, as above a signature. A name is no label. */
function datelineFinder({ wanted }: Reading, names: readonly string[]): (record: FileRecord) => boolean {
  const nameOf = namer(wanted)
  return (record) => {
    if (record.cells.some(hasNik)) return false
    const [, label = '', day = ''] = /^(\D*)(\d.*\D.*)$/.exec(textOf(record)) ?? []
    if (day === '' || readDateCell(day, 'hari') === null || speaksAgainst(label)) return false
    const filled = names.filter((_, n) => record.cells[n]?.trim())
    const isAside = filled.length <= 1 && !filled.some((name) => /^(nik|nama)/.test(name))
    return isAside || wanted.dates?.includes(nameOf(label)) === true
  }
}

/** `said`: what its unread cells decide. `isReplaced`: on a sheet, another person is read in its place, whom no guess about the first leaves out. */
type OwnFate = { said: string; isLeftOut: boolean; isReplaced: boolean }

/** Returns a function that gives a row what its range and its values say. */
function ownJudge(
  one: SurveyedSheet,
  reading: Reading,
  names: readonly string[],
): (record: NotedRecord) => OwnFate {
  const { answers, wanted, survey } = reading
  const sheet = survey.sheets.indexOf(one)
  const readRange = rangeReader(answers)
  const findGuessed = decidingCellFinder(answers, names, one.places, valueGuesser(reading))
  const findSaid = isOnSheet(answers) ? decidingCellFinder(reading.said, names, one.places) : findGuessed
  const replacing = isOnSheet(answers)
    ? listReplacements(answers).filter(({ name }) => name !== undefined)
    : []
  const status = wanted.status?.column ?? ''
  const statuses = listStatuses(wanted).map(({ nilai }) => nilai)
  return (record) => {
    const { baris, cells } = record
    const given = readRange({ sheet, baris })
    if (given) record.given = given
    const isReplaced = replacing.some(({ from }) => hasNik(cells[one.places.indexOf(from)]))
    const mayGuess = !isReplaced && !given?.[status]
    const said = (findSaid(cells) ?? (mayGuess ? findGuessed(cells) : null))?.said ?? READ
    if (statuses.includes(said)) record.given = { [status]: said, ...given }
    return {
      said: said === SKIP || said === AGREEING ? said : READ,
      isLeftOut: given?.[TAKES_PART] === SKIP,
      isReplaced,
    }
  }
}

/** For the account, which a second officer reads. */
export function noteRanges(reading: Reading): string[] {
  return listGivenRanges(reading).map(({ teks, pilihan, jawaban }) => {
    const label = pilihan.find(({ nilai }) => nilai === jawaban)?.label ?? jawaban ?? ''
    return say('tabel.rentang.diberi', { teks, label })
  })
}

/** Returns a function that says whether an answer has a row read, and gives it the answered status. Under a title, its own reason stays. */
function answerFollower<C extends string>(
  { wanted, answers }: Reading<C>,
  names: readonly (C | '')[],
  forAll: Partial<Record<C, string>>,
): (said: string, record: NotedRecord) => boolean {
  const readWord = wordReader(answers)
  const isOut = (column: C | '' = '', cell = ''): boolean =>
    readOptionalCell(cell) !== '' && (wanted.isOut?.(column, readWord(column, readCell(cell))) ?? false)
  const areAllOut = listColumns(wanted).some((column) => isOut(column, forAll[column]))
  const { column, choices = [] } = wanted.status ?? {}
  return (said, record) => {
    const { cells, given } = record
    if (column && given?.[column]) return said !== SKIP
    if (said === AGREEING) return areAllOut || cells.some((cell, n) => isOut(names[n], cell))
    if (!column || choices.every(({ nilai }) => nilai !== said)) return said === READ || said === EACH
    if (record.notes || !isOut(column, cells[names.indexOf(column)])) record.status = said
    return true
  }
}

function formatFate({ baris, status }: NotedRecord, out: Footnote | undefined, reading: Reading): string {
  if (out) return withHint(say('tabel.kaki.ditahan', { baris }), out.parameter, reading)
  const label = listStatuses(reading.wanted).find(({ nilai }) => nilai === status)?.label ?? status
  return label ? say('tabel.status.diberi', { baris, label }) : say('tabel.kaki.dibaca', { baris })
}

/** Only a program can leave the question unanswered, and only a program has a use for its parameter. */
function withHint(note: string, parameter: string, { questions, answers }: Reading): string {
  const isPassed = questions.some((one) => one.parameter === parameter && one.jawaban === null)
  return isPassed && !isOnSheet(answers) ? `${note} ${say('tabel.bagian.jawaban', { parameter })}` : note
}

import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { say } from '../../platform/lib/language.ts'
import { readCell, readOptionalCell } from '../penduduk/cells/cell.ts'
import { noteFinder } from './table-ask-notes.ts'
import { hasFinalStatus, listColumns } from './table-columns.ts'
import type { Footnote } from './table-footnotes.ts'
import { namesOn, type Reading } from './table-reading.ts'
import { EACH } from './table-row-notes.ts'
import { type Section, sectionFollower } from './table-sections.ts'
import { AGREEING, READ, SKIP } from './table-sheets.ts'
import { rowSifter } from './table-splits.ts'
import { isStruck, type SurveyedSheet } from './table-survey.ts'
import { sectionParameter, textOf } from './table-titles.ts'
import type { FateOf } from './table-walk.ts'
import { wordReader } from './table-words.ts'

/** So many rows get a sentence in the account. */
export const MOST_NAMED = 20

/** `status`: what the sender has made of its title or its notes. It stands over the row's own. */
export type NotedRecord = FileRecord & { notes?: readonly Footnote[]; status?: string }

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
  const sift = rowSifter(answers, marks, names, one.places)
  const follow = answerFollower(reading, names, forAll)
  const findNotes = noteFinder(one, reading)
  const isFinal = hasFinalStatus(wanted, reading.columns)
  const parameterOf = ({ baris }: Section): string => sectionParameter(survey.sheets.indexOf(one), baris)
  let noted: Section | undefined
  const isHeld = (section: Section, record: FileRecord): boolean => {
    const parameter = parameterOf(section)
    if (follow(answers[parameter] || (section.isAgainst && !isFinal ? AGREEING : READ), record)) return false
    if (section !== noted && section.rows > 0 && notes.length < MOST_NAMED) {
      notes.push(withHint(say('tabel.bagian.ditahan', { baris: section.baris }), parameter, reading))
      noted = section
    }
    return true
  }
  const answered = questions.flatMap(({ jawaban, contoh }) => (jawaban && contoh?.[0]) || [])
  return sectionFollower(one, wanted, names, (record: NotedRecord, section, isText) => {
    // until somebody has answered for it, it is a faulty row
    if (isText && answered.some((text) => text.includes(textOf(record)))) return 'catatan'
    const fate = section.text !== '' && isHeld(section, record) ? 'bagian_lain' : sift(record)
    if (fate !== 'isi') return fate
    const own = findNotes(record)
    const title =
      isFinal && section.isAgainst ? [{ text: section.text, parameter: parameterOf(section) }] : []
    if (title.length + own.length > 0) record.notes = [...title, ...own]
    if (own.length === 0 && !record.status) return fate
    const out = own.find(({ parameter }) => !follow(answers[parameter] || READ, record))
    if (notes.length < MOST_NAMED) notes.push(formatFate(record, out, reading))
    return out ? 'bagian_lain' : 'isi'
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
    const { cells } = record
    if (said === AGREEING) return areAllOut || cells.some((cell, n) => isOut(names[n], cell))
    if (!column || choices.every(({ nilai }) => nilai !== said)) return said === READ || said === EACH
    if (record.notes || !isOut(column, cells[names.indexOf(column)])) record.status = said
    return true
  }
}

function formatFate({ baris, status }: NotedRecord, out: Footnote | undefined, reading: Reading): string {
  if (out) return withHint(say('tabel.kaki.ditahan', { baris }), out.parameter, reading)
  const label = reading.wanted.status?.choices.find(({ nilai }) => nilai === status)?.label
  return label ? say('tabel.status.diberi', { baris, label }) : say('tabel.kaki.dibaca', { baris })
}

/** Only a program can leave the question unanswered, and only a program has a use for its parameter. */
function withHint(note: string, parameter: string, { questions }: Pick<Reading, 'questions'>): string {
  const isPassed = questions.some((one) => one.parameter === parameter && one.jawaban === null)
  return isPassed ? `${note} ${say('tabel.bagian.jawaban', { parameter })}` : note
}

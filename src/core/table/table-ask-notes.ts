import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { Question } from '../../platform/lib/formats/table/table-question.ts'
import { isOnSheet } from './sheet-answers.ts'
import { isAboutAid, listsPeople } from './table-columns.ts'
import { type Footnote, withoutMark } from './table-footnotes.ts'
import { findNotes } from './table-notes.ts'
import type { Chosen } from './table-reading.ts'
import { isName } from './table-replace.ts'
import { askNote, type CountedNote, RowNotes } from './table-row-notes.ts'
import { offerGroup, offerStatuses } from './table-sheets.ts'
import type { SurveyedSheet } from './table-survey.ts'
import { speaksAgainst, speaksPlainlyAgainst } from './table-titles.ts'

/** Returns a function that gives the notes about a row of an act's table. A list that moves no aid has only footnotes. */
export function noteFinder(
  one: SurveyedSheet,
  chosen: Chosen,
  counted?: CountedNote[],
): (record: FileRecord) => Footnote[] {
  const { wanted, survey, columns, answers } = chosen
  if (!listsPeople(wanted)) return () => []
  const { head, records, footnotes } = one
  const own = one.places.map((at) => columns.find(({ place }) => place === at))
  const names = own.map((column) => column?.sebagai ?? '')
  // a door may read only the NIK
  const unread = own.findIndex((column) => column?.sebagai === '' && /^nama/i.test(column.judul))
  if (!names.some(isName) && unread >= 0) names[unread] = 'nama'
  const movesAid = isAboutAid(wanted)
  const notes = movesAid ? findNotes({ head, records, footnotes, names, isTitle: speaksAgainst }) : []
  const n = survey.sheets.indexOf(one)
  const sheet = { n, notes, answers, names: [names.findIndex(isName)], isAsked: () => movesAid }
  const rows = new RowNotes({ ...sheet, isTelling: (note) => isRefusing(note, '', chosen) }, counted)
  return (record) => rows.find(record, footnotes.find(record))
}

/** The notes of a table, each with the sheet on which it is first found. */
export function countNotes(chosen: Chosen): (CountedNote & { sheet: number })[] {
  const counted: CountedNote[] = []
  const sheets: number[] = []
  for (const one of chosen.sheets) {
    const find = noteFinder(one, chosen, counted)
    for (const { record, fate } of one.records) if (fate === 'isi') find(record)
    while (sheets.length < counted.length) sheets.push(chosen.survey.sheets.indexOf(one))
  }
  return counted.map((one, n) => ({ ...one, sheet: sheets[n] ?? 0 }))
}

/** A program's row is left out only for a footnote that plainly says that it gets nothing. */
export function askNotes(chosen: Chosen): Question[] {
  const questions = countNotes(chosen).flatMap((one) => {
    const isPlain = !one.kind && isAboutAid(chosen.wanted) && speaksPlainlyAgainst(withoutMark(one.text))
    const names = one.people?.map(({ nama }) => nama).join(' ') ?? ''
    const { bawaan, more } = offerGroup(isPlain || (one.jumlah > 0 && isRefusing(one, names, chosen)), chosen)
    return askNote(one, bawaan, more, offerStatuses(chosen.wanted))
  })
  // a wrong answer leaves it open: the sender did not mean the default
  return questions.map((one) => (chosen.answers[one.parameter] ? { ...one, bawaan: null } : one))
}

/** On a sheet any note may leave its rows out, because the sender sees that beside them. */
function isRefusing(note: Footnote, names: string, { wanted, answers }: Chosen): boolean {
  return isOnSheet(answers) && (wanted.refusals?.inNote(note, names) ?? false)
}

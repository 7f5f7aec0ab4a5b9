import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { isOnSheet } from './sheet-answers.ts'
import { type Columns, findLacking, hasFinalStatus, UNREAD } from './table-columns.ts'
import { mayBeList, type Survey, type SurveyedSheet, ARCHIVE } from './table-survey.ts'
import { findPlaceKind, sectionParameter } from './table-titles.ts'
import type { Chosen } from './table-reading.ts'

export const [READ, SKIP, AGREEING] = ['ya', 'tidak', 'sesuai']
/** The parameter for the status of rows that have none. */
export const BLANK = 'semua.kosong'

/**
 * The sheets that are read, and a question for each where there are several. By default those that are visible and have the columns;
 * one that is named as an archive or against its people is left out on a page, and has no default for a program.
 */
export function askSheets<C extends string>(
  survey: Survey<C>,
  wanted: Columns<C>,
  names: readonly (C | '')[],
  answers: TableAnswers,
): { sheets: SurveyedSheet<C>[]; questions: TableQuestion[] } {
  const tables = survey.sheets.filter(({ head }) => head !== null)
  const namesOf = ({ places }: SurveyedSheet<C>) => places.map((place) => names[place] ?? '')
  const lacks = (one: SurveyedSheet<C>) => findLacking(wanted, namesOf(one))
  // what can be given for the whole file weighs less than what only a column can say
  const weigh = (column: C): number => {
    // one day for all rows is seldom true
    const isDay = isOnSheet(answers) && wanted.dates?.includes(column)
    return wanted.forAll?.[column] ? (isDay ? 1.5 : 1) : 10
  }
  const misfit = (one: SurveyedSheet<C>) => sumBy(lacks(one), weigh)
  const visible = tables.filter(({ sheet }) => !sheet.isHidden)
  const [best] = visible.toSorted((a, b) => misfit(a) - misfit(b) || b.tally.seen - a.tally.seen)
  const spared = best ? lacks(best) : []
  const fitting = visible.filter(
    (one) => one === best || lacks(one).every((column) => spared.includes(column) && wanted.forAll?.[column]),
  )
  const isDoubted = (one: SurveyedSheet<C>) =>
    ARCHIVE.test(one.sheet.nama) ||
    (isAgainst(one, wanted) && wanted.verdict?.columns.every((column) => !namesOf(one).includes(column)))
  const first = fitting.find((one) => !isDoubted(one))
  const defaultOf = (one: SurveyedSheet<C>) => {
    if (!fitting.includes(one)) return SKIP
    if (wanted.isFirstSheet) return one === (first ?? fitting[0]) ? READ : SKIP
    if (fitting.length === 1 || one.tally.seen === 0 || !isDoubted(one)) return READ
    return first && isOnSheet(answers) ? SKIP : null
  }
  const offered = tables.filter((one) => (one.tally.seen > 0 && mayBeList(one)) || fitting.includes(one))
  if (offered.length === 1 && fitting.length === 1) return { sheets: fitting, questions: [] }
  const questions = offered.map((one) => {
    const { nama, isHidden } = one.sheet
    const teks = say(isHidden ? 'tabel.tanya.lembar_tersembunyi' : 'tabel.tanya.lembar', {
      nama,
      jumlah: one.tally.seen,
    })
    const parameter = `lembar.${survey.sheets.indexOf(one)}`
    return askReadOrSkip({ tentang: 'lembar', parameter, teks, bawaan: defaultOf(one) }, answers)
  })
  const isRead = (n: number) => (questions[n]?.jawaban ?? questions[n]?.bawaan) === READ
  return { sheets: offered.filter((_, n) => isRead(n)), questions }
}

/** Does its name or a title say that its people don't receive? */
export function isAgainst<C extends string>(one: SurveyedSheet<C>, { against }: Columns<C>): boolean {
  return [one.sheet.nama, ...one.titles].some((text) => against?.test(text))
}

/** Hidden rows are read, and struck rows are not, unless the sender says otherwise. */
export function askMarked({ sheets, answers }: Chosen): TableQuestion[] {
  const hidden = sumBy(sheets, (one) => one.tally.hidden)
  const struck = sumBy(sheets, (one) => one.tally.struck)
  return [...askRows('tersembunyi', hidden, READ, answers), ...askRows('dicoret', struck, SKIP, answers)]
}

/** Whether the rows with this mark are read, in a file that has some. */
export function askRows(
  parameter: 'tersembunyi' | 'dicoret',
  jumlah: number,
  bawaan: string,
  answers: TableAnswers = {},
): TableQuestion[] {
  if (jumlah === 0 && !(parameter in answers)) return []
  const teks = say(`tabel.tanya.${parameter}`, { jumlah })
  return [askReadOrSkip({ tentang: 'baris', parameter, teks, bawaan }, answers)]
}

const MOST_SECTIONS = 40

/**
 * Whether the rows under a title are read, unless all titles are places. By default they are; but under a title that speaks
 * against them, only those that say so themselves.
 */
export function askSections(chosen: Chosen): TableQuestion[] {
  const { survey, sheets } = chosen
  const all = sheets.flatMap((one) => {
    const titled = one.sections.filter(({ baris, isAgainst: isOut }) => baris > 0 || isOut)
    const arePlaces = titled.every(
      (section) => !section.isAgainst && findPlaceKind(section.text) && !section.text.includes(';'),
    )
    return arePlaces ? [] : titled.map((section) => ({ ...section, n: survey.sheets.indexOf(one) }))
  })
  const first = all.toSorted((a, b) => Number(b.isAgainst) - Number(a.isAgainst)).slice(0, MOST_SECTIONS)
  return first.map((section) => {
    const { n, baris, text, rows: jumlah } = section
    const teks =
      baris > 0 ? say('tabel.tanya.bagian', { baris, jumlah }) : say('tabel.tanya.bagian_lembar', { jumlah })
    const parameter = sectionParameter(n, baris)
    const { bawaan, more } = offerGroup(section.isAgainst, chosen)
    return askReadOrSkip({ tentang: 'baris', parameter, teks, contoh: [text], bawaan }, chosen.answers, [
      ...more,
      ...offerStatuses(chosen.wanted),
    ])
  })
}

/** The default for rows under a title or with a note, and what else can be answered. `isOut`: it speaks against them. */
export function offerGroup(
  isOut: boolean,
  { wanted, answers, columns }: Chosen,
): { bawaan: string | null; more: TableQuestion['pilihan'] } {
  const more = isOut && wanted.isOut ? [{ nilai: AGREEING, label: say('tabel.bagian.sesuai') }] : []
  const usual = isOut && !hasFinalStatus(wanted, columns) ? (more[0]?.nilai ?? SKIP) : READ
  return { bawaan: answers['saring'] === 'tanya' ? null : usual, more }
}

export function offerStatuses({ status }: Columns): TableQuestion['pilihan'] {
  return (
    status?.choices.map(({ nilai, label }) => ({ nilai, label: say('tabel.status.beri', { label }) })) ?? []
  )
}

/** Some lists write a status only where something went wrong. */
export function askBlank({ wanted: { status }, columns, answers }: Chosen): TableQuestion[] {
  const column = columns.find(({ sebagai }) => sebagai === status?.column)
  if (!status?.blank || !column || column.filled === column.rows) return []
  const teks = say('tabel.status.kosong', { judul: column.judul, jumlah: column.rows - column.filled })
  const pilihan = [...status.blank, { nilai: UNREAD, label: say('tabel.status.tak_tahu') }]
  // where remarks are read as the status, the rows without one are most of the list
  const forAll = status.blank.find(({ nilai }) => nilai === answers[`semua.${status.column}`])?.nilai ?? null
  const bawaan = isOnSheet(answers) && column.guessed !== column.sebagai ? forAll : UNREAD
  return [askQuestion({ tentang: 'baris', parameter: BLANK, teks, pilihan, bawaan }, answers)]
}

/** Another column, such as the decile, may stand in for the status. The list may still be one of recipients. */
export function askUnsaid({ wanted, columns, answers }: Chosen): TableQuestion[] {
  const { status, verdict, instead } = wanted
  const has = (some: readonly string[] = []): boolean => columns.some(({ sebagai }) => some.includes(sebagai))
  if (!status || !wanted.columns.includes(status.column)) return []
  if (has(verdict?.columns) || !has(instead?.[status.column])) return []
  const pilihan = [{ nilai: UNREAD, label: say('tabel.status.tanpa') }, ...offerStatuses(wanted)]
  const teks = say('tabel.status.tak_ada')
  return [askQuestion({ tentang: 'kolom', parameter: BLANK, teks, pilihan, bawaan: UNREAD }, answers)]
}

/** An answer that is neither leaves the question open: the sender did not mean the default. */
export function askReadOrSkip(
  question: Omit<TableQuestion, 'jawaban' | 'pilihan'>,
  answers: TableAnswers = {},
  more: TableQuestion['pilihan'] = [],
): TableQuestion {
  const pilihan = [
    { nilai: READ, label: say('tabel.dibaca') },
    { nilai: SKIP, label: say('tabel.tidak_dibaca') },
    ...more,
  ]
  const asked = askQuestion({ ...question, pilihan }, answers)
  return answers[question.parameter] && asked.jawaban === null ? { ...asked, bawaan: null } : asked
}

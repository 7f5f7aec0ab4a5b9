import {
  askQuestion,
  type TableAnswers,
  type TableQuestion,
} from '../../platform/lib/formats/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { type Columns, findLacking } from './table-columns.ts'
import { mayBeList, type Survey, type SurveyedSheet } from './table-survey.ts'

export const [READ, SKIP] = ['ya', 'tidak']
const ARCHIVE = /(?<!\p{L})(arsip|lama|ditolak|tolak|batal|dihapus|backup|cadangan|archive|old)(?!\p{L})/iu

/**
 * The sheets that are read, and a question for each where there are several. By default those that are visible and have the columns;
 * one that is named as an archive or against its people has no default.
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
  const misfit = (one: SurveyedSheet<C>) => sumBy(lacks(one), (column) => (wanted.forAll?.[column] ? 1 : 10))
  const visible = tables.filter(({ sheet }) => !sheet.isHidden)
  const [best] = visible.toSorted((a, b) => misfit(a) - misfit(b) || b.rows - a.rows)
  const spared = best ? lacks(best) : []
  const fitting = visible.filter(
    (one) => one === best || lacks(one).every((column) => spared.includes(column) && wanted.forAll?.[column]),
  )
  const isDoubted = (one: SurveyedSheet<C>) =>
    ARCHIVE.test(one.sheet.nama) ||
    (isAgainst(one, wanted) && !wanted.verdict?.columns.some((column) => namesOf(one).includes(column)))
  const first = fitting.find((one) => !isDoubted(one))
  const defaultOf = (one: SurveyedSheet<C>) => {
    if (!fitting.includes(one)) return SKIP
    if (wanted.isFirstSheet) return one === (first ?? fitting[0]) ? READ : SKIP
    return fitting.length > 1 && one.rows > 0 && isDoubted(one) ? null : READ
  }
  const offered = tables.filter((one) => (one.rows > 0 && mayBeList(one)) || fitting.includes(one))
  if (offered.length === 1 && fitting.length === 1) return { sheets: fitting, questions: [] }
  const questions = offered.map((one) => {
    const { nama, isHidden } = one.sheet
    const teks = say(isHidden ? 'tabel.tanya.lembar_tersembunyi' : 'tabel.tanya.lembar', {
      nama,
      jumlah: one.rows,
    })
    const parameter = `lembar.${survey.sheets.indexOf(one)}`
    return askReadOrSkip({ tentang: 'lembar', parameter, teks, bawaan: defaultOf(one) }, answers)
  })
  const isRead = (n: number) => (questions[n]?.jawaban ?? questions[n]?.bawaan) === READ
  return { sheets: offered.filter((_, n) => isRead(n)), questions }
}

/** Does its name or a title say that its people don't receive? */
export function isAgainst<C extends string>(one: SurveyedSheet<C>, { verdict }: Columns<C>): boolean {
  return [one.sheet.nama, ...one.titles].some((text) => verdict?.against?.test(text))
}

/** Hidden rows are read, and struck rows are not, unless the sender says otherwise. */
export function askSetAside(
  sheets: readonly SurveyedSheet<string>[],
  answers: TableAnswers,
): TableQuestion[] {
  const kinds = [
    { parameter: 'tersembunyi', jumlah: sumBy(sheets, ({ hidden }) => hidden), bawaan: READ },
    { parameter: 'dicoret', jumlah: sumBy(sheets, ({ struck }) => struck), bawaan: SKIP },
  ]
  return kinds
    .filter(({ parameter, jumlah }) => jumlah > 0 || parameter in answers)
    .map(({ parameter, jumlah, bawaan }) => {
      const teks = say(`tabel.tanya.${parameter}`, { jumlah })
      return askReadOrSkip({ tentang: 'baris', parameter, teks, bawaan }, answers)
    })
}

const MOST_SECTIONS = 40
const PLACE = /^(\w{1,4}[.)] )?(desa|kelurahan|kecamatan|dusun)\b[^;]*$/i

export function sectionParameter(
  { sheets }: Survey<string>,
  one: SurveyedSheet<string>,
  baris: number,
): string {
  const n = sheets.indexOf(one)
  return n === 0 ? `bagian.${baris}` : `bagian.${baris}.${n}`
}

/** A page must say whether the rows under a title are read, unless all titles are places. A program's are, unless it answers. */
export function askSections(
  survey: Survey<string>,
  sheets: readonly SurveyedSheet<string>[],
  answers: TableAnswers,
): TableQuestion[] {
  const all = sheets.flatMap((one) =>
    // the end of a sample's last section is not known
    (one.isSample ? one.sections.slice(0, -1) : one.sections)
      .filter(() => one.sections.some(({ text }) => !PLACE.test(text)))
      .map((section) => ({ ...section, parameter: sectionParameter(survey, one, section.baris) })),
  )
  const bawaan = answers['saring'] === 'tanya' ? null : READ
  return all.slice(0, MOST_SECTIONS).map(({ parameter, baris, text, rows }) => {
    const teks = say('tabel.tanya.bagian', { baris, jumlah: rows })
    return askReadOrSkip({ tentang: 'baris', parameter, teks, contoh: [text], bawaan }, answers)
  })
}

/** An answer that is neither leaves the question open: the sender did not mean the default. */
function askReadOrSkip(
  question: Omit<TableQuestion, 'jawaban' | 'pilihan'>,
  answers: TableAnswers,
): TableQuestion {
  const pilihan = [
    { nilai: READ, label: say('tabel.dibaca') },
    { nilai: SKIP, label: say('tabel.tidak_dibaca') },
  ]
  const asked = askQuestion({ ...question, pilihan }, answers)
  return answers[question.parameter] && asked.jawaban === null ? { ...asked, bawaan: null } : asked
}

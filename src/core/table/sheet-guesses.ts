import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { isName } from './table-replace.ts'
import { readOptionalCell } from '../penduduk/cells/cell.ts'
import { isOnSheet } from './sheet-answers.ts'
import { hasFinalStatus, isAboutAid, isVerdict, UNREAD } from './table-columns.ts'
import { holdsLike } from './table-likeness.ts'
import type { Chosen, ReadColumn } from './table-reading.ts'
import { mayNameSuccessor } from './table-relatives.ts'
import { askRival } from './table-rivals.ts'
import { AGREEING, SKIP } from './table-sheets.ts'
import { describes, refusesPlainly, type ValueGuess } from './table-splits.ts'
import { listTitled } from './table-titles.ts'
import { wordReader } from './table-words.ts'

const PROGRAM = 'program'
const YEAR = 'tahun'
/** Such a column names who has paid, and not the recipient. */
export const OF_PAYER = /deb[ei]t|sumber|source|pengirim|sender/i

/** Names the columns that a sheet reads by their cells alone. No guess names one that would stop aid, or set its amount or payee. */
export function guessDoubted(chosen: Chosen): TableAnswers {
  const guesses = Object.entries(nameByCells(chosen))
  const harmless = guesses.filter(([, name]) => !chosen.wanted.amounts?.includes(name))
  return Object.fromEntries([...harmless, ...dropVagueMonths(chosen)])
}

/** One word for all rows that names no month is not read as one, so that the sender is asked for it. */
function dropVagueMonths(chosen: Chosen): [parameter: string, name: string][] {
  const { months, instead } = chosen.wanted
  const names = months ? [months.column, ...(instead?.[months.column] ?? [])] : []
  const lacksYear = chosen.columns.every(({ sebagai }) => sebagai !== YEAR)
  return chosen.columns
    .filter(({ sebagai, words }) => names.includes(sebagai) && words.length === 1)
    .filter(({ judul, words }) => words.every(({ text }) => isVagueMonth(text, judul, chosen)))
    .map(({ place, words }) => [
      `kolom.${place}`,
      lacksYear && /^\d{4}$/.test(words[0]?.text ?? '') ? YEAR : UNREAD,
    ])
}

/** Does a text under this heading name no month for the programme of a report? */
export function isVagueMonth(text: string, judul: string, chosen: Chosen): boolean {
  const { wanted, columns, answers } = chosen
  const written = columns.find(({ sebagai }) => sebagai === PROGRAM)?.words
  const readWord = wordReader(answers)
  const programs = written?.map((word) => readWord(PROGRAM, word.text)) ?? [
    answers[`semua.${PROGRAM}`] || guessForAll(chosen, PROGRAM) || '',
  ]
  return programs.length > 0 && programs.every((program) => wanted.months?.isVague(text, judul, program))
}

/** Only its cells suggest the amount. An income looks the same, so the sender is asked. */
export function mayBeAmount({ place, doubts }: ReadColumn, chosen: Chosen): boolean {
  const amount = chosen.wanted.amounts?.find((one) => doubts.includes(one) && !chosen.answers[`semua.${one}`])
  return amount !== undefined && nameByCells(chosen)[`kolom.${place}`] === amount
}

function nameByCells({ wanted, columns, answers }: Chosen): TableAnswers {
  const open = columns.filter(
    ({ sebagai, isKnown, place }) => sebagai === '' && !isKnown && !(`kolom.${place}` in answers),
  )
  const isReport = wanted.isStatusFinal === true
  const fits = (column: ReadColumn, name: string): boolean => {
    if (name === wanted.status?.column) return isReport
    // a bank's remarks hardly repeat either
    if (isName(name) && column.words.some(({ text }) => wanted.knowsRemark?.(text, column.judul)))
      return false
    const isHarmless = isName(name) || (isReport && !isVerdict(wanted, name))
    return isHarmless && !OF_PAYER.test(column.judul) && name !== 'no_kk' && holdsLike(column, name, wanted)
  }
  const byName = Map.groupBy(open, (column) => column.doubts.find((name) => fits(column, name)))
  const guesses = [...byName].flatMap(([name, [first, second]]) => {
    const isTaken = columns.some(({ sebagai }) => sebagai === name)
    return name && first && !second && !isTaken ? [[`kolom.${first.place}`, name]] : []
  })
  return Object.fromEntries(guesses)
}

/** What a sheet fills in for a column that the file lacks: the one choice that the titles of each of its lists name. */
export function guessForAll({ wanted, sheets, columns, answers }: Chosen, column: string): string | null {
  const find = wanted.byTitle?.[column]
  const mayHaveIt = columns.some(({ sebagai, doubts }) => sebagai === '' && doubts.includes(column))
  if (!find || !isOnSheet(answers) || mayHaveIt) return null
  const named = sheets.flatMap(({ titles, sheet, sections }) => {
    const own = [...titles, sheet.nama].flatMap((text) => listTitled(text, find))
    return own.length > 0 ? [...own, ...sections.flatMap(({ text }) => listTitled(text, find))] : ['']
  })
  const choice = wanted.forAll?.[column]?.find(({ nilai }) => nilai === named[0])
  return choice && new Set(named).size === 1 ? choice.nilai : null
}

/** On a sheet that gives or ends aid, a row is left out if an unread cell says that its person is refused, dead or gone. */
export function valueGuesser(chosen: Chosen): ValueGuess | undefined {
  const { wanted, columns, answers } = chosen
  if (!isOnSheet(answers) || !isAboutAid(wanted) || hasFinalStatus(wanted, columns)) return undefined
  // a replacement with a NIK has a field of its own, and one in every row repeats the recipient
  const isSuccessor = ({ judul, filled, rows }: ReadColumn): boolean =>
    mayNameSuccessor(judul) && (filled === rows || columns.some((one) => askRival(one, columns, true)))
  const unread = columns.filter((one) => one.sebagai === '' && !describes(one) && !isSuccessor(one))
  const readers = new Map(unread.map((column) => [column.place, refusalReader(column, chosen)]))
  const guess = mayAgree(chosen) ? AGREEING : SKIP
  return (place, text) => (readOptionalCell(text) !== '' && readers.get(place)?.(text) ? guess : undefined)
}

/** A row whose own status says that its person gets nothing agrees with such a cell, and must be read. */
export function mayAgree({ wanted, columns, answers }: Chosen): boolean {
  const hasStatus = `semua.${wanted.status?.column}` in answers
  return (
    hasStatus || columns.some(({ sebagai, words }) => words.some(({ text }) => wanted.isOut?.(sebagai, text)))
  )
}

function refusalReader(column: ReadColumn, { wanted }: Chosen): (text: string) => boolean {
  const refuses = wanted.refusals?.inColumn(column.judul)
  return (text) => refuses?.(text) || refusesPlainly(column, text)
}

import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { readOptionalCell } from '../penduduk/cells/cell.ts'
import { isOnSheet } from './sheet-answers.ts'
import { sumRows } from './table-choose.ts'
import { findLacking, hasFinalStatus, isAboutAid, isVerdict, namer } from './table-columns.ts'
import { findNames, holdsLike } from './table-likeness.ts'
import type { Chosen, ReadColumn } from './table-reading.ts'
import { mayNameSuccessor, splitHeading } from './table-relatives.ts'
import { askRival } from './table-rivals.ts'
import { AGREEING, SKIP } from './table-sheets.ts'
import { describes, refusesPlainly, type ValueGuess } from './table-splits.ts'
import { listTitled } from './table-titles.ts'

/** Names the columns that a sheet reads by their cells alone. No guess names one that would stop aid, or set its amount or payee. */
export function guessDoubted(chosen: Chosen): TableAnswers {
  const guesses = Object.entries(nameByCells(chosen))
  const doubted = guesses.filter(([, name]) => !chosen.wanted.amounts?.includes(name))
  const needed = nameNeeded(chosen).filter(([, name]) => doubted.every(([, other]) => other !== name))
  return Object.fromEntries([...needed, ...doubted])
}

/** What a report lacks, where one unread column has its words in most rows. Several programmes may be those that people get besides. */
function nameNeeded(chosen: Chosen): [parameter: string, name: string][] {
  const { wanted, columns, answers } = chosen
  if (!wanted.isStatusFinal) return []
  const open = columns.filter((one) => !one.sebagai && !one.isKnown && !(`kolom.${one.place}` in answers))
  const names = columns.map(({ sebagai }) => sebagai)
  return findLacking(wanted, names).flatMap((name): [string, string][] => {
    if (answers[`semua.${name}`] || guessForAll(chosen, name)) return []
    const isOwn = (text: string): boolean =>
      /\p{L}/u.test(text) && wanted.words?.[name]?.isKnown(text) === true
    const [only, second] = open.filter(({ judul, words, rows }) => {
      const isHeaded = findNames(splitHeading(judul), namer(wanted))[0]?.kolom === name
      const isPlain = isHeaded || words.length === 1 || name === wanted.status?.column
      return isPlain && sumRows(words.filter(({ text }) => isOwn(text))) * 2 > rows
    })
    return only && !second ? [[`kolom.${only.place}`, name]] : []
  })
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
    const isHarmless = name === 'nama' || name === 'nama_lengkap' || (isReport && !isVerdict(wanted, name))
    return isHarmless && name !== 'no_kk' && holdsLike(column, name, wanted)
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
  const mayHaveIt = columns.some(({ sebagai, doubts }) => sebagai === '' && doubts.includes(column))
  if (!isOnSheet(answers) || mayHaveIt) return null
  const { byTitle, months, forAll } = wanted
  const find = (texts: readonly string[]): string[] =>
    column === months?.column
      ? months.findTitled(texts)
      : texts.flatMap((text) => listTitled(text, byTitle?.[column] ?? (() => [])))
  const named = sheets.flatMap(({ titles, sheet, sections }) => {
    const own = find([...titles, sheet.nama])
    return own.length > 0 ? [...own, ...find(sections.map(({ text }) => text))] : ['']
  })
  const [only, other] = new Set(named)
  const isChoice = column === months?.column || forAll?.[column]?.some(({ nilai }) => nilai === only)
  return only && other === undefined && isChoice ? only : null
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

import { findMonth, readDateCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { RowResult, SheetField } from '../../platform/lib/formats/table/sheet.ts'
import {
  askQuestion,
  type TableAnswers,
  type TableChoice,
} from '../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { say } from '../../platform/lib/language.ts'
import { readCell } from '../penduduk/cells/cell.ts'
import { findBackground, isMeasured } from './background-columns.ts'
import { quoteWords, sumRows, tellColumn } from './table-choose.ts'
import { splitHeading } from './table-relatives.ts'
import { AGREEING, READ, SKIP } from './table-sheets.ts'
import {
  BY_VALUE,
  decidingCellFinder,
  DESCRIBES,
  describes,
  findValueAnswer,
  isAboutList,
  isFigure,
  listRemarks,
  listValues,
  OTHER_VALUES,
  type ValueGuess,
} from './table-splits.ts'
import { speaksAgainst } from './table-titles.ts'
import { hashWord } from './table-words.ts'

interface ValueDoor {
  /** What holds for a value that nobody has spoken about, if not that its rows take part. */
  guess?: ValueGuess | undefined
  /** What else a value may say of its rows. */
  meanings?: readonly TableChoice[]
}

const FEW_VALUES = 8
const FEW_REMARKS = 30
/** A form takes only so many. Values that are guessed or answered have a field all the same. */
const MOST_FIELDS = 1_000
const LONGEST_VALUE = 60
const LONG_NUMBER = /^\W*\d{10}/

/** A field `saring.<place>.<hash>` for each value of an unread column with few values; in other columns, for those that decide their rows. */
export function listValueFields(
  columns: readonly ChosenColumn[],
  door: ValueDoor,
  answers: TableAnswers = {},
): SheetField[] {
  const pilihan = [...offerTakingPart(), ...(door.meanings ?? [])]
  const fields: SheetField[] = []
  const background = findBackground(columns)
  for (const column of sortUnread(columns)) {
    const { place } = column
    const isFew = hasFewValues(column) && !background.has(place) && fields.length < MOST_FIELDS
    const whole = { [`saring.${place}`]: answers[`saring.${place}`] ?? '' }
    const own = [...Map.groupBy(listValues(column), ({ text }) => hashWord(text))].map(
      ([hash, same]): SheetField => {
        const word = { text: same[0]?.text ?? '', rows: sumRows(same) }
        const kata = quoteWords([word], 1, LONGEST_VALUE)
        const teks = say('tabel.saring.isi', { judul: tellColumn(column), kata, jumlah: word.rows })
        const bawaan = findValueAnswer(whole, place, hash) ?? door.guess?.(place, word.text) ?? READ
        const parameter = `saring.${place}.${hash}`
        return {
          ...askQuestion({ tentang: 'baris', parameter, teks, pilihan, bawaan }, answers),
          column: place,
          word,
        }
      },
    )
    // further values are folded, so those that decide come first
    const deciding = own.filter(({ bawaan, jawaban }) => bawaan !== READ || (jawaban ?? READ) !== READ)
    const offered = own.filter(({ word }) => isFew && (isAboutList(column) || !isMeasured(word?.text ?? '')))
    fields.push(...new Set([...deciding, ...offered]))
  }
  return fields
}

export function offerTakingPart(): TableChoice[] {
  return [READ, SKIP].map((nilai) => ({ nilai, label: say('tabel.nilai.ikut', { nilai }) }))
}

function sortUnread(columns: readonly ChosenColumn[]): ChosenColumn[] {
  // an export writes its verdict last
  return columns
    .filter(({ sebagai, isReplacing, filled }) => sebagai === '' && !isReplacing && filled > 0)
    .toSorted((a, b) => Number(isAboutList(b)) - Number(isAboutList(a)) || b.place - a.place)
}

/** In a short list, names and running numbers are few too, but never repeat. */
function hasFewValues(column: ChosenColumn): boolean {
  const { length } = listValues(column)
  if (listRemarks(column, false).length > 0) return length <= FEW_REMARKS
  if (length > FEW_VALUES || column.words.some(({ text }) => LONG_NUMBER.test(text))) return false
  return (length > 1 || column.isSample) && (length < column.rows || isAboutList(column))
}

/** The answers with which a file is read as these fields show it. An answer about a whole column is spelled out once a value differs from it. */
export function withValues(answers: TableAnswers, fields: readonly SheetField[]): TableAnswers {
  const all = { ...answers }
  for (const [place, own] of Map.groupBy(fields, ({ column }) => column)) {
    const whole = `saring.${place}`
    if (answers[whole] && own.every(({ jawaban, bawaan }) => (jawaban ?? bawaan) === bawaan)) continue
    delete all[whole]
    if (answers[whole]) all[whole] = BY_VALUE
    if (answers[whole]?.startsWith('hanya')) all[`${whole}.${OTHER_VALUES}`] = SKIP
    for (const { parameter, jawaban, bawaan } of own)
      if (answers[whole] || bawaan !== READ) all[parameter] = jawaban ?? bawaan ?? READ
  }
  return all
}

/** Returns a function that gives the result of a row which one of its values leaves out. `places`: the file's column of each cell. */
export function leftOutFinder(
  columns: readonly ChosenColumn[],
  answers: TableAnswers = {},
  guess?: ValueGuess,
): (row: { cells: readonly string[]; places: readonly number[] }) => RowResult | null {
  const byPlace = new Map(columns.map((column) => [column.place, column]))
  return ({ cells, places }) => {
    const names = places.map((place) => byPlace.get(place)?.sebagai ?? '')
    const found = decidingCellFinder(answers, names, places, guess)(cells)
    const column = found && [SKIP, AGREEING].includes(found.said) && byPlace.get(places[found.at] ?? -1)
    if (!column) return null
    const value = readCell(cells[found.at] ?? '').slice(0, LONGEST_VALUE)
    // a tick, a "tidak" or a number says nothing without its heading
    const text = /\p{L}{6}|\p{L} \p{L}/u.test(value)
      ? value
      : `${tellColumn(column)} ${quoteWords([{ text: value, rows: 1 }])}`
    return { kind: 'keluar', text, columns: [column.place] }
  }
}

/** The unread columns with few values that may say who takes part. A remark in every row divides nothing, but may speak against all. */
export function listDividing(columns: readonly ChosenColumn[]): ChosenColumn[] {
  const background = findBackground(columns)
  const isIdle = (one: ChosenColumn): boolean =>
    background.has(one.place) || numbersPlaces(one) || statesBackground(one)
  return sortUnread(columns.filter((one) => !isIdle(one) && hasFewValues(one))).filter(
    (one) =>
      listRemarks(one, false).length > 0 || (listValues(one).length > 1 && !describes(one) && !isFigure(one)),
  )
}

const WEEKDAY = /^(senin|selasa|rabu|kamis|jum.?at|sabtu|minggu|ahad)$/
const OF_TIME = /^(hari|bulan|jam|pukul|pagi|siang|sore|malam|wib|wita|wit|dan|s\/?d)$/

/** "Senin", "Kamis pagi", "Maret 2026", "Pukul 08.00". */
export function namesTime(text: string): boolean {
  const words = text.toLowerCase().match(/\p{L}[\p{L}'’]*/gu) ?? []
  return (
    words.length > 0 && words.every((word) => WEEKDAY.test(word) || OF_TIME.test(word) || findMonth(word) > 0)
  )
}

/** Every row has a day or time, a score, a birthplace, or the key of a ward or a relation. A gap may be a verdict. */
function statesBackground(column: ChosenColumn): boolean {
  const texts = listValues(column).map(({ text }) => text)
  if (isAboutList(column) || texts.includes('') || [column.judul, ...texts].some(speaksAgainst)) return false
  const heading = splitHeading(column.judul).join(' ')
  const table = /^(.+?)s? id$/.exec(heading)?.[1] ?? ''
  if (heading.endsWith(' lahir') || DESCRIBES.test(table) || table.includes('hubungan')) return true
  return texts.every(
    (text) => /^\d+[.,]\d+$/.test(text) || readDateCell(text, 'hari') !== null || namesTime(text),
  )
}

/** Its values differ only in the number of a ward or hamlet. */
function numbersPlaces(column: ChosenColumn): boolean {
  const values = listValues(column)
  const [stem = '', other] = new Set(values.map(({ text }) => text.replace(/\P{L}+/gu, ' ').trim()))
  return (
    values.length > 1 &&
    other === undefined &&
    !isAboutList(column) &&
    DESCRIBES.test(stem) &&
    !speaksAgainst(stem)
  )
}

/** The commonest values of a column, with their counts. */
export function formatValues(column: ChosenColumn): string {
  const values = listValues(column)
  const counted = values.slice(0, FEW_VALUES).map((word) => `${quoteWords([word])} (${word.rows})`)
  return counted.join(', ') + (values.length > FEW_VALUES ? ', …' : '')
}

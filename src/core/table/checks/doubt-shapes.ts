import type { SheetField } from '../../../platform/lib/formats/table/sheet.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import type { ChosenColumn, Word } from '../../../platform/lib/formats/table/table-reading.ts'
import { readDesilCell } from '../../penduduk/desil.ts'
import { sumRows } from '../table-choose.ts'
import type { Layout } from '../table-layout.ts'
import { READ } from '../table-sheets.ts'
import { isUsual, listValues } from '../table-splits.ts'
import { hashWord } from '../table-words.ts'
import { listRivalHalves, sampleColumns } from './pair-columns.ts'
import { isRecalled, type Recalled } from './remember-checks.ts'
import { DISMISSED } from './row-checks.ts'
import { SHAPE_ANSWER, type ShapeHold } from './shape-holds.ts'

/** A sheet as its door reads it. */
export interface ShapedSheet {
  layout: Layout
  columns: readonly ChosenColumn[]
  /** The sender's own answers. */
  said: TableAnswers
  recalled: Recalled
  /** The columns that a layout of `data/layouts` knows. */
  explained: readonly number[]
}

/** What a door needs and lacks. Several `names` stand side by side. */
export interface LackingColumn {
  names: readonly string[]
  fits(text: string): boolean
}

/** What a door that moves aid or money makes of its unread values. */
export interface ValueDoubts {
  /** The columns with few values. */
  dividing: readonly ChosenColumn[]
  /** Their fields. One that does not say "takes part" has decided its rows already. */
  fields: readonly SheetField[]
  /** In any column: a value that seems to speak against its row. */
  isAgainst?(column: ChosenColumn, text: string): boolean
  isUnderstood?(column: ChosenColumn, text: string): boolean
}

/** The values that may say who takes part, and that nobody has confirmed. */
export function doubtValues(
  { columns, said, recalled, explained }: ShapedSheet,
  door: ValueDoubts,
): ShapeHold[] {
  if (said[SHAPE_ANSWER.values] === DISMISSED) return []
  const decided = new Set(
    door.fields.flatMap(({ parameter, bawaan, jawaban }) => ((jawaban ?? bawaan) === READ ? [] : parameter)),
  )
  return columns.flatMap((column) => {
    const { place, sebagai, isReplacing } = column
    if (sebagai !== '' || isReplacing || said[`saring.${place}`]) return []
    const isAgainst = ({ text }: Word): boolean => door.isAgainst?.(column, text) ?? false
    const isPlain = (word: Word): boolean =>
      !isAgainst(word) &&
      (isAgreeing(word) || isDesil(word) || (door.isUnderstood?.(column, word.text) ?? false))
    const isFew = door.dividing.some((one) => one.place === place) && !explained.includes(place)
    // a gap among ticks says no, and one among remarks says nothing
    const isTicked =
      !column.words.every(isGap) && column.words.every((word) => isGap(word) || isAgreeing(word))
    const values = isFew
      ? listValues(column).filter((word) => (isGap(word) ? isTicked : !isPlain(word)))
      : column.words.filter(isAgainst)
    return [...new Set(values.map(({ text }) => hashWord(text)))].flatMap((hash): ShapeHold | [] => {
      const parameter = `saring.${place}.${hash}`
      const isSettled = said[parameter] || decided.has(parameter) || isRecalled(recalled, column, hash)
      return isSettled ? [] : { check: 'isi', place, about: [hash] }
    })
  })
}

/** Exports write a dash into an empty cell. */
export function isGap({ text }: Word): boolean {
  return /^[-–—]*$/.test(text)
}

/** "Desil 2" says by itself what it is. */
export function isDesil({ text }: Word): boolean {
  return /^desil/i.test(text) && readDesilCell(text) !== null
}

/** A bare number may be a verdict's code. */
export function isAgreeing(word: Word): boolean {
  return /^[✓✔√v]$/iu.test(word.text) || (/\p{L}{2}/u.test(word.text) && isUsual(word))
}

/** The unread columns whose cells have the shape of something that the door lacks. */
export function doubtLacking(
  { columns, said, recalled, explained }: ShapedSheet,
  lacking: readonly LackingColumn[],
): ShapeHold[] {
  const isOpen = (column: ChosenColumn): boolean =>
    said[SHAPE_ANSWER.column(column.place)] !== DISMISSED &&
    !explained.includes(column.place) &&
    !isRecalled(recalled, column, 'kolom')
  const unread = columns.filter(({ sebagai, isReplacing }) => sebagai === '' && !isReplacing)
  return lacking.flatMap((one) => {
    const fitting = unread.filter(
      ({ words }) => sumRows(words.filter(({ text }) => one.fits(text))) * 2 > sumRows(words),
    )
    return fitting
      .filter(({ place }) => one.names.every((_, n) => fitting.some((next) => next.place === place + n)))
      .filter(isOpen)
      .map(({ place }): ShapeHold => ({ check: 'kolom', place, about: one.names }))
  })
}

/** The unread NIKs and names that may belong to the name or the NIK that is read. */
export function doubtPairs({ layout, columns, said, recalled, explained }: ShapedSheet): ShapeHold[] {
  if (said[SHAPE_ANSWER.pair] === DISMISSED) return []
  const names = layout.headings.map((_, n) => columns.find(({ place }) => place === n)?.sebagai ?? '')
  return listRivalHalves(sampleColumns(layout, names)).flatMap(({ place, as }): ShapeHold | [] => {
    const column = columns.find((one) => one.place === place)
    const isKnown = !column || column.isReplacing || explained.includes(place)
    return isKnown || isRecalled(recalled, column, 'pasangan')
      ? []
      : { check: 'pasangan', place, about: [as] }
  })
}

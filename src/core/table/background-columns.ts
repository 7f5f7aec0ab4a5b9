import { readDateCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { dropOwner, splitHeading } from './table-relatives.ts'
import { isAboutList } from './table-splits.ts'
import { speaksAgainst } from './table-titles.ts'

const LEAST_BANDS = 3
/** Two words may be a yes and a no. */
const LEAST_NAMES = 3
const RANGE = /\b\d{1,2} ?[-–] ?\d{1,2}\b|[<>≤≥] ?\d|\d\+/
/** A short word may be a tick or a code. */
const NAME = /^\p{L}[\p{L} .,'’]{3,}$/u

/** The places of the columns that by their shape are no status: relatives' names, and a run of bands such as ages. */
export function findBackground(columns: readonly ChosenColumn[]): Set<number> {
  const ranges = columns.filter(({ judul }) => RANGE.test(judul))
  const runs = Map.groupBy(ranges, ({ judul }) => judul.replace(/\P{L}+/gu, '').toLowerCase())
  const bands = [...runs.values()].filter(({ length }) => length >= LEAST_BANDS).flat()
  return new Set([...bands, ...columns.filter(namesRelatives)].map(({ place }) => place))
}

/** Its heading is only a relative, and every row has a name. */
function namesRelatives(column: ChosenColumn): boolean {
  const { judul, words, filled, rows } = column
  const rest = dropOwner(judul).trim()
  const isOwned = rest !== splitHeading(judul).join(' ') && ['', 'nama'].includes(rest)
  if (!isOwned || filled < rows || words.length < LEAST_NAMES || isAboutList(column)) return false
  return words.every(({ text }) => NAME.test(text) && !speaksAgainst(text))
}

/** A day, an amount, or the number of a ward or a letter. A gap, a nought, a short code or a year may be a status. */
export function isMeasured(text: string): boolean {
  if (!/[1-9]/.test(text) || text.replace(/\D/g, '').length < 3 || /^20\d\d$/.test(text)) return false
  const isNumber = /^(rp)?[^\p{L}]+$/iu.test(text) || /^\S[^\s/]*\/\S[^\s/]*\/\S+$/.test(text)
  return isNumber || readDateCell(text, 'hari') !== null
}

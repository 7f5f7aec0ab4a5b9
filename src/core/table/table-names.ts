import type { SeenColumn } from '../../platform/lib/formats/table-reading.ts'
import { findRelatives } from './table-relatives.ts'

const NAME = /^\p{L}[\p{L} .,'’()-]{2,}$/u
const SAYS_NAME = /nama|name|\bnm/i
const ABOUT_OTHER =
  /alamat|tempat|dusun|desa|\bkel(urahan)?\b|\bkec|\bkab|\bpro[pv]|\bket|catatan|alasan|status|kerja|program|nama bank/i
/** With fewer rows, any column has different cells. */
const FEWEST_ROWS = 3

/** Whether a column that is not read may hold the names of the rows' people: words that hardly repeat. */
export function holdsNames({ judul, words, rows, filled }: SeenColumn): boolean {
  if (findRelatives([judul])[0] || ABOUT_OTHER.test(judul.replaceAll('_', ' '))) return false
  const names = words.filter(({ text }) => NAME.test(text))
  if (names.length * 2 <= words.length || filled * 2 < rows) return false
  const commonest = words[0]?.rows ?? 0
  if (SAYS_NAME.test(judul)) return commonest <= Math.max(1, filled / 2)
  return filled >= FEWEST_ROWS && commonest <= Math.max(1, filled / 10)
}

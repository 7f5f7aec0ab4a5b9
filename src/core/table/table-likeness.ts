import type { SeenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import type { NameOf } from '../../platform/lib/formats/table/table-head.ts'
import { findRelatives, splitHeading } from './table-relatives.ts'
import { type Columns, namer } from './table-columns.ts'
import { isNumber } from './table-layout.ts'
import { DESCRIBES } from './table-splits.ts'

const NAME = /^\p{L}[\p{L} .,'’()-]{2,}$/u
const SAYS_NAME = /nama|name|\bnm/i
export const ABOUT_OTHER =
  /alamat|tempat|dusun|desa|\bkel(urahan)?\b|\bkec|\bkab|\bpro[pv]|\bket|catatan|alasan|status|kerja|program|nama bank/i
/** With fewer rows, any column has different cells. */
const FEWEST_ROWS = 3
const LONGEST_NAME = 6
const RUPIAH = /^rp\W*\d|^[1-9]\d{1,2}[.,]?000$|^[1-9][.,]?\d{3}[.,]?000$/i
/** Rupiah that are not the aid. */
export const OF_BALANCE = /saldo|balance|biaya|\bfee\b/i

export function isRupiah(text: string): boolean {
  return RUPIAH.test(text)
}

/** Whether a column that is not read may hold the names of the rows' people: words that hardly repeat. */
export function holdsNames({ judul, words, rows, filled }: Omit<SeenColumn, 'orders' | 'isSample'>): boolean {
  if (findRelatives([judul])[0] || ABOUT_OTHER.test(judul.replaceAll('_', ' '))) return false
  const names = words.filter(({ text }) => NAME.test(text))
  if (names.length * 2 <= words.length || filled * 2 < rows) return false
  const commonest = words[0]?.rows ?? 0
  if (SAYS_NAME.test(judul)) return commonest <= Math.max(1, filled / 2)
  return filled >= FEWEST_ROWS && commonest <= Math.max(1, filled / 10)
}

/**
 * Whether a column has an amount more often than the one which is read: what was received, beside what was due.
 * A column with nothing but zeros counts only if its heading names an amount (`isHeaded`).
 */
export function holdsOtherAmounts({ words }: SeenColumn, read: SeenColumn, isHeaded: boolean): boolean {
  const amounts = words.filter(({ text }) => RUPIAH.test(text) || text === '0')
  const known = new Map(read.words.map(({ text, rows }) => [text, rows]))
  return (
    (isHeaded || amounts.some(({ text }) => text !== '0')) &&
    amounts.some(({ text, rows }) => rows > (known.get(text) ?? 0))
  )
}

/** The longest runs of words that are names of ours. */
export function findNames<C extends string>(
  words: readonly string[],
  nameOf: NameOf<C>,
): { kolom: C; from: number; to: number }[] {
  const names = []
  for (let from = 0; from < words.length; from += 1)
    for (let to = Math.min(words.length, from + LONGEST_NAME); to > from; to -= 1) {
      const kolom = nameOf(words.slice(from, to).join(''))
      if (kolom === '') continue
      names.push({ kolom, from, to })
      from = to - 1
      break
    }
  return names
}

/** The optional columns that an unread one looks like: by the first words of its heading, or by its cells. */
export function findAlike<C extends string>(seen: SeenColumn, wanted: Columns<C>): C[] {
  const heading = DESCRIBES.test(seen.judul) ? [] : splitHeading(seen.judul.replace(/^\P{L}+/u, ''))
  const begins = findNames(heading, namer(wanted)).find(({ from }) => from === 0)?.kolom
  return (wanted.others ?? []).filter((one) => one === begins || holdsLike(seen, one, wanted))
}

/** Whether its cells look like those of the column `name`. */
export function holdsLike<C extends string>(seen: SeenColumn, name: C, wanted: Columns<C>): boolean {
  const isMost = (test: (text: string) => boolean): boolean =>
    seen.words.filter(({ text }) => test(text)).length * 2 > seen.words.length
  const list = wanted.words?.[name]
  // a column of one programme is ticked with its name
  if (list?.isKnown(seen.judul)) return false
  // without the name, a stranger's row would pass under a known number
  if (name === 'nama' || name === 'nama_lengkap') return holdsNames(seen)
  if (name === 'no_kk') return !/nik|ktp|rek|kks/i.test(seen.judul) && isMost(isNumber)
  if (name === 'jumlah') return isMost((text) => RUPIAH.test(text))
  return list !== undefined && !list.isFreeText && isMost((text) => /\p{L}/u.test(text) && list.isKnown(text))
}

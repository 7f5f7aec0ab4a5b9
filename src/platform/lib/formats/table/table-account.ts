import { sum } from '../../sum.ts'
import { formatAngka } from '../../words/format.ts'
import type { TableFile } from './table-file.ts'
import type { RowKind } from './table-rows.ts'

/** Why a row is read or not. `lembar_lain`: it stands on a sheet that is not read. `induk`: it is joined to its members' rows. */
export type RowFate =
  | Exclude<RowKind, 'kosong'>
  | 'tersembunyi'
  | 'dicoret'
  | 'disaring'
  | 'bagian_lain'
  | 'induk'
  | 'lembar_lain'

/** What became of everything in a file. Each row that is not empty is counted once in `rows`. */
export interface Account {
  format: TableFile['format']
  sheets: { nama: string; rows: number; isHidden: boolean; isRead: boolean; isJoined?: boolean }[]
  rows: Partial<Record<RowFate, number>>
  /** Hidden rows that were read like the others. */
  hidden: number
  /** `sebagai`: what the column is read as; '' for one that is not read. */
  columns: { judul: string; sebagai: string; filled: number; isHidden: boolean }[]
  /** Words that are not understood, and in how many rows. */
  words: { kolom: string; kata: string; rows: number }[]
  notes: string[]
}

/** The rows that are not read, in words. */
const FATES: readonly (readonly [RowFate, string])[] = [
  ['judul', 'judul'],
  ['nomor', 'hanya berisi nomor urut'],
  ['jumlah', 'baris jumlah'],
  ['tanda_tangan', 'tanda tangan'],
  ['catatan', 'catatan'],
  ['tersembunyi', 'tersembunyi dan tidak dibaca'],
  ['dicoret', 'dicoret dan tidak dibaca'],
  ['disaring', 'tidak dibaca menurut isi sebuah kolom'],
  ['bagian_lain', 'di bagian yang tidak dibaca'],
  ['induk', 'digabung ke baris anggotanya'],
  ['lembar_lain', 'di lembar yang tidak dibaca'],
]
const WORDS_TOLD = 30

/** The account in sentences for officers. `noun`: what a row of data is. */
export function tellAccount(account: Account, noun = 'baris data'): string[] {
  const { rows, hidden, sheets, columns, words, notes } = account
  const total = sum(Object.values(rows))
  const others = FATES.flatMap(([fate, text]) => (rows[fate] ? [`${sayCount(rows[fate])} ${text}`] : []))
  const told = [`${sayCount(total)} baris: ${[`${sayCount(rows.isi ?? 0)} ${noun}`, ...others].join(', ')}.`]
  if (hidden > 0)
    told.push(`${sayCount(hidden)} baris tersembunyi (oleh saringan atau disembunyikan) ikut dibaca.`)
  if (sheets.length > 1)
    for (const { nama, rows: count, isHidden, isRead, isJoined } of sheets) {
      const how = isRead ? 'dibaca' : isJoined ? 'digabung ke lembar anggotanya' : 'tidak dibaca'
      const fate = count === 0 ? 'kosong' : `${how} (${sayCount(count)} baris)`
      told.push(`Lembar ${isHidden ? 'tersembunyi ' : ''}"${nama}" ${fate}.`)
    }
  const name = ({ judul, isHidden }: Account['columns'][number]) =>
    `"${judul}"${isHidden ? ' (tersembunyi)' : ''}`
  const read = columns.filter(({ sebagai }) => sebagai !== '')
  const unread = columns.filter(({ sebagai, filled }) => sebagai === '' && filled > 0)
  const readAs = read.map((one) =>
    one.judul === one.sebagai ? name(one) : `${name(one)} sebagai ${one.sebagai}`,
  )
  if (read.length > 0) told.push(`Kolom yang dibaca: ${readAs.join(', ')}.`)
  if (unread.length > 0) told.push(`Kolom berisi yang tidak dibaca: ${unread.map(name).join(', ')}.`)
  for (const { kolom, kata, rows: count } of words.slice(0, WORDS_TOLD))
    told.push(`Kata "${kata}" di kolom ${kolom} tidak dikenal (${sayCount(count)} baris).`)
  if (words.length > WORDS_TOLD)
    told.push(`Masih ada ${sayCount(words.length - WORDS_TOLD)} kata lain yang tidak dikenal.`)
  return [...told, ...notes]
}

export function sayCount(count: number): string {
  return formatAngka('id', count)
}

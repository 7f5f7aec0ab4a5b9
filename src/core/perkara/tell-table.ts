import { Type } from 'typebox'
import { type Account, tellAccount } from '../../platform/lib/formats/table-account.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Section } from './look.ts'
import type { RowPlace } from './table-gather.ts'

const FIRST_ROWS = 10
const MOST_TOLD = 100

/** In what an act hands over: the account of its file for programs, which see no preview. */
export const RINCIAN = { rincian: Type.Optional(Type.String()) }

/** Nothing for a plain table, of which every row but the head and every column was read. */
export function handAccount(account: Account): { rincian?: string } {
  const { rows, hidden, columns, words, notes } = account
  const isPlain =
    Object.entries(rows).every(([fate, count]) => fate === 'isi' || (fate === 'judul' && count === 1)) &&
    columns.every(({ sebagai, filled, isHidden }) => filled === 0 || (sebagai !== '' && !isHidden)) &&
    hidden + words.length + notes.length === 0
  return isPlain ? {} : { rincian: tellAccount(account).join('\n') }
}

/** How a file was read, for the page before anything is stored. `more`: further sentences. */
export function accountSection(account: Account, more: readonly string[] = []): Section {
  return { title: 'Isi berkas', rows: [...tellAccount(account), ...more].map((text) => [{ text }]) }
}

/** The first rows as they were understood. */
export function firstRowsSection<R extends RowPlace>(
  columns: readonly string[],
  rows: readonly R[],
  cellsOf: (row: R) => readonly string[],
): Section {
  return {
    title:
      rows.length > FIRST_ROWS ? `${FIRST_ROWS} baris pertama, seperti yang dibaca` : 'Seperti yang dibaca',
    columns: ['Baris', ...columns],
    rows: rows.slice(0, FIRST_ROWS).map((row) => [tellPlaces([row]), ...cellsOf(row)]),
  }
}

/** `3, 8, 12`, or `3 (Dusun 1), 8 (Dusun 2)`: the first of them, and how many more there are. */
export function tellPlaces(rows: readonly RowPlace[]): string {
  const more = rows.length > MOST_TOLD ? `, dan ${rows.length - MOST_TOLD} baris lain` : ''
  const told = rows
    .slice(0, MOST_TOLD)
    .map(({ baris, lembar }) => (lembar === '' ? baris : `${baris} (${lembar})`))
  return told.join(', ') + more
}

/** A sentence about rows that are left out, if there are any. */
export function tellSkipped(rows: readonly RowPlace[], why: string): string[] {
  return rows.length === 0
    ? []
    : [`${formatAngka('id', rows.length)} baris dilewati, karena ${why}: baris ${tellPlaces(rows)}.`]
}

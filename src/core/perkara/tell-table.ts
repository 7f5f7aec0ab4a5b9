import { type Static, type TObject, Type } from 'typebox'
import { serializeFault } from '../../platform/lib/fields/field-fault.ts'
import { type Account, tellAccount } from '../../platform/lib/formats/table/table-account.ts'
import { say } from '../../platform/lib/language.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Section } from './look.ts'
import { isHold, listFaults, type WrongRow } from '../table/read-table.ts'
import { sayColumn } from '../table/table-columns.ts'
import type { RowPlace } from '../table/table-gather.ts'
import type { Reading } from '../table/table-reading.ts'
import { READ } from '../table/table-sheets.ts'
import { tellColumn } from '../table/table-choose.ts'
import { isMasked } from '../../platform/lib/fields/nik.ts'

const MOST_TOLD = 100
const LONGEST_CELL = 40

/** In what an act hands over: the account of its file for programs, which see no preview. */
export const FILE_ACCOUNT = { rincian: Type.Optional(Type.String()) }

/** Nothing for a plain table, of which every row but the head and every column was read. */
export function handAccount(account: Account): { rincian?: string } {
  const { rows, hidden, columns, words, notes } = account
  const isPlain =
    Object.entries(rows).every(([fate, count]) => fate === 'isi' || (fate === 'judul' && count === 1)) &&
    columns.every(({ sebagai, filled, isHidden }) => filled === 0 || (sebagai !== '' && !isHidden)) &&
    hidden + words.length + notes.length === 0
  return isPlain ? {} : { rincian: tellAccount(account).join('\n') }
}

/** In what an act hands over, when wrong rows were skipped: how many, which, and for programs each cell as an error would name it. */
export const WRONG_ROWS = {
  jumlah_keliru: Type.Optional(Type.Integer()),
  baris_keliru: Type.Optional(Type.String()),
  baris_ditahan: Type.Optional(Type.String({ description: 'Those of them that a check holds, and why.' })),
  isian_keliru: Type.Optional(Type.Record(Type.String(), Type.String())),
}

/** In what an act hands over: the rows that were left out because their name is a stranger's. */
export const MISNAMED = { baris_nama_lain: Type.Optional(Type.String()) }

export function handMisnamed(rows: readonly RowPlace[]): { baris_nama_lain?: string } {
  return rows.length > 0 ? { baris_nama_lain: tellPlaces(rows) } : {}
}

/** What pages don't show of a result, because their preview has said it. */
export const FOR_PROGRAMS: readonly string[] = ['rincian', 'isian_keliru', 'daftar_temuan']

export function handWrong(wrong: readonly WrongRow[]): Static<TObject<typeof WRONG_ROWS>> {
  if (wrong.length === 0) return {}
  const faults = listFaults(wrong).map(([name, galat]) => [name, serializeFault(galat)] as const)
  const holds = wrong.flatMap((row) =>
    row.faults.flatMap((fault) => (isHold(fault.galat) ? { ...row, ...fault } : [])),
  )
  const held = [...Map.groupBy(holds, formatCellFault)].map(([why, rows]) => `${tellPlaces(rows)}: ${why}.`)
  return {
    jumlah_keliru: wrong.length,
    baris_keliru: tellPlaces(wrong),
    ...(held.length > 0 && { baris_ditahan: held.join(' ') }),
    isian_keliru: Object.fromEntries(faults),
  }
}

/** What became of a file's rows and sheets, for the page before anything is stored; its columns have a table. `more`: further sentences. */
export function accountSection(account: Account, more: readonly string[] = []): Section {
  return toldSection([...tellAccount({ ...account, columns: [] }), ...more])
}

export function toldSection(told: readonly string[]): Section {
  return { title: 'Isi berkas', rows: told.map((text) => [{ text }]) }
}

/** The rows that are left out for their faults, if there are any. */
export function wrongSections(wrong: readonly WrongRow[]): Section[] {
  if (wrong.length === 0) return []
  const alike = Map.groupBy(
    wrong.flatMap((row) => row.faults.map((fault) => ({ ...row, ...fault }))),
    ({ column, cell, galat }) => `${column} ${hasMask(column, cell)} ${serializeFault(galat)}`,
  )
  const rows = [...alike.values()].slice(0, MOST_TOLD).flatMap((same) =>
    same.slice(0, 1).map(({ column, cell, galat }) => {
      return [
        tellPlaces(same),
        sayColumn({}, column),
        cell.slice(0, LONGEST_CELL) || '(kosong)',
        formatCellFault({ column, cell, galat }),
      ]
    }),
  )
  const title = `${formatAngka('id', wrong.length)} baris keliru akan dilewati`
  return [
    {
      title,
      columns: ['Baris', 'Kolom', 'Contoh isinya', 'Yang perlu diperbaiki'],
      rows,
      besideSheet: 'omitted',
    },
  ]
}

export function formatCellFault({ column, cell, galat }: WrongRow['faults'][number]): string {
  const { key, ...values } = typeof galat === 'string' ? { key: galat } : galat
  return hasMask(column, cell) ? say('tabel.disamarkan') : say(key, values)
}

function hasMask(column: string, cell: string): boolean {
  return (column === 'nik' || column === 'no_kk') && isMasked(cell)
}

/** How the columns, words and sheets are read, for an officer who can't change it: the second one, or who signs. */
export function readingSection({ wanted, columns, questions }: Reading): Section {
  const read = columns
    .filter(({ sebagai, filled }) => sebagai !== '' || filled > 0)
    .map((column) => {
      const { sebagai, note } = column
      if (sebagai === '')
        return [tellColumn(column), (column.isReplacing && note) || say('tabel.tidak_dibaca')]
      return [tellColumn(column), [sayColumn(wanted, sebagai), note].filter(Boolean).join('. ')]
    })
  const telling = questions.filter(
    (one) => !('word' in one && one.bawaan === READ && (one.jawaban ?? READ) === READ),
  )
  const answered = telling.map(({ teks, pilihan, jawaban, bawaan }) => {
    const value = jawaban ?? bawaan ?? ''
    return [teks, pilihan.find(({ nilai }) => nilai === value)?.label ?? value]
  })
  return { title: say('bacaan'), rows: [...read, ...answered] }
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

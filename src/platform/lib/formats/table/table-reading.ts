import { say } from '../../language.ts'
import type { DateOrder } from './cell-values.ts'
import type { RowFate } from './table-account.ts'
import type { TableChoice, TableQuestion } from './table-question.ts'

/** How a file is read, at any door: what the chooser shows, and what its answers change. */
export interface TableReading<C extends string = string> {
  columns: readonly ChosenColumn<C>[]
  /** What a column can be read as, besides "not read". */
  choices: readonly TableChoice[]
  questions: readonly TableQuestion[]
}

export type Word = { text: string; rows: number }

/** What a column of a file holds, in the rows that were looked at. */
export interface SeenColumn {
  judul: string
  rows: number
  filled: number
  /** Its most frequent cells first. */
  words: readonly Word[]
  /** The orders of day and month that its dates show. */
  orders: readonly DateOrder[]
  /** The file has further rows. */
  isSample: boolean
}

export interface ChosenColumn<C extends string = string> extends SeenColumn {
  /** Its number among the file's columns, from 0. The parameter `kolom.<place>` says what it is. */
  place: number
  /** '' for a column that is not read. */
  sebagai: C | ''
  isHidden: boolean
  /** It is read in place of another column, in the rows that fill it. */
  isReplacing?: boolean
  /** It is not stored, but names the list's programme, or leaves out, holds or marks rows. */
  decides?: 'program' | 'baris'
  /** A short remark, such as what reading it so does. */
  note?: string
}

/** What a reading leaves out. */
export interface LeftOut {
  /** The first skipped rows of each kind. Their text may name people: only the sender sees it. */
  rows: { fate: Exclude<RowFate, 'isi' | 'induk'>; baris: number; lembar: string; text: string }[]
  /** The NIKs that are read, and such numbers in unread columns and in skipped rows. */
  nik: { read: number; inColumns: number; inRows: number }
}

export function tellNikCount(nik: LeftOut['nik']): string[] {
  const jumlah = nik.read + nik.inColumns + nik.inRows
  if (jumlah === 0) return []
  return [
    say('pratinjau.nik', { ...nik, jumlah }),
    ...(jumlah > nik.read ? [say('pratinjau.nik_lain', nik)] : []),
  ]
}

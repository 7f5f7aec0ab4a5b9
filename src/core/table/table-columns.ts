import type { Door } from '../../platform/lib/formats/table/named-layout.ts'
import { headingKey } from '../../platform/lib/formats/table/table-head.ts'
import type { TableChoice } from '../../platform/lib/formats/table/table-question.ts'
import { findWords } from '../../platform/lib/language.ts'
import type { SeenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import type { Footnote } from './table-footnotes.ts'
import type { ListKind } from './table-titles.ts'

/** What a kind of table has, in any order. The chooser, the questions and the API's parameters follow from it. */
export interface Columns<C extends string = string> {
  columns: readonly C[]
  /** Columns that may be missing; their cells are then ''. */
  others?: readonly C[]
  /** Other headings for a column, as `headingKey` writes them, with spaces between them. */
  headings?: Partial<Record<NoInfer<C>, string>>
  /** A row that names so many columns can be the head. By default, as many as are needed. */
  leastNamed?: number
  /** For a heading that `headings` doesn't list. */
  nameOf?(heading: string): NoInfer<C> | ''
  /** Its named layouts, and those that offices keep. */
  door?: Door
  /** Any of these does in place of a column that is needed. */
  instead?: Partial<Record<NoInfer<C>, readonly NoInfer<C>[]>>
  /** Of several columns with this meaning the first is read, because they say the same in different ways: a code and a name. */
  takesFirst?: readonly NoInfer<C>[]
  /** A file may have these several times, each with its own cells. A row's cells are then joined. */
  many?: readonly NoInfer<C>[]
  /** The column of each family's head, and that of a row's own name, which it is in a list with one row a family. */
  heads?: { column: NoInfer<C>; own: NoInfer<C> }
  /** What can be given once for a file that lacks the column, with its choices; none for a free text. */
  forAll?: Partial<Record<NoInfer<C>, readonly TableChoice[]>>
  /** Which of those choices a phrase of a title names. */
  byTitle?: Partial<Record<NoInfer<C>, (key: string) => readonly string[]>>
  months?: Months<NoInfer<C>>
  /** The columns that hold words of a list. The sender maps those that are not known. */
  words?: Partial<Record<NoInfer<C>, Words<NoInfer<C>>>>
  /** Its columns that start or stop aid. */
  verdict?: Verdict<NoInfer<C>>
  /** Standing on the list gives somebody aid, so a column that divides it may say which rows count. */
  grants?: boolean
  /** Where a column states each row's status, a remark, a note or a title changes no row by itself. */
  isStatusFinal?: boolean
  /** Does the door itself understand this cell of an unread column? Other remarks are noted as assumed. */
  knowsRemark?(cell: string, heading: string): boolean
  /** By these a sheet leaves rows out, until its sender says otherwise. */
  refusals?: Refusals
  /** A sheet's name or title that speaks against all who stand on it. Without a verdict's column, `forAll` of its first is asked. */
  against?: RegExp
  /** Does a filled cell say that its person gets nothing? Such a row agrees with a title like "Meninggal", and is read under it. */
  isOut?(column: NoInfer<C> | '', cell: string): boolean
  /** Its column of statuses: those that the sender can give to rows under a title or with a note, and to empty cells. */
  status?: { column: NoInfer<C>; choices: readonly TableChoice[]; blank?: readonly TableChoice[] }
  /** The columns of days, whose order of day and month is asked where a file has both. */
  dates?: readonly NoInfer<C>[]
  /** Optional columns of rupiah among those of `forAll`. */
  amounts?: readonly NoInfer<C>[]
  /** A page warns of a list that looks like one of these. */
  mistakenFor?: readonly ListKind[]
  /** Only the first sheet with the columns is read, unless the sender chooses others. */
  isFirstSheet?: boolean
  /** The file may be larger than other forms take. The questions of such a file come from so many rows. */
  sampleRows?: number
}

/** Whether an unread cell, or a note about the people with these names, says that they get nothing. */
export interface Refusals {
  inColumn(judul: string): (cell: string) => boolean
  inNote(note: Footnote, nama: string): boolean
}

/** The column that says which months a row is for. */
interface Months<C extends string> {
  column: C
  /** The periods that the titles of a list name. */
  findTitled(titles: readonly string[]): string[]
  /** Does this cell name no month for that programme, as a year does, or a stage of monthly aid? */
  isVague(cell: string, judul: string, program: string): boolean
}

export interface Words<C extends string> {
  isKnown(word: string): boolean
  /** The choice that a sheet fills in for an unknown word. */
  guess?(word: string, judul: string): string | null
  /** Their values are known words. None: the sender writes a known word. */
  choices: readonly TableChoice[]
  /** Whether the words count in a file with these columns; by default they do. */
  isRead?(names: readonly (C | '')[]): boolean
  /** They are remarks, which may name somebody: no layout keeps them. */
  isFreeText?: boolean
}

/** A column that starts or stops aid is read only under a whole known heading, or where the sender names it. */
export interface Verdict<C extends string> {
  /** Those that say a row's status. */
  columns: readonly C[]
  /** Those that only bear on it, such as a remark. */
  others: readonly C[]
  /** Those that say which programme a row is about. Even a sheet asks about a column that may be one. */
  programs?: readonly C[]
  /** What a column that is not read may be. A program is then asked, without a default. `named`: what a part of its heading says. */
  doubt(column: SeenColumn, file: { named: C | ''; names: readonly (C | '')[] }): readonly C[]
  /** What becomes of the `jumlah` rows whose cells `kata` are `isOut`, in a sentence. */
  tellOut(counted: { kata: string; jumlah: number }): string
  /** For a column that acts by being filled or empty. `words`: that sentence, or ''. */
  effect?(column: SeenColumn, as: C, words: string): string
  /** What an office keeps about these columns holds only for files with the same scope: one file may speak of several programmes. */
  scope?: string
}

/** The answer for a column that is not read, and for a word that stays as it is. */
export const UNREAD = '-'

/** How offices head the columns that many tables have. */
const HEADINGS: Readonly<Record<string, string>> = {
  nik: 'nonik nomornik nikktp noktp nomorktp nikpenerima nikpm nikkpm nikpeserta nikpenduduk nomorindukkependudukan noindukkependudukan',
  no_kk: 'nomorkk nomerkk nokartukeluarga nomorkartukeluarga nkk',
}

export function listColumns<C extends string>({ columns, others = [] }: Columns<C>): C[] {
  return [...columns, ...others]
}

/** Returns a function that says which column a whole heading names. */
export function namer<C extends string>(wanted: Columns<C>): (heading: string) => C | '' {
  const known = new Map<string, C>()
  for (const column of listColumns(wanted)) {
    const keys = `${headingKey(column)} ${HEADINGS[column] ?? ''} ${wanted.headings?.[column] ?? ''}`
    for (const key of keys.split(' ')) if (key !== '') known.set(key, column)
  }
  return (heading) => known.get(headingKey(heading)) ?? wanted.nameOf?.(heading) ?? ''
}

export function isVerdict<C extends string>({ verdict }: Columns<C>, column: C): boolean {
  return verdict !== undefined && [...verdict.columns, ...verdict.others].includes(column)
}

export function listsPeople({ columns }: Columns): boolean {
  return columns.includes('nik') || columns.includes('no_kk')
}

export function isAboutAid({ grants = false, verdict }: Columns): boolean {
  return grants || verdict !== undefined
}

export function hasFinalStatus(
  { isStatusFinal, status }: Columns,
  read: readonly { sebagai: string }[],
): boolean {
  return isStatusFinal === true && read.some(({ sebagai }) => sebagai === status?.column)
}

/** The needed columns that are not among these. */
export function findLacking<C extends string>(wanted: Columns<C>, names: readonly (C | '')[]): C[] {
  return wanted.columns.filter((column) =>
    [column, ...(wanted.instead?.[column] ?? [])].every((one) => !names.includes(one)),
  )
}

/** A column's name for officers. */
export function sayColumn({ door }: Pick<Columns, 'door'>, column: string): string {
  return findWords([`tabel.${door}.${column}`, `tabel.kolom.${column}`]) ?? column.replaceAll('_', ' ')
}

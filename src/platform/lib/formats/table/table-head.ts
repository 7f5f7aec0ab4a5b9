import type { FileRecord } from '../csv/csv-file.ts'
import type { TableSheet } from './table-sheet.ts'

/** The head is looked for in so many records that are not empty. */
export const HEAD_WITHIN = 20

/** The rows that name the columns of a table. */
export interface Head<C extends string = string> {
  baris: number
  /** The head's last row. */
  last: number
  /** For each column, the texts of the head's rows from top to bottom. */
  headings: string[]
  /** What each column is; '' when unknown. Two columns can have the same name. */
  names: (C | '')[]
}

export type NameOf<C> = (heading: string) => C | ''

const HEAD_ROWS_MAX = 3
const HEADING_CHARS_MAX = 200
const REMARK = /\([^()]*\)|\[[^[\]]*\]/g
/** How questionnaires number their questions: "402 Nama", "3a. NIK", "(5) Alamat", "P403. Nama", "B4K2 Nama". */
const QUESTION_NUMBER =
  /^(?:\(?[a-z]?\d{1,4}(?:[.k]\d{1,2})?[a-z]?[.):_ -]|[a-z][.)] |[ivx]{2,4}\. )[ .)_-]*(?=\p{L})/iu
/** "Tgl/Bln/Th" and "dd-mm-yyyy" say how a date is written. */
const DATE_FORM =
  /\b(?:tgl|tanggal|dd|hh)[ ./,-]+(?:bln|bulan|bl|mm|bb)[ ./,-]+(?:dan )?(?:th|thn|tahun|y{2,4}|t{2,4})\b\.?/i
const DATE_PARTS = /\b(?:tgl|tg|tanggal|hari|dd) (?:bln|bl|bulan|mm) (?:thn|th|tahun|y{2,4})\b/
const MAIN_PART = /^(?:\(|nama\b|no\b|nomor|jalan|jl\b|lengkap|sesuai|terakhir|utama)/i
const LONGEST_PART = 20
/** A NIK, a code, an amount or a date. */
const DATA = /\d{5}|\d[-/.]\d+[-/.]\d/

/** A heading without case, spaces and punctuation: 'No. KK*' is 'nokk'. */
export function headingKey(heading: string): string {
  return heading
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '')
}

export function isBlankRecord({ cells }: Pick<FileRecord, 'cells'>): boolean {
  return cells.every((cell) => cell.trim() === '')
}

/** Finds the one to three rows that name most columns, and at least `least`. What stands above them are titles. */
export function findHead<C extends string>(
  records: readonly FileRecord[],
  nameOf: NameOf<C>,
  least = 2,
): Head<C> | null {
  const filled = records.filter((record) => !isBlankRecord(record)).slice(0, HEAD_WITHIN + HEAD_ROWS_MAX)
  let best: { head: Head<C>; score: number } | null = null
  for (const [at, top] of filled.slice(0, HEAD_WITHIN).entries()) {
    // a later table may name more columns, and the people of this one are no titles
    if (best && isPerson(top, nameOf)) break
    // the words in a person's row may be names of columns too: PKH, Desa
    if (top.cells.some((cell) => /^'?\d{10,16}$/.test(cell))) continue
    const rows = [top]
    let knownAbove = 0
    for (;;) {
      const head = joinRows(rows, nameOf)
      const known = new Set(head.names.filter((name) => name !== '')).size
      // of two heads that name as much: the one that a merged cell holds together, else the lower one
      const isHeld = rows.slice(1).every((row) => row.merged !== undefined || hasDateParts(row))
      const score = isHeld ? Math.max(known, knownAbove) * 10 + rows.length : known * 10 - rows.length
      knownAbove = known
      if (known >= least && score > (best?.score ?? 0)) best = { head, score }
      const next = filled[at + rows.length]
      if (!next || rows.length === HEAD_ROWS_MAX || !continuesHead(head, rows, next, nameOf)) break
      rows.push(next)
    }
  }
  return best?.head ?? null
}

/** A row with a NIK that is no label with its value, as "No. KK" above a family. */
function isPerson<C extends string>({ cells }: FileRecord, nameOf: NameOf<C>): boolean {
  const at = cells.findIndex((cell) => /^'?\d{16}$/.test(cell))
  return at >= 0 && cells.slice(0, at).every((cell) => nameOf(cell) === '' && !cell.includes(':'))
}

/** The records of a sheet in which its head is looked for. */
export async function readFirstRecords(
  sheet: TableSheet,
  most: number = HEAD_WITHIN + HEAD_ROWS_MAX,
  isBlank: (record: FileRecord) => boolean = isBlankRecord,
): Promise<FileRecord[]> {
  let first: FileRecord[] = []
  for await (const batch of sheet.read()) {
    first = first.concat(batch.filter((record) => !isBlank(record)))
    if (first.length >= most) break
  }
  return first.slice(0, most)
}

function joinRows<C extends string>(rows: readonly FileRecord[], nameOf: NameOf<C>): Head<C> {
  const width = Math.max(...rows.map(({ cells }) => cells.length))
  const parts = Array.from({ length: width }, (_, column) =>
    rows.map((_row, n) => textAbove(rows, n, column)).filter((text) => text !== ''),
  )
  const names = parts.map((texts) => nameParts(texts, nameOf))
  const isFirstOfGroup = (column: number) => ownText(rows[0], column) !== ''
  const restOfGroup = (column: number) => {
    const end = parts.findIndex((texts, at) => at > column && (isFirstOfGroup(at) || texts.length < 2))
    return names.slice(column + 1, end < 0 ? width : end)
  }
  return {
    baris: rows[0]?.baris ?? 0,
    last: rows.at(-1)?.baris ?? 0,
    headings: parts.map((texts) => texts.join(' ')),
    names: parts.map(
      (texts, column) =>
        names[column] || (isFirstOfGroup(column) ? nameByGroup(texts, restOfGroup(column), nameOf) : ''),
    ),
  }
}

/** The text of the head's row `n` over a column: its own, or that of the group that the column belongs to. */
function textAbove(rows: readonly FileRecord[], n: number, column: number): string {
  const row = rows[n]
  const below = rows.slice(n + 1)
  const hasPart = (at: number) => below.some((one) => ownText(one, at) !== '')
  if (ownText(row, column) !== '' || !hasPart(column)) return ownText(row, column)
  if (row?.spans)
    return ownText(row, row.spans.find(([from, to]) => from < column && column <= to)?.[0] ?? -1)
  // a CSV shows a merged cell as its text and empty cells after it
  for (let at = column - 1; at >= 0 && hasPart(at); at -= 1)
    if (ownText(row, at) !== '') return ownText(row, at)
  return ''
}

function ownText(record: FileRecord | undefined, column: number): string {
  if (record?.merged?.includes(column)) return ''
  return (record?.cells[column] ?? '').slice(0, HEADING_CHARS_MAX).replace(/\s+/g, ' ').trim()
}

/** 'Kelahiran' over 'Tempat' is the place of birth, and 'Nama Orang Tua' over 'Ibu' the mother's name. */
function nameParts<C extends string>(parts: readonly string[], nameOf: NameOf<C>): C | '' {
  const [lower = '', upper = ''] = parts.toReversed().map((text) => text.replace(QUESTION_NUMBER, ''))
  const tries = [parts.join(' ')]
  if (upper !== '') {
    const stem = upper.replace(/^ke(\p{L}{4,})an$/iu, '$1')
    const [firstWord = ''] = upper.split(' ')
    const lastWord = stem.split(' ').at(-1) ?? ''
    tries.push(`${upper} ${lower}`, `${lower} ${upper}`, `${lower} ${stem}`, `${firstWord} ${lower}`, lower)
    if (lower.length <= LONGEST_PART) tries.push(`${lower} ${lastWord}`)
  } else tries.push(lower)
  return nameFirst(tries, nameOf)
}

function nameFirst<C extends string>(tries: readonly string[], nameOf: NameOf<C>): C | '' {
  for (const text of tries.filter(Boolean)) {
    const name =
      nameOf(text) || nameOf(text.replace(REMARK, '').trim()) || nameOf(text.replace(DATE_FORM, 'tanggal'))
    if (name !== '') return name
  }
  return ''
}

/**
 * A group's own name for its first column: 'Alamat' over 'Jalan', 'RT' and 'RW'. Not for a group of questions that all
 * have names of their own, as 'Desa' over 'Dilayani' and 'Keterbukaan'.
 */
function nameByGroup<C extends string>(
  parts: readonly string[],
  others: readonly (C | '')[],
  nameOf: NameOf<C>,
): C | '' {
  const [lower = '', upper = ''] = parts.toReversed()
  const isGroups = others.length === 0 || others.some((name) => name !== '') || MAIN_PART.test(lower)
  return isGroups ? nameFirst([upper], nameOf) : ''
}

/** "Tgl", "Bln" and "Thn" side by side, under the heading of a date. */
function hasDateParts({ cells }: FileRecord): boolean {
  return DATE_PARTS.test(cells.map(headingKey).join(' ')) && !cells.some((cell) => DATA.test(cell))
}

/** A row belongs to the head when each of its texts stands under a group, or ends a heading that began above. */
function continuesHead<C extends string>(
  head: Head<C>,
  rows: readonly FileRecord[],
  next: FileRecord,
  nameOf: NameOf<C>,
): boolean {
  if (next.baris !== head.last + 1 || head.headings.filter((text) => text !== '').length < 2) return false
  if (hasDateParts(next)) return true
  const above = rows.at(-1)
  return next.cells.every((_, column) => {
    const text = ownText(next, column)
    if (DATA.test(text)) return false
    if (text === '' || (head.names[column] ?? '') === '' || /^\(\D*\)$/.test(text)) return true
    const isGroup =
      ownText(above, column + 1) === '' && ownText(next, column + 1) !== '' && nameOf(text) !== ''
    const isMerged = above?.spans?.some(([from, to]) => from <= column && column <= to) ?? false
    const hasNamedPart = ownText(above, column + 1) === '' && nameOf(ownText(next, column + 1)) !== ''
    return isGroup || isMerged || hasNamedPart || nameOf(`${head.headings[column]} ${text}`) !== ''
  })
}

/** Where the columns with this name stand. */
export function placesOf<C extends string>({ names }: Pick<Head<C>, 'names'>, column: NoInfer<C>): number[] {
  return names.flatMap((name, at) => (name === column ? at : []))
}

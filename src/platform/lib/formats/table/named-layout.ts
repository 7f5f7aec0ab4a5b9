import { readdirSync, readFileSync } from 'node:fs'
import { type Door, type LayoutColumn, type NamedLayout, readLayout } from './named-layout-file.ts'
import { headingKey } from './table-head.ts'

export type { Door, NamedLayout }

/** Cell → our word. '-' leaves the cell empty. */
export type CodeList = Readonly<Record<string, string>>

/** What a layout says about a column of a file. */
export interface FoundColumn {
  /** The door's column. '', or a name that the door doesn't have: known and not read. */
  as: string
  /** Read its cells through `codeReader`. */
  codes?: CodeList
  /** The file has either `codes` or this list. */
  or?: CodeList
}

export interface FoundLayout {
  layout: NamedLayout
  /** For each heading of the file; null for a column outside the layout. */
  columns: readonly (FoundColumn | null)[]
}

const FOLDER = new URL('../../../../../data/layouts/', import.meta.url)
const REMARK = /\([^()]*\)/g
let loaded: readonly NamedLayout[] | undefined

/** The layouts of `data/layouts`, by id. */
export function listLayouts(): readonly NamedLayout[] {
  loaded ??= readdirSync(FOLDER)
    .filter((file) => file.endsWith('.json'))
    .toSorted()
    .map((file) => {
      const layout = readLayout(JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8')))
      if ('fault' in layout) throw new Error(`data/layouts/${file} is wrong at ${layout.fault}`)
      return layout
    })
  return loaded
}

/** The layout that a head has; of several, the one that knows most of its columns. Null when there is none. */
export function findLayout(
  door: Door,
  headings: readonly string[],
  layouts: readonly NamedLayout[] = listLayouts(),
): FoundLayout | null {
  const known = ({ columns }: FoundLayout) => columns.filter((column) => column !== null).length
  const found = layouts.flatMap((layout) => matchLayout(layout, door, headings) ?? [])
  return found.toSorted((a, b) => known(b) - known(a))[0] ?? null
}

function matchLayout(layout: NamedLayout, door: Door, headings: readonly string[]): FoundLayout | null {
  if (!layout.doors.includes(door)) return null
  const own = matchColumns(layout, headings)
  const has = (heading: string | undefined) => own.some((column) => column && column.heading === heading)
  const { recognise } = layout
  if (!recognise.all.every(has) || recognise.marks.filter(has).length < recognise.least) return null
  const others = headings.filter((heading, n) => !own[n] && headingKey(heading) !== '')
  if (others.length > (recognise.others ?? others.length)) return null
  const partial = layout.whole?.filter((as) =>
    layout.columns.some((one) => one.as === as && !has(one.heading)),
  )
  const read = (column: LayoutColumn) =>
    has(column.unless) || partial?.includes(column.as) ? { as: '' } : readColumn(layout, column, door)
  return { layout, columns: own.map((column) => (column ? read(column) : null)) }
}

function matchColumns(layout: NamedLayout, headings: readonly string[]): (LayoutColumn | undefined)[] {
  const byKey = indexes.getOrInsertComputed(layout, indexColumns)
  const whole = headings.map((heading) => byKey.get(headingKey(heading)))
  const all = whole.map((column, n) => {
    if (column || !layout.grouped) return column
    const last = withoutGroups(headings, n).flatMap((heading) => byKey.get(headingKey(heading)) ?? [])
    return last.find((one) => !whole.includes(one))
  })
  // a heading that stands twice is the layout's only once
  return all.map((column, n) => (all.indexOf(column) === n ? column : undefined))
}

const indexes = new WeakMap<NamedLayout, ReadonlyMap<string, LayoutColumn>>()

/** A layout's columns by the key of each of their names. */
function indexColumns({ unread = [], columns }: NamedLayout): Map<string, LayoutColumn> {
  const all: LayoutColumn[] = [...unread.map((heading) => ({ heading, as: '' })), ...columns]
  return new Map(all.flatMap((column) => namesOf(column).map((name) => [headingKey(name), column] as const)))
}

/** A file may leave out a heading's remark. A remark of its own may change the meaning, and makes it another heading. */
function namesOf({ heading, also = [] }: LayoutColumn): string[] {
  return [heading.replace(REMARK, ''), heading, ...also].filter((name) => headingKey(name) !== '')
}

/** The ends of a heading, longest first, that begin with a question's number or follow words that its neighbour has too. */
function withoutGroups(headings: readonly string[], n: number): string[] {
  const heading = headings[n] ?? ''
  return [...heading.matchAll(/ /g)].flatMap(({ index }) => {
    const [group, rest] = [heading.slice(0, index + 1), heading.slice(index + 1)]
    const isShared = [headings[n - 1], headings[n + 1]].some((other) => other?.startsWith(group))
    return isShared || /^\d{3}/.test(rest) ? [rest] : []
  })
}

function readColumn(layout: NamedLayout, column: LayoutColumn, door: Door): FoundColumn {
  const as = column.at?.[door] ?? column.as
  const [codes, or] = [column.codes, column.or].map((name) => (name && as ? layout.codes?.[name] : undefined))
  return { as, ...(codes && { codes }), ...(or && { or }) }
}

const NUMBER = /^'?0*([1-9]\d*|0)(?:[.,]0+)?$/

/**
 * Reads cells by a code list. A word that the list lacks stays. A number that a list of numbers lacks is its `*`, or becomes
 * "kode 9", which no reader takes for a code of its own list.
 */
export function codeReader(codes: CodeList): (cell: string) => string {
  const words = new Map(Object.entries(codes).map(([cell, word]) => [codeKey(cell), word]))
  const hasNumbers = words.size === 0 || Object.keys(codes).some((cell) => NUMBER.test(cell))
  return (raw) => {
    const word = words.get(raw)
    if (word !== undefined || raw === '') return word ?? raw
    const key = codeKey(raw.trim())
    if (!hasNumbers || !NUMBER.test(raw.trim())) return words.get(key) ?? raw
    return words.get(key) ?? words.get(`kode${key}`) ?? words.get('*') ?? `kode ${key}`
  }
}

/** Signs count only in a cell without letters: `-1` and `1.1` are not `1` and `11`. */
function codeKey(cell: string): string {
  if (!/\p{L}/u.test(cell)) return NUMBER.exec(cell)?.[1] ?? cell
  return cell.toLowerCase().replace(/[^\p{L}\p{N}<>]/gu, '')
}

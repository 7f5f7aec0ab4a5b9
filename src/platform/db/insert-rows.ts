import { type RawBuilder, sql } from 'kysely'
import { sumBy } from '../lib/sum.ts'
import { isCitus } from './citus.ts'
import { type ColumnType, COLUMNS } from './schema/columns.ts'
import type { Tx } from './transaction.ts'
import { noteRows } from './follow-protection.ts'
import { noteStaleRows } from './stale/note-stale.ts'

type Table = keyof typeof COLUMNS
type Scalar = string | number | boolean | Date | Buffer
type Value = Scalar | readonly (Scalar | null)[] | Readonly<Record<string, unknown>> | null

/**
 * Inserts many rows in one statement; the columns are the fields of the first row. Every bulk insert of the program
 * uses this function, because the two servers need different SQL. PostgreSQL gets one binary array per column (twice
 * as fast as text). Citus refuses that on tables with row-level security and gets a list of values. A value that all
 * rows share is sent only once.
 * `conflict`: what follows `on conflict`, for example `do nothing`. Returns the number of rows written.
 */
export async function insertRows(
  tx: Tx,
  table: Table,
  rows: readonly object[],
  conflict?: RawBuilder<unknown>,
): Promise<number> {
  const { numAffectedRows } = await writeRows(tx, table, rows, conflict, sql``)
  if (numAffectedRows) noteStaleRows(tx, table, rows)
  return Number(numAffectedRows ?? 0n)
}

/** Like insertRows, but returns these columns of the written rows. */
export async function insertReturning<T>(
  tx: Tx,
  table: Table,
  rows: readonly object[],
  returning: string,
  conflict?: RawBuilder<unknown>,
): Promise<T[]> {
  const written = await writeRows<T>(tx, table, rows, conflict, sql`returning ${sql.ref(returning)}`)
  if (written.rows.length > 0) noteStaleRows(tx, table, rows)
  return written.rows
}

/** A `select` that gives these rows, at least one, with the types of a table's columns and in the order of the first row's fields. */
export function rowsSql(table: Table, rows: readonly object[]): RawBuilder<unknown> {
  return selectRows(columnsOf(table, Object.keys(rows[0] ?? {}), rows))
}

/** PostgreSQL refuses a statement with more than 65,535 parameters. */
const MOST_VALUES = 60_000

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- what the caller's `returning` gives
async function writeRows<T>(
  tx: Tx,
  table: Table,
  rows: readonly object[],
  conflict: RawBuilder<unknown> | undefined,
  returning: RawBuilder<unknown>,
): Promise<{ rows: T[]; numAffectedRows?: bigint }> {
  const [first] = rows
  if (!first) return { rows: [] }
  noteRows(tx, table, rows, conflict !== undefined)
  const names = Object.keys(first)
  const head = sql`insert into ${sql.table(table)} (${sql.join(names.map((name) => sql.ref(name)))})`
  const tail = sql`${conflict ? sql`on conflict ${conflict}` : sql``} ${returning}`
  if (rows.length > 1 && !(await isCitus(tx)))
    return await sql<T>`${head} ${selectRows(columnsOf(table, names, rows))} ${tail}`.execute(tx)
  const written: T[] = []
  let numAffectedRows = 0n
  for (let at = 0; at < rows.length; at += Math.floor(MOST_VALUES / names.length)) {
    const part = rows.slice(at, at + Math.floor(MOST_VALUES / names.length))
    const parameters = [...tail.compile(tx).parameters]
    const values = listValues(columnsOf(table, names, part), parameters)
    const statement = sql<T>`${head} values ${sql.raw(values)} ${tail}`.compile(tx)
    const done = await tx.executeQuery<T>({ ...statement, parameters })
    written.push(...done.rows)
    numAffectedRows += done.numAffectedRows ?? 0n
  }
  return { rows: written, numAffectedRows }
}

const cellOf = (row: object, name: string): Value => (row as Readonly<Record<string, Value>>)[name] ?? null

function typeOf(table: Table, name: string): ColumnType {
  const type = (COLUMNS[table] as Readonly<Record<string, ColumnType>>)[name]
  if (!type) throw new Error(`${table} has no column ${name}`)
  return type
}

function parameterOf(type: ColumnType, value: Value): unknown {
  return type === 'jsonb' && value !== null ? JSON.stringify(value) : value
}

interface Column {
  name: string
  type: ColumnType
  values: Value[]
  /** All rows have the same value, which `values` holds once. */
  isShared: boolean
}

function columnsOf(table: Table, names: readonly string[], rows: readonly object[]): Column[] {
  return names.map((name, n) => {
    const first = cellOf(rows[0] ?? {}, name)
    const isShared = n > 0 && rows.every((row) => cellOf(row, name) === first)
    const values = isShared ? [first] : rows.map((row) => cellOf(row, name))
    return { name, type: typeOf(table, name), values, isShared }
  })
}

/**
 * Builds `($1, $2), ($3, $2)` and adds its values to `parameters`. As plain text, because the query builder needs
 * longer for a fragment of each value than the database needs to store it.
 */
function listValues(columns: readonly Column[], parameters: unknown[]): string {
  const places = columns.map(({ type, values }) =>
    values.map((value) => `$${parameters.push(parameterOf(type, value))}::${type}`),
  )
  const [firstColumn = []] = places
  return firstColumn.map((_, at) => `(${places.map((column) => column[at] ?? column[0]).join()})`).join()
}

/**
 * Builds `select a, b, $1 from unnest(...) as r (a, b)`: an array for each column whose values differ, one parameter
 * for a value that all rows share.
 */
function selectRows(columns: readonly Column[]): RawBuilder<unknown> {
  const own = columns.filter(({ isShared }) => !isShared)
  return sql`select ${sql.join(
    columns.map(({ name, type, values, isShared }) =>
      isShared ? sql`${parameterOf(type, values[0] ?? null)}::${sql.raw(type)}` : selectOf(name, type),
    ),
  )} from unnest(${sql.join(own.map(({ type, values }) => arrayOf(type, values)))})
    as r (${sql.join(own.map(({ name }) => sql.ref(name)))})`
}

function selectOf(name: string, type: ColumnType): RawBuilder<unknown> {
  return BINARY[type] ? sql.ref(name) : sql`${sql.ref(name)}::${sql.raw(type)}`
}

/** Values of one column as a parameter, in binary form where it is simple. */
export function arrayOf(type: ColumnType, values: readonly Value[]): RawBuilder<unknown> {
  const encoder = BINARY[type]
  if (encoder) return sql`${binaryArray(encoder, values)}::${sql.raw(`${type}[]`)}`
  const texts = values.map((value) => textOf(type, value))
  return sql`${binaryArray(TEXT, texts)}::text[]`
}

/** The ids that begin every `step` bytes in these buffers, as a parameter: without an object for each of millions. */
export function uuidsIn(buffers: readonly Buffer[], step: number): RawBuilder<unknown> {
  const count = sumBy(buffers, ({ length }) => length / step)
  const result = Buffer.allocUnsafe(HEADER + count * (4 + UUID))
  let to = writeHeader(result, UUID_OID, 0, count)
  for (const bytes of buffers)
    for (let at = 0; at < bytes.length; at += step) {
      to = result.writeInt32BE(UUID, to)
      to += bytes.copy(result, to, at, at + UUID)
    }
  return sql`${result}::uuid[]`
}

/** The text form of a value that SQL can parse. (unnest() would flatten an array of arrays.) */
function textOf(type: ColumnType, value: Value): string | null {
  if (value === null) return null
  if (type === 'jsonb') return JSON.stringify(value)
  return isList(value) ? `{${value.map(itemText).join()}}` : plain(value)
}

function itemText(item: Scalar | null): string {
  if (typeof item === 'number') return String(item)
  return item === null ? 'NULL' : quote(plain(item))
}

function isList(value: Value): value is readonly (Scalar | null)[] {
  return Array.isArray(value)
}

/** The text form of a single value. */
function plain(value: Value): string {
  if (typeof value === 'string') return value
  if (value instanceof Date) return value.toISOString()
  if (Buffer.isBuffer(value)) return `\\x${value.toString('hex')}`
  return JSON.stringify(value)
}

function quote(item: string): string {
  return `"${item.replace(/["\\]/g, '\\$&')}"`
}

/** How to write a type into a binary array: its type number (oid), the maximum size of a value, and its bytes. */
interface Encoder {
  oid: number
  most(value: Value): number
  /** Returns the number of bytes written. */
  write(to: Buffer, value: Value, at: number): number
}

const TEXT: Encoder = {
  oid: 25,
  most: (value) => plain(value).length * 3,
  write: (to, value, at) => to.write(plain(value), at),
}

/** Bytes of an id, and its type number. */
const UUID = 16
const UUID_OID = 2950

/** Types with a simple binary form. All others are sent as text. */
const BINARY: Partial<Record<ColumnType, Encoder>> = {
  uuid: {
    oid: UUID_OID,
    most: () => UUID,
    write: (to, value, at) => (Buffer.isBuffer(value) ? value.copy(to, at) : writeUuid(to, plain(value), at)),
  },
  text: TEXT,
  bytea: {
    oid: 17,
    most: (value) => (value as Buffer).length,
    write: (to, value, at) => (value as Buffer).copy(to, at),
  },
  smallint: { oid: 21, most: () => 2, write: (to, value, at) => to.writeInt16BE(Number(value), at) - at },
  integer: { oid: 23, most: () => 4, write: (to, value, at) => to.writeInt32BE(Number(value), at) - at },
  boolean: { oid: 16, most: () => 1, write: (to, value, at) => to.writeUInt8(value ? 1 : 0, at) - at },
}

const HYPHEN = '-'.charCodeAt(0)
/** The value of each character as a hex digit; 255 for any other character. */
const HEX = Uint8Array.from({ length: 128 }, (_, code) => {
  const digit = '0123456789abcdef'.indexOf(String.fromCharCode(code).toLowerCase())
  return digit < 0 ? 255 : digit
})

function writeUuid(to: Buffer, text: string, at: number): number {
  let seen = 0
  for (let n = 0, from = 0; n < 16; n += 1, from += 2) {
    if (text.charCodeAt(from) === HYPHEN) from += 1
    const high = HEX[text.charCodeAt(from)] ?? 255
    const low = HEX[text.charCodeAt(from + 1)] ?? 255
    to[at + n] = high * 16 + low
    seen |= high | low
  }
  if (seen > 15) throw new TypeError('a UUID has 32 hex digits')
  return 16
}

const HEADER = 20

/**
 * The binary form of an array (array_recv): a header, then the size and bytes of each value, with size -1 for null.
 * pg sends a Buffer as binary.
 */
function binaryArray({ oid, most, write }: Encoder, values: readonly Value[]): Buffer {
  let size = HEADER
  for (const value of values) size += 4 + (value === null ? 0 : most(value))
  const result = Buffer.allocUnsafe(size)
  let at = HEADER
  let hasNull = 0
  for (const value of values) {
    const length = value === null ? -1 : write(result, value, at + 4)
    result.writeInt32BE(length, at)
    at += 4 + Math.max(length, 0)
    if (length < 0) hasNull = 1
  }
  writeHeader(result, oid, hasNull, values.length)
  return result.subarray(0, at)
}

/** Returns where the values begin. */
function writeHeader(to: Buffer, oid: number, hasNull: number, count: number): number {
  for (const [n, number] of [1, hasNull, oid, count, 1].entries()) to.writeInt32BE(number, n * 4)
  return HEADER
}

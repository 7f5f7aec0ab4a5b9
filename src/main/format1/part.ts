// oxlint-disable no-underscore-dangle -- such a column of an old row is read, and not written (part.ts)
import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { COLUMNS } from '../../platform/db/schema/columns.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { type BothKeys, openBothKeys } from './both-keys.ts'
import { type Appointment, type Signed, signRows } from './duties.ts'
import type { OldRegister } from './open-old.ts'

/** One conversion: the old register, and the one transaction that fills the new one. */
export interface Work {
  old: OldRegister
  act: Act
  /** Each officer's appointments in the new register. */
  appointments: Map<string, Appointment[]>
  /** The SHA-256 of a file, which was its name, and its name now. */
  files: Map<string, string>
  /** What arrived otherwise than it was, in words for the operator, and how often. */
  changes: Map<string, number>
}

/** Something that is carried over, and how it is counted on both sides. */
export interface Part {
  /** For the operator. Parts of the same name are added up. */
  nama: string
  /** The old table whose rows it accounts for. */
  table?: string
  /** What follows `select count(*) from`, in the old register and in the new one. */
  before: string | ((work: Work) => Promise<number>)
  after: string
  write(work: Work): Promise<void>
}

/**
 * A row as its query gives it. Columns that begin with `_` are not stored: `_subject` names the old key of its texts,
 * `_new_subject` the new one if that is another, and `_id` the place that the texts are bound to.
 */
export interface Row {
  _subject?: string | null
  _new_subject?: string
  _id?: string
  [column: string]: unknown
}

export interface Copy<R extends Row> {
  nama: string
  from: string
  /** Only these rows of `from` have a place. */
  where?: string
  into: keyof typeof COLUMNS
  /** The query for the new rows; without it, both tables have the same columns. */
  select?: string
  after?: string
  /** Encrypted columns: the new name, and the old one. */
  sealed?: Readonly<Record<string, string>>
  /** An officer made the row, so it names the appointment and the day of duty. */
  isSigned?: true
  convert?(row: R, keys: BothKeys, work: Work): Row | Promise<Row>
  /** Runs before the rows of a batch are stored. */
  prepare?(rows: readonly R[], work: Work): Promise<void>
  /** Runs when all rows are stored. */
  finish?(work: Work): Promise<unknown>
}

/** The part that gives each row of an old table one row in a new one. */
export function copy<R extends Row = Row>(spec: Copy<R>): Part {
  const before = spec.where ? `${spec.from} where ${spec.where}` : spec.from
  return {
    nama: spec.nama,
    table: spec.from,
    before,
    after: spec.after ?? spec.into,
    write: (work) => copyRows(work, { select: `select * from ${before}`, ...spec }),
  }
}

export async function copyRows<R extends Row>(
  whole: Work,
  spec: Omit<Copy<R>, 'nama'> & { select: string },
): Promise<void> {
  for await (const rows of readBatches<R>(whole.old, spec.select)) {
    // Opened keys are kept for each handle of the transaction. A new handle lets those of the last batch go.
    const work = { ...whole, act: { ...whole.act, tx: whole.act.tx.withoutPlugins() } }
    const subjects = rows.flatMap((row) => [row._subject ?? [], row._new_subject ?? []].flat())
    const keys = await openBothKeys(work.old, work.act, [...new Set(subjects)])
    await spec.prepare?.(rows, work)
    const converted: Row[] = []
    for (const row of rows) {
      const own = spec.convert ? await spec.convert(row, keys, work) : row
      converted.push({ ...own, ...reseal(row, spec, keys) })
    }
    const signed = spec.isSigned ? await signRows(work, converted as (Row & Signed)[]) : converted
    await insertRows(work.act.tx, spec.into, signed.map(storedOf))
  }
  await spec.finish?.(whole)
}

/** Small enough for rows with a photo. */
const BATCH = 500

export async function* readBatches<R extends object>(
  { client }: OldRegister,
  query: string,
): AsyncGenerator<R[]> {
  await client.query(`declare baris no scroll cursor for ${query}`)
  for (;;) {
    const { rows } = await client.query<R>(`fetch ${BATCH} from baris`)
    if (rows.length === 0) break
    yield rows
  }
  await client.query('close baris')
}

function reseal(
  row: Row,
  { from, into, sealed = {} }: Pick<Copy<Row>, 'from' | 'into' | 'sealed'>,
  keys: BothKeys,
): Row {
  const [subject, id] = [row._subject ?? '', row._id ?? '']
  return Object.fromEntries(
    Object.entries(sealed).map(([column, was]) => {
      const value = row[column]
      if (!Buffer.isBuffer(value)) return [column, null]
      const plain = keys.open(subject, { table: from, column: was, id }, value)
      return [column, keys.seal(row._new_subject ?? subject, { table: into, column, id }, plain)]
    }),
  )
}

function storedOf(row: Row): object {
  return Object.fromEntries(Object.entries(row).filter(([column]) => !column.startsWith('_')))
}

export async function countOld({ old }: Work, from: string): Promise<number> {
  const { rows } = await old.client.query<{ n: string }>(`select count(*) as n from ${from}`)
  return Number(rows[0]?.n)
}

export async function countNew({ act }: Pick<Work, 'act'>, from: string): Promise<number> {
  const { rows } = await sql<{ n: string }>`select count(*) as n from ${sql.raw(from)}`.execute(act.tx)
  return Number(rows[0]?.n)
}

export function noteChange({ changes }: Work, text: string, count = 1): void {
  if (count > 0) changes.set(text, (changes.get(text) ?? 0) + count)
}

import {
  type PostgresCursor,
  type PostgresPool,
  type PostgresPoolClient,
  type PostgresQueryResult,
  sql,
} from 'kysely'
import pg from 'pg'
import { copyOut, isCopy } from './copy-out.ts'
import { forgetStatements, isStalePlan } from './prepared-statements.ts'
import type { BoundStatement } from './round-trip.ts'
import { createRouter } from './route-statements.ts'
import { createStatementQueue } from './statement-queue.ts'

/** Which statements a connection prepares. `marked`: those that begin with `PLAN_ONCE`. `small`: also those without a long array or a range. */
export type Keeps = 'all' | 'small' | 'marked' | 'none'

const ONCE = '/* plan once */'
/** Begins a statement that always reads few rows, so that its plan is kept in jobs and imports too, and with any values. */
export const PLAN_ONCE = sql.raw(ONCE)

const KEEPS = /^\/\* keeps (all|small|marked|none)? \*\//
/** A kept plan expects ten items in an array. More than a page's people make a statement bulk work. */
const MOST_ITEMS = 200
const MOST_PACKED = 8_000
/** What a connection's prepared statements may take in the server. */
const BUDGET_KB = 40 * 1024
/** Room for nearly every statement of the program. */
const AMPLE_KB = 400 * 1024
/** A kept plan expects one row in 200 within a range, which may be a village or a whole regency. */
const RANGE = / between \$\d/
const QUERY = /^(\/\* plan once \*\/)?\s*(select|with)\b/

/** How pg writes a parameter. Its types lack this export. */
const { prepareValue } = Reflect.get(pg, 'utils') as {
  prepareValue: (value: unknown) => BoundStatement['values'][number]
}

/** Begins a statement that tells its connection what to prepare from now on. Undefined: what its pool usually does. Alone, it costs no round trip. */
export function markKeeps(keeps: Keeps | undefined): string {
  return `/* keeps ${keeps ?? ''} */`
}

export interface PlanOptions {
  /**
   * For a database whose tables stay small, as in tests: any plan will do there. Its connections prepare every
   * statement but bulk work and those under a profile that forbids plans, keep more of them, and outlive their temporary tables.
   */
  hasFewRows?: boolean
}

/**
 * Wraps a pool so that statements are named (prepared): PostgreSQL parses each one once per connection. From its sixth
 * run it also reuses the plan, unless that looks costlier than those made for the values.
 */
export function planOnce(
  pool: pg.Pool,
  usual: Keeps,
  { hasFewRows = false }: PlanOptions = {},
): PostgresPool {
  return {
    options: pool.options,
    connect: async () => nameStatements(await pool.connect(), usual, hasFewRows),
    end: () => pool.end(),
  }
}

function nameStatements(client: pg.PoolClient, usual: Keeps, hasFewRows: boolean): PostgresPoolClient {
  const route = createRouter()
  const enqueue = createStatementQueue(client)
  let keeps: string = usual
  // The buffers of temporary tables are freed only when their connection ends.
  let hasTemporary = false
  function query<R>(text: string, values: readonly unknown[]): Promise<PostgresQueryResult<R>>
  function query<R>(cursor: PostgresCursor<R>): PostgresCursor<R>
  function query(written: unknown, given: readonly unknown[] = []): unknown {
    if (typeof written !== 'string') throw new TypeError('rows of these acts are few: no cursor')
    const mark = KEEPS.exec(written)
    if (mark) keeps = mark[1] ?? usual
    const [text, values] = route(written.slice(mark?.[0].length), given)
    if (text === '') return Promise.resolve({ command: 'SELECT', rowCount: 0, rows: [] })
    if (isCopy(text)) return enqueue(() => copyOut(client, text))
    hasTemporary ||= !hasFewRows && text.startsWith('create temp ')
    // A text without parameters may hold several statements, of which the last one answers.
    if (values.length === 0 && !mark && text.includes(';')) return enqueue(() => queryLast(client, text))
    const isNamed =
      (values.length > 0 || QUERY.test(text)) &&
      (mark || isKept(keeps, text, values) || (hasFewRows && keeps !== 'none' && !values.some(isMany)))
    const budget = isNamed && { budget_kb: hasFewRows ? AMPLE_KB : BUDGET_KB }
    return enqueue({ text, values: values.map((value) => prepareValue(value)), ...budget }).catch(noteStale)
  }
  return { query, release: (destroy) => client.release(destroy || hasTemporary) }
}

async function queryLast(client: pg.ClientBase, text: string): Promise<PostgresQueryResult<unknown>> {
  return [await client.query(text)].flat().at(-1) as PostgresQueryResult<unknown>
}

function isKept(keeps: string, text: string, values: readonly unknown[]): boolean {
  if (keeps === 'none') return false
  if (keeps === 'all' || text.startsWith(ONCE)) return true
  return keeps === 'small' && !RANGE.test(text) && !values.some(isMany)
}

function isMany(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > MOST_ITEMS
  // bulk writers pack an array into a text or bytes
  return (typeof value === 'string' || Buffer.isBuffer(value)) && value.length > MOST_PACKED
}

function noteStale(error: unknown): never {
  if (isStalePlan(error)) forgetStatements()
  throw error
}

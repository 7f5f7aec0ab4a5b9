import { createHash } from 'node:crypto'
import {
  type PostgresCursor,
  type PostgresPool,
  type PostgresPoolClient,
  type PostgresQueryResult,
  sql,
} from 'kysely'
import type pg from 'pg'
import { copyOut, isCopy } from './copy-out.ts'
import { createRouter } from './route-statements.ts'

/**
 * More than the number of fixed statement texts in the program. Texts beyond this limit are generated ones and get no
 * name.
 */
const MOST = 800

/** An officer's statement that begins with this is planned once per connection too, where `isMarked` is given. */
export const PLAN_ONCE = sql.raw('/* plan once */')
export const isMarked = (text: string) => text.startsWith('/* plan once */')
/** The same for all statements after this one, until the connection goes back to its pool. */
export const PLAN_ALL_ONCE = '/* plan all once */'

/**
 * Settings for a transaction whose statements all find their rows by keys. PostgreSQL would go on planning those that
 * take an array, because it expects longer arrays than it gets. A plan made while a table is small must not read all
 * of it. Not for Citus, which can keep only some plans.
 */
export const KEEP_PLANS = {
  plan_cache_mode: 'force_generic_plan',
  enable_seqscan: 'off',
  jit: 'off',
} as const

/**
 * Wraps a pool so that statements with parameters are named (prepared): PostgreSQL parses each one once per
 * connection, and soon reuses its plan. Use it only for statements that always read few rows, because a plan made for
 * few rows would also be used for many.
 */
export function planOnce(pool: pg.Pool, isFixed = (_text: string) => true): PostgresPool {
  const names = new Map<string, string>()
  const nameOf = (text: string) => {
    const known = names.get(text)
    if (known !== undefined || names.size >= MOST) return known
    const name = createHash('sha256').update(text).digest('hex').slice(0, 32)
    names.set(text, name)
    return name
  }
  return {
    options: pool.options,
    async connect() {
      let isAllFixed = false
      return nameStatements(await pool.connect(), (text) => {
        isAllFixed ||= text.startsWith(PLAN_ALL_ONCE)
        return isAllFixed || isFixed(text) ? nameOf(text) : undefined
      })
    },
    end: () => pool.end(),
  }
}

function nameStatements(
  client: pg.PoolClient,
  nameOf: (text: string) => string | undefined,
): PostgresPoolClient {
  const route = createRouter()
  function query<R>(text: string, values: readonly unknown[]): Promise<PostgresQueryResult<R>>
  function query<R>(cursor: PostgresCursor<R>): PostgresCursor<R>
  function query(written: unknown, given: readonly unknown[] = []): unknown {
    if (typeof written !== 'string') throw new TypeError('rows of these acts are few: no cursor')
    const [text, values] = route(written, given)
    if (isCopy(text)) return copyOut(client, text)
    // A text without parameters may hold several statements, of which the last one answers.
    if (values.length === 0) return client.query(text).then((answers) => [answers].flat().at(-1))
    const name = nameOf(text)
    return client.query({ text, values: [...values], ...(name !== undefined && { name }) })
  }
  return { query, release: (destroy) => client.release(destroy) }
}

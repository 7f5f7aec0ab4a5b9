// The one place that sets a transaction's session values. They form a stack, so that each call leaves what it found.
import { type RawBuilder, sql } from 'kysely'
import pg from 'pg'
import { isCitus, routeScope } from './citus.ts'
import { type Keeps, markKeeps } from './statements/plan-once.ts'
import type { Tx } from './transaction.ts'

export type Settings = Readonly<Record<string, string>>

export interface Layer {
  values: Settings
  /** Makes this a planner profile. Only the innermost one holds, so a query's plan does not depend on its caller. */
  keeps?: Keeps
}

interface Session {
  /** What holds outside every layer. A missing `app.*` value is empty. */
  base: Layer
  layers: Layer[]
}

const sessions = new WeakMap<Tx, Session>()

/** Sets a transaction's first values, and reads the columns `also` in the same round trip. They take no parameters. */
export async function beginSession<R>(tx: Tx, values: Settings, also: RawBuilder<unknown>): Promise<R> {
  sessions.set(tx, { base: { values }, layers: [] })
  const row = await send<R>(tx, { values }, { last: also })
  if (!row) throw new Error('the settings gave no row')
  return row
}

/** The values that hold now. */
export function readSession(tx: Tx): Settings {
  return flatten(sessionOf(tx)).values
}

/** Runs `fn` with these values, and restores the earlier ones, also after an error. */
export async function withLayer<T>(tx: Tx, layer: Layer, fn: () => Promise<T>): Promise<T> {
  const leave = (): Promise<void> =>
    change(tx, (session) => {
      session.layers = session.layers.filter((one) => one !== layer)
    })
  let result: T
  try {
    await enterLayer(tx, layer)
    result = await fn()
  } catch (error) {
    // After an error of the database this fails too, and the rollback restores the values.
    await leave().catch(() => undefined)
    throw error
  }
  await leave()
  return result
}

export function enterLayer(tx: Tx, layer: Layer): Promise<void> {
  return change(tx, (session) => {
    session.layers = [...session.layers, layer]
  })
}

/** Sets each value until the transaction ends, or the innermost layer that has set it too. */
export function enterValues(tx: Tx, values: Settings): Promise<void> {
  return change(tx, ({ base, layers }) => {
    for (const [name, value] of Object.entries(values)) {
      const owner = layers.findLast((layer) => name in layer.values) ?? base
      owner.values = { ...owner.values, [name]: value }
    }
  })
}

/** When `fn` throws, its writes and its session values are undone, and the transaction can go on. */
export async function withSavepoint<T>(tx: Tx, fn: () => Promise<T>): Promise<T> {
  const { base, layers } = sessionOf(tx)
  const saved = [base, ...layers].map((layer) => ({ layer, values: layer.values }))
  await sql`savepoint attempt`.execute(tx)
  try {
    const result = await fn()
    await sql`release savepoint attempt`.execute(tx)
    return result
  } catch (error) {
    // A lost connection fails here too, and its first error is the one to tell.
    await sql`rollback to savepoint attempt; release savepoint attempt`.execute(tx).catch(() => undefined)
    for (const { layer, values } of saved) layer.values = values
    sessionOf(tx).layers = layers
    throw error
  }
}

/** Runs `fn` for its result, and undoes its writes. */
export async function withTrial<T>(tx: Tx, fn: () => Promise<T>): Promise<T> {
  const trial = Promise.withResolvers<T>()
  const undo = new Error('a trial is rolled back')
  await withSavepoint(tx, async () => {
    trial.resolve(await fn())
    throw undo
  }).catch((error: unknown) => {
    if (error !== undo) throw error
  })
  return trial.promise
}

function sessionOf(tx: Tx): Session {
  const session = sessions.get(tx) ?? { base: { values: {} }, layers: [] }
  sessions.set(tx, session)
  return session
}

function flatten({ base, layers }: Session): Layer {
  const profile = layers.findLast(({ keeps }) => keeps !== undefined)
  const holding = layers.filter((layer) => layer.keeps === undefined || layer === profile)
  return { ...profile, values: Object.assign({}, base.values, ...holding.map(({ values }) => values)) }
}

/** Changes the stack, and sends the database what differs. */
async function change(tx: Tx, alter: (session: Session) => void): Promise<void> {
  const session = sessionOf(tx)
  const before = flatten(session)
  alter(session)
  const after = flatten(session)
  const changed = Object.keys({ ...before.values, ...after.values })
    .map((name) => [name, after.values[name] ?? ''] as const)
    .filter(([name, value]) => value !== (before.values[name] ?? ''))
  if (changed.length === 0 && before.keeps === after.keeps) return
  // The server, the role and the connection may each have a value of their own for a setting of PostgreSQL.
  const unknown = changed
    .filter(([name]) => !name.startsWith('app.') && !(name in session.base.values))
    .map(([name]) => sql`current_setting(${name}) as ${sql.id(name)}`)
  const first = unknown.length > 0 ? sql.join(unknown) : undefined
  const row = await send<Settings>(tx, { ...after, values: Object.fromEntries(changed) }, { first })
  const { set_config: _, ...earlier } = row ?? {}
  session.base.values = { ...earlier, ...session.base.values }
}

/**
 * Sets values, and returns the columns that it reads `first` or `last`. On Citus it uses `set local`, because
 * set_config() does not reach the other machines of the cluster.
 */
async function send<R>(
  tx: Tx,
  { values, keeps }: Layer,
  { first, last }: Partial<Record<'first' | 'last', RawBuilder<unknown> | undefined>>,
): Promise<R | undefined> {
  const list = Object.entries(values)
  const run = async (statement: RawBuilder<unknown>): Promise<R | undefined> =>
    (await sql<R>`${markKeeps(keeps)}${statement}`.execute(tx)).rows[0]
  if (list.length === 0 && !last) return run(sql``)
  if (!(await isCitus(tx))) {
    const set = list.map(([name, value]) => sql`set_config(${name}, ${value}, true)`)
    return run(sql`select ${sql.join([first ?? [], set, last ?? []].flat())}`)
  }
  const earlier = first && (await run(sql`select ${first}`))
  const route = routeScope(tx, values['app.kabkota'])
  const later = await run(sql`${route} do ${sql.lit(blockOf(list))}${last ? sql`; select ${last}` : sql``}`)
  return earlier ?? later
}

/** In a block, because for each `set` of a plain list Citus would send the workers the whole list. */
export function blockOf(settings: readonly (readonly [string, string])[]): string {
  const set = settings.map(([name, value]) => `set local ${name} = ${pg.escapeLiteral(value)};`)
  // Use one connection per machine. Otherwise a transaction that has read many regions can't write to a reference
  // table.
  const citus_own = `set local citus.propagate_set_commands = 'local'; set local citus.multi_shard_modify_mode = 'sequential';`
  return `begin ${citus_own} ${set.join(' ')} end`
}

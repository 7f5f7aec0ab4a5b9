import { type RawBuilder, sql } from 'kysely'
import pg from 'pg'
import { KEEP_PLANS, PLAN_ALL_ONCE } from './plan-once.ts'
import type { Tx } from './transaction.ts'
import { markRegency } from './route-statements.ts'

let citus: boolean | undefined

/** True when the server is part of a Citus cluster. Asked once per process, because a process uses one server. */
export async function isCitus(tx: Tx): Promise<boolean> {
  citus ??= (await sql`select from pg_extension where extname = 'citus'`.execute(tx)).rows.length > 0
  return citus
}

/** The same without asking: false until this process has run a transaction. */
export function isKnownCitus(): boolean {
  return citus === true
}

/** On Citus: the value of `app.kabkota` in each transaction. */
const scopes = new WeakMap<Tx, string>()

const narrowed = new WeakMap<Tx, readonly string[]>()

/** On Citus: while this transaction's scope is the nation, it sees regional tables only in these regencies. */
export function narrowNation(tx: Tx, regencies: readonly string[]): void {
  narrowed.set(tx, regencies)
}

/** On Citus: the regency of a session that sees only one. Otherwise null. */
export function findOnlyRegency(tx: Tx): string | null {
  const kode = scopes.get(tx) ?? ''
  return /^\d{4}$/.test(kode) ? kode : null
}

/**
 * On Citus, in a session of one regency: the condition that a row is of that regency, so that no other worker is asked.
 * `nameRegency` adds it by itself for the tables in `REGIONAL`.
 */
export function inRegency(tx: Tx, alias?: string): RawBuilder<unknown> {
  const kode = findOnlyRegency(tx)
  if (kode === null) return sql`true`
  return sql`${sql.raw(alias ? `${alias}.` : '')}kode_kabkota = ${kode}`
}

/**
 * Ends a subquery that must be run as it is written: a plan that was made while a table was small may scan
 * instead of looking up. A cluster runs such a statement for one regency only, so there a wider session gets none.
 */
export function fence(tx: Tx): RawBuilder<unknown> {
  return isKnownCitus() && findOnlyRegency(tx) === null ? sql`` : sql`offset 0`
}

type Settings = Readonly<Record<string, string>>

/**
 * Sets session settings for the rest of this transaction. On Citus it uses `set local`, because set_config() does not
 * reach the other machines of the cluster.
 */
export async function setLocal(tx: Tx, settings: Settings): Promise<void> {
  await sendSettings(tx, settings, null)
}

/**
 * Plans each further statement of this transaction once per connection, without knowing its parameters. Only where all
 * of them find their rows by keys. Citus can't keep such plans, so there it does nothing.
 */
export async function keepPlans(tx: Tx): Promise<void> {
  if (await isCitus(tx)) return
  const set = Object.entries(KEEP_PLANS).map(([name, value]) => sql`set_config(${name}, ${value}, true)`)
  await sql`${sql.raw(PLAN_ALL_ONCE)} select ${sql.join(set)}`.execute(tx)
}

/** Runs `fn` with the first value of each setting, and then sets the second. */
export async function withSettings<T>(
  tx: Tx,
  settings: Readonly<Record<string, readonly [string, string]>>,
  fn: () => Promise<T>,
): Promise<T> {
  const set = (at: 0 | 1): Promise<void> =>
    setLocal(tx, Object.fromEntries(Object.entries(settings).map(([name, pair]) => [name, pair[at]])))
  await set(0)
  try {
    const result = await fn()
    await set(1)
    return result
  } catch (error) {
    // After an error of the database this fails too, and the rollback undoes the settings.
    await set(1).catch(() => undefined)
    throw error
  }
}

/** The same as `setLocal`, and returns the columns `also` in the same round trip. They take no parameters. For a pool of `planOnce`. */
export async function setLocalAndRead<R>(tx: Tx, settings: Settings, also: RawBuilder<unknown>): Promise<R> {
  const [row] = await sendSettings<R>(tx, settings, also)
  if (!row) throw new Error('the settings gave no row')
  return row
}

async function sendSettings<R>(tx: Tx, settings: Settings, also: RawBuilder<unknown> | null): Promise<R[]> {
  const list = Object.entries(settings)
  if (!(await isCitus(tx))) {
    const set = list.map(([name, value]) => sql`set_config(${name}, ${value}, true)`)
    return (await sql<R>`select ${sql.join([...set, also ?? sql`true`])}`.execute(tx)).rows
  }
  const then = also ? sql`; select ${also}` : sql``
  if (settings['app.kabkota'] !== undefined) scopes.set(tx, settings['app.kabkota'])
  const routed = scopes.get(tx) === '*' ? narrowed.get(tx) : findOnlyRegency(tx)
  const mark = sql.raw(markRegency(routed ?? null))
  return (await sql<R>`${mark} do ${sql.lit(blockOf(list))}${then}`.execute(tx)).rows
}

/** In a block, because for each `set` of a plain list Citus would send the workers the whole list. */
function blockOf(settings: readonly (readonly [string, string])[]): string {
  const set = settings.map(([name, value]) => `set local ${name} = ${pg.escapeLiteral(value)};`)
  // Use one connection per machine. Otherwise a transaction that has read many regions can't write to a reference
  // table.
  const citus_own = `set local citus.propagate_set_commands = 'local'; set local citus.multi_shard_modify_mode = 'sequential';`
  return `begin ${citus_own} ${set.join(' ')} end`
}

/** Runs a query that sees every case of the session's regions. Of its rows, only what the session may know may reach the answer. */
export async function readAllCases<R>(tx: Tx, query: RawBuilder<R>): Promise<R[]> {
  const wide = { 'app.peran': 'sistem', 'app.desa': '', 'app.pendamping': '', 'app.segel': '2' }
  const pairs = Object.keys(wide).map(
    (name) => sql`${sql.lit(name)}, coalesce(current_setting(${name}, true), '')`,
  )
  const settings = await sql<{
    own: Record<string, string>
  }>`select json_build_object(${sql.join(pairs)}) as own`.execute(tx)
  const own = settings.rows[0]?.own
  if (!own) throw new Error('the settings gave no row')
  await setLocal(tx, wide)
  const { rows } = await query.execute(tx)
  await setLocal(tx, own)
  return rows
}

/**
 * Calls a function that looks beyond the session and returns nothing. On PostgreSQL it has the owner's rights. On Citus
 * it has the caller's, so the session sees every region and case for this one statement.
 */
export async function runUnscoped(tx: Tx, call: RawBuilder<unknown>): Promise<void> {
  if (!(await isCitus(tx))) return void (await call.execute(tx))
  const wide = { 'app.peran': 'sistem', 'app.desa': '', 'app.pendamping': '', 'app.segel': '3' }
  const names = [...Object.keys(wide), 'app.kabkota']
  // each regency by its code, because '*' is not for every database role
  const { rows } = await sql<{ own: Record<string, string>; regencies: string }>`
    select json_build_object(${sql.join(names.map((name) => sql`${sql.lit(name)}, current_setting(${name})`))}) as own,
      array_to_string(array(select w.kode from wilayah w
        where w.kode_induk = any (array(select v.kode from wilayah v where v.kode_induk is null))), ',') as regencies`.execute(
    tx,
  )
  const [row] = rows
  if (!row) throw new Error('the settings gave no row')
  await setLocal(tx, { ...wide, 'app.kabkota': row.regencies })
  await call.execute(tx)
  await setLocal(tx, row.own)
}

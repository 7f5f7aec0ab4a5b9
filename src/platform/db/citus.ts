import { type RawBuilder, sql } from 'kysely'
import pg from 'pg'
import type { Tx } from './transaction.ts'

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

/** On Citus: the regency of a session that sees only one. Otherwise null. */
export function findOnlyRegency(tx: Tx): string | null {
  const kode = scopes.get(tx) ?? ''
  return /^\d{4}$/.test(kode) ? kode : null
}

/**
 * A condition that says what the policy `dalam_lingkup` holds anyway, when the session is of one regency. Citus reads
 * no policy, so without it a statement asks each worker, and fails when any is down. `alias`: of a table with that policy.
 */
export function inRegency(tx: Tx, alias?: string): RawBuilder<unknown> {
  const kode = findOnlyRegency(tx)
  if (kode === null) return sql`true`
  return sql`${sql.raw(alias ? `${alias}.` : '')}kode_kabkota = ${kode}`
}

/**
 * Sets session settings for the rest of this transaction. On Citus it uses `set local`, because set_config() does not
 * reach the other machines of the cluster. Also returns the columns `also`, which saves the caller a query.
 */
export async function setLocal<R extends object = object>(
  tx: Tx,
  settings: Readonly<Record<string, string>>,
  also: RawBuilder<unknown> = sql`true`,
): Promise<R> {
  const list = Object.entries(settings)
  const isSpread = await isCitus(tx)
  if (isSpread) {
    const set = list.map(([name, value]) => `set local ${name} = ${pg.escapeLiteral(value)};`)
    // Use one connection per machine. Otherwise a transaction that has read many regions can't write to a reference
    // table.
    const citus_own = `set local citus.propagate_set_commands = 'local'; set local citus.multi_shard_modify_mode = 'sequential';`
    const body = `begin ${citus_own} ${set.join(' ')} end`
    await sql`do ${sql.lit(body)}`.execute(tx)
    if (settings['app.kabkota'] !== undefined) scopes.set(tx, settings['app.kabkota'])
  }
  const set = isSpread ? [] : list.map(([name, value]) => sql`set_config(${name}, ${value}, true)`)
  const { rows } = await sql<R>`select ${sql.join([...set, also])}`.execute(tx)
  const row = rows[0]
  if (!row) throw new Error('the settings gave no row')
  return row
}

/**
 * Calls a function that looks beyond the session and returns nothing. On PostgreSQL it has the owner's rights. On Citus
 * it has the caller's, so the session sees every region and case for this one statement.
 */
export async function runUnscoped(tx: Tx, call: RawBuilder<unknown>): Promise<void> {
  if (!(await isCitus(tx))) return void (await call.execute(tx))
  const wide = { 'app.peran': 'sistem', 'app.desa': '', 'app.pendamping': '' }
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

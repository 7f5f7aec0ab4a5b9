import { type Kysely, type RawBuilder, sql } from 'kysely'
import type { DB } from './schema/tables.ts'
import { readSession } from './session.ts'
import type { Tx } from './transaction.ts'
import { markRegency } from './statements/route-statements.ts'

let citus: boolean | undefined

/** True when the server is part of a Citus cluster. Asked once per process, because a process uses one server. */
export async function isCitus(db: Kysely<DB>): Promise<boolean> {
  citus ??= (await sql`select from pg_extension where extname = 'citus'`.execute(db)).rows.length > 0
  return citus
}

/** The same without asking: false until this process has run a transaction. */
export function isKnownCitus(): boolean {
  return citus === true
}

const narrowed = new WeakMap<Tx, readonly string[]>()

/** On Citus: while this transaction's scope is the nation, it sees regional tables only in these regencies. */
export function narrowNation(tx: Tx, regencies: readonly string[]): void {
  narrowed.set(tx, regencies)
}

const narrowedScopes = new WeakMap<Tx, readonly string[]>()

/** The same for any scope of more than one regency. */
export function narrowScopes(tx: Tx, regencies: readonly string[]): void {
  narrowedScopes.set(tx, regencies)
}

/** On Citus: the regency of a session that sees only one. Otherwise null. */
export function findOnlyRegency(tx: Tx): string | null {
  const kode = isKnownCitus() ? (readSession(tx)['app.kabkota'] ?? '') : ''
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

/** On Citus: the mark by which a transaction's connection names the session's regency in statements. */
export function routeScope(tx: Tx): string {
  const routed = readSession(tx)['app.kabkota'] === '*' ? narrowed.get(tx) : findOnlyRegency(tx)
  return markRegency(routed ?? narrowedScopes.get(tx) ?? null)
}

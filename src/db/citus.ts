import { type RawBuilder, sql } from 'kysely'
import pg from 'pg'
import type { Tx } from './transaction.ts'

let citus: boolean | undefined

/** True when the server is part of a Citus cluster. Asked once per process, because a process uses one server. */
export async function isCitus(tx: Tx): Promise<boolean> {
  citus ??= (await sql`select from pg_extension where extname = 'citus'`.execute(tx)).rows.length > 0
  return citus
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
  }
  const set = isSpread ? [] : list.map(([name, value]) => sql`set_config(${name}, ${value}, true)`)
  const { rows } = await sql<R>`select ${sql.join([...set, also])}`.execute(tx)
  const row = rows[0]
  if (!row) throw new Error('the settings gave no row')
  return row
}

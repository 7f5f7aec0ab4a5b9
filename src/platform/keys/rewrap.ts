import { sql } from 'kysely'
import pg from 'pg'
import { hasCitus } from '../db/cluster/cluster-nodes.ts'
import { nameConstraint } from '../db/constraint.ts'
import type { WrappedKey } from './keys.ts'
import { copyInstallationKey, type KeyAct } from './keys-store.ts'

/**
 * From now on the database refuses keys that are encrypted with an older key-encryption key than this, also from a
 * program that has not learnt of the new one. Changes nothing and throws `keys_kek` while there are such keys.
 */
export async function refuseOldKeks(owner: pg.Client, version: number): Promise<void> {
  const limit = pg.escapeLiteral(String(version))
  // two statements, because Citus adds a constraint only on its own
  await owner.query('begin')
  try {
    await owner.query('alter table keys.subject_key drop constraint if exists keys_kek')
    await owner.query(
      `alter table keys.subject_key add constraint keys_kek check (kek_version >= ${limit}::smallint) not valid`,
    )
  } finally {
    // after an error this rolls back
    await owner.query('commit')
  }
  try {
    await owner.query('alter table keys.subject_key validate constraint keys_kek')
  } catch (error) {
    await owner.query('alter table keys.subject_key drop constraint keys_kek')
    throw nameConstraint(error)
  }
  await owner.query(
    `delete from keys.fingerprint where name ~ '^kek-' and substr(name, 5)::int < ${limit}::smallint`,
  )
  if (await hasCitus(owner))
    await owner.query('delete from keys.installation_key where kek_version < $1', [version])
}

const AT_ONCE = 5000

/** How many keys were encrypted again, and the last id; null after the last subject. */
export interface Rewrapped {
  last: string | null
  jumlah: number
}

interface Row extends WrappedKey {
  subject_id: string
  kode_kabkota: string
}

/**
 * Encrypts the next subjects' keys with the newest key-encryption key, in the order of their ids. Nothing else
 * changes, so people can work on.
 */
export async function rewrapNext({ tx, keystore }: KeyAct, after: string | null): Promise<Rewrapped> {
  const { rows } = await sql<Row>`
    select subject_id, kode_kabkota, wrapped, kek_version from keys.subject_key
    where ${after === null ? sql`true` : sql`subject_id > ${after}::uuid`}
    order by subject_id limit ${AT_ONCE}`.execute(tx)
  const fresh = keystore.rewrap(rows)
  const changed = rows.flatMap((row, n) => {
    const next = fresh[n]
    return next && next.kek_version !== row.kek_version ? [{ row, next }] : []
  })
  if (changed.length > 0)
    await sql`
      update keys.subject_key k set wrapped = n.wrapped, kek_version = n.kek_version
      from unnest(${changed.map(({ row }) => row.subject_id)}::uuid[], ${changed.map(({ row }) => row.kode_kabkota)}::text[],
        ${changed.map(({ next }) => next.wrapped)}::bytea[], ${changed.map(({ next }) => next.kek_version)}::smallint[])
        as n (subject_id, kode_kabkota, wrapped, kek_version)
      where k.subject_id = n.subject_id and k.kode_kabkota = n.kode_kabkota`.execute(tx)
  // The installation's key has the lowest id.
  if (after === null) await copyInstallationKey(tx)
  return { last: rows.length < AT_ONCE ? null : (rows.at(-1)?.subject_id ?? null), jumlah: changed.length }
}

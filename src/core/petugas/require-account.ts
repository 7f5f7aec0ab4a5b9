import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'

/**
 * A regency's administrator acts only on accounts of that regency: those that have a role there, or had one and work nowhere else.
 * `isAppointing`: also on an account that has no role at all. Problems: petugas.tidak_ada, petugas.wilayah_lain.
 */
export async function requireOwnAccount(
  { tx, actor }: Act,
  petugas_id: string,
  { isAppointing = false } = {},
): Promise<void> {
  const known = await sql`select from petugas where petugas_id = ${petugas_id}`.execute(tx)
  if (known.rows.length === 0) throw new Problem('petugas.tidak_ada')
  if (actor.peran !== 'admin_kabkota') return
  const { rows } = await sql<{ isHere: boolean; isCurrent: boolean }>`
    select dalam_lingkup(left(kode_wilayah, 4), null) as "isHere",
      sampai is null or sampai > (jam() at time zone 'Asia/Jakarta')::date as "isCurrent"
    from penugasan where petugas_id = ${petugas_id}`.execute(tx)
  const current = rows.filter(({ isCurrent }) => isCurrent)
  if (isAppointing && current.length === 0) return
  if (!(current.length > 0 ? current : rows).some(({ isHere }) => isHere))
    throw new Problem('petugas.wilayah_lain')
}

/** Says why the database would refuse a regency's administrator to revoke this officer's keys. Problem petugas.kunci_pihak_lain. */
export async function requireOwnKeys({ tx, actor }: Act, petugas_id: string): Promise<void> {
  if (actor.peran !== 'admin_kabkota') return
  const { rows } = await sql`
    select from petugas_kunci where petugas_id = ${petugas_id} and dicabut is null
      and kode_wilayah <> all (${actor.kabkota.split(',')}::text[])`.execute(tx)
  if (rows.length > 0) throw new Problem('petugas.kunci_pihak_lain')
}

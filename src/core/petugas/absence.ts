import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { inForce } from './petugas-store.ts'

const TODAY: RawBuilder<string> = sql`(jam() at time zone 'Asia/Jakarta')::date`

/** The absences that count and are not over, as a subquery. An officer has at most one. */
export const PLANNED: RawBuilder<unknown> = sql`(select c.* from cuti c where c.sampai >= ${TODAY}
  and not exists (select from cuti n where n.petugas_id = c.petugas_id and n.urutan > c.urutan))`

const AWAY: RawBuilder<unknown> = sql`(select c.* from ${PLANNED} c where c.mulai <= ${TODAY})`

/** SQL condition: this officer is away today. False for null. */
export function isAwaySql(petugasId: RawBuilder<unknown>): RawBuilder<boolean> {
  return sql`coalesce(${petugasId} in (select c.petugas_id from ${AWAY} c), false)`
}

/** Who is away today, in any region, and their last day (YYYY-MM-DD). */
export async function findAbsences({
  tx,
}: Pick<Act, 'tx'>): Promise<{ petugas_id: string; sampai: string }[]> {
  const { rows } = await sql<{ petugas_id: string; sampai: string }>`
    select c.petugas_id, c.sampai from ${AWAY} c order by c.sampai, c.petugas_id`.execute(tx)
  return rows
}

/** Nothing new is given to somebody who is away. Problem petugas.sedang_cuti, at the field `isian`. */
export async function requirePresent(
  { tx }: Act,
  petugas_id: string,
  isian: string,
  hari: string | RawBuilder<string> = TODAY,
): Promise<void> {
  const { rows } = await sql`
    select from ${PLANNED} c where c.petugas_id = ${petugas_id} and ${hari}::date between c.mulai and c.sampai`.execute(
    tx,
  )
  if (rows.length > 0) throw new Problem('petugas.sedang_cuti', { isian })
}

/**
 * Who makes the visits today that were given to an officer in a village: they, or their stand-in. Null, which means every field
 * officer, when the stand-in can't either. Nothing is rewritten, so the work moves on the first day and returns after the last.
 */
export function visitorSql(
  given: RawBuilder<unknown>,
  kodeDesa: RawBuilder<unknown>,
): RawBuilder<string | null> {
  return sql`(case when ${isAwaySql(given)} then (select ganti.pengganti_id from ${AWAY} ganti
    where ganti.petugas_id = ${given} and not ${isAwaySql(sql`ganti.pengganti_id`)}
      and exists (select from penugasan where penugasan.petugas_id = ganti.pengganti_id and ${inForce()}
        and penugasan.peran = 'petugas_lapangan' and starts_with(${kodeDesa}, penugasan.kode_wilayah)))
    else ${given} end)`
}

/** SQL condition: the open row `k` of kunjungan_keluarga is for this field officer. Who is away still finds their own. */
export function isOwnVisitSql({ actor }: Pick<Act, 'actor'>): RawBuilder<boolean> {
  const own = sql`${actor.petugas_id}::uuid`
  if (actor.peran !== 'petugas_lapangan') return sql`(k.hasil is null and k.pengunjung_id = ${own})`
  return sql`(k.hasil is null and k.pengunjung_id = any (array(select c.petugas_id from ${AWAY} c union all select ${own}))
    and ${own} in (k.pengunjung_id, coalesce(${visitorSql(sql`k.pengunjung_id`, sql`k.kode_desa`)}, ${own})))`
}

export interface NewAbsence {
  cuti_id: string
  petugas_id: string
  mulai?: string
  sampai?: string
  pengganti_id?: string | undefined
}

/** Returns false if it was stored before. */
export async function appendAbsence(
  act: Act,
  absence: NewAbsence,
  role: Record<'penugasan_id' | 'peran' | 'kode_wilayah', string>,
): Promise<boolean> {
  const { cuti_id, petugas_id, mulai = null, sampai = null, pengganti_id = null } = absence
  await sql`select pg_advisory_xact_lock(hashtext(${`cuti ${petugas_id}`}))`.execute(act.tx)
  const { rows: earlier } = await sql`select from cuti where petugas_id = ${petugas_id}`.execute(act.tx)
  const { numAffectedRows } = await sql`
    insert into cuti (cuti_id, petugas_id, urutan, mulai, sampai, pengganti_id, penugasan_id, peran, kode_wilayah, oleh_petugas_id)
    values (${cuti_id}, ${petugas_id}, ${earlier.length + 1}, ${mulai}, ${sampai}, ${pengganti_id}, ${role.penugasan_id},
      ${role.peran}, ${role.kode_wilayah}, ${act.actor.petugas_id})
    on conflict (cuti_id) do nothing`.execute(act.tx)
  return Boolean(numAffectedRows)
}

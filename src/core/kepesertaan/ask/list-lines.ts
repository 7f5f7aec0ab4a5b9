import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Asked, inForceSql, listsSql } from '../receives.ts'
import { type RegencyAsked, regencySql } from './regency.ts'

/**
 * What the lists decided here say: who has a place, and if not, why (`alasan`). `holder_id` is the family, or the person where none
 * is known; `individu_id` is the person, or who receives for the family. A line that is not `is_aid` is about the register itself.
 * Only `has_place` says who receives: a line that `awaits_fact` may keep its place meanwhile.
 * Search by `periode`, `program` and `holder_id`, or by `kode_desa` with `has_place` or `awaits_fact`.
 */
export function listLinesSql(kode_kabkota: RegencyAsked): RawBuilder<unknown> {
  // PostgreSQL puts each expression into the caller's condition, where it must match that of a partial index
  return sql`
    select periode, program, keluarga_id as holder_id, individu_id, kode_desa, sejak, baru, alasan, kode_kabkota,
      program <> 'DTKS' as is_aid,
      nomor is not null as has_place,
      alasan = 'program.ditinjau' as is_under_review,
      alasan = 'program.di_luar_kuota' as awaits_quota,
      starts_with(alasan, 'program.menunggu') as awaits_fact,
      alasan = 'dtks.ditetapkan' as is_registered,
      starts_with(alasan, 'dtks.dikeluarkan') as has_left_register
    from penetapan_butir where ${regencySql(kode_kabkota)}`
}

/** The lines that give aid. */
export function listPlacesSql(kode_kabkota: RegencyAsked): RawBuilder<unknown> {
  return sql`select * from (${listLinesSql(kode_kabkota)}) line where has_place`
}

/** The lines about the register, one for each person and list. */
export function registerLinesSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`select * from (${listLinesSql(kode_kabkota)}) line where not is_aid`
}

/** The lines of each programme's list in force, today or on the day `hari`. */
export function linesInForceSql(asked: Pick<Asked, 'hari'> & { kode_kabkota: string }): RawBuilder<unknown> {
  return sql`
    select b.* from (${listsSql(asked)}) l
    join (${listLinesSql(asked.kode_kabkota)}) b
      on b.periode = l.periode and b.kode_kabkota = l.kode_kabkota and b.program = l.program ${inForceSql(asked, 'b')}`
}

/** A condition on the line with the alias `line`: it gave a place that its holder no longer has in the list `periode`. */
export function isPlaceLostSql(
  kode_kabkota: string,
  line: string,
  periode: RawBuilder<unknown>,
): RawBuilder<unknown> {
  const earlier = sql.ref(line)
  return sql`(${earlier}.has_place and not exists (
    select later.program from (${listPlacesSql(kode_kabkota)}) later
    where later.periode = ${periode} and later.kode_kabkota = ${earlier}.kode_kabkota
      and later.program = ${earlier}.program and later.holder_id = ${earlier}.holder_id))`
}

/** The `periode` of the newest list that the ministry has decided here, or null. `which`: a condition on `periode`. */
export function lastListSql(
  kode_kabkota: string,
  which: RawBuilder<unknown> = sql`true`,
): RawBuilder<{ periode: string | null }> {
  return sql`select max(periode) as periode from penetapan_kabkota where kode_kabkota = ${kode_kabkota} and ${which}`
}

/** '' before the first list, because Citus rejects a subquery that compares with a null. */
export async function findLastList({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<string> {
  const { rows } = await lastListSql(kode_kabkota).execute(tx)
  return rows[0]?.periode ?? ''
}

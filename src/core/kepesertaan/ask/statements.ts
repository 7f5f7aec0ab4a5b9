import { type RawBuilder, sql } from 'kysely'
import { type RegencyAsked, regencySql } from './regency.ts'

/** Ids, or SQL for an array of them. */
type Ids = readonly (string | null)[] | RawBuilder<unknown>

/**
 * Everything that was said about aid, also what waits, was refused or is overruled: it tells where a word came from, never who
 * receives. `holder_id` is whichever of `individu_id` and `keluarga_id` is set. `is_answer`: the ministry's, as recorded.
 * `is_from_file`: an import said it, or the mending of one. `warisan`: it counts from before a second officer was needed.
 */
export function statementsSql(
  kode_kabkota: RegencyAsked,
  about?: { people: Ids; families: Ids },
): RawBuilder<unknown> {
  const isTheirs = about
    ? sql`and (individu_id = any (${about.people}::uuid[]) or keluarga_id = any (${about.families}::uuid[]))`
    : sql``
  return sql`
    select kepesertaan_id, program, status, individu_id, keluarga_id, sumber, tanggal_sumber, created_at, catatan_id, pindah_id,
      warisan, kode_kabkota,
      coalesce(individu_id, keluarga_id) as holder_id,
      pencatatan_id is not null as is_answer,
      sumber in ('impor', 'ralat') as is_from_file
    from kepesertaan where ${regencySql(kode_kabkota)} ${isTheirs}`
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type Asked, receivesSql } from '../../core/kepesertaan/receives.ts'
import { dateOf, lastOf, nextPeriode, startOfDate } from '../../core/periode/wib.ts'
import { candidatesSql, FIRST_PAID } from '../../core/penduduk/penerima.ts'
import { isListableSql } from '../../core/penduduk/awaited.ts'

/** A programme that the ministry decides elsewhere, in one regency and month. */
export interface RecordedList {
  program: string
  periode: string
  kode_kabkota: string
}

export type Whose = Pick<Asked, 'individuIds' | 'keluargaIds' | 'before'>

/**
 * Who receives it at the end of that month, in the shape of an own list's lines: `keluarga_id`, `individu_id`, `kode_desa`,
 * `kode_kabkota`, `nilai_enc`. No answer says who receives for a family, so `candidatesSql` does.
 */
export function recordedSql(
  { program, periode, kode_kabkota }: RecordedList,
  whose: Whose = {},
): RawBuilder<unknown> {
  const hari = dateOf(lastOf(startOfDate(`${nextPeriode(periode)}-01`)))
  return sql`
    select distinct on (r.kode_kabkota, r.keluarga_id, r.individu_id) coalesce(r.keluarga_id, r.individu_id) as keluarga_id,
      i.individu_id, i.kode_desa, r.kode_kabkota, null::bytea as nilai_enc
    from (${receivesSql({ kode_kabkota, program, hari, ...whose })}) r
    left join ${candidatesSql()} a on a.keluarga_id = r.keluarga_id and a.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id = coalesce(r.individu_id, a.individu_id) and i.kode_kabkota = r.kode_kabkota
    where r.status = 'ikut' and ${isListableSql('i')}
    order by r.kode_kabkota, r.keluarga_id, r.individu_id, ${FIRST_PAID}`
}

/** The people of these villages and their families, so that a list is read in parts. */
export async function findInhabitants(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  villages: readonly string[],
): Promise<Whose> {
  const { rows } = await sql<{ individu_id: string; keluarga_id: string | null }>`
    select i.individu_id, a.keluarga_id from individu i
    left join ${candidatesSql()} a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
    where i.kode_kabkota = ${kode_kabkota} and i.kode_desa = any (${villages}::text[])`.execute(tx)
  const keluargaIds = [...new Set(rows.flatMap(({ keluarga_id }) => keluarga_id ?? []))]
  return { individuIds: rows.map(({ individu_id }) => individu_id), keluargaIds }
}

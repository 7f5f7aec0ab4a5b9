import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type Asked, receivesSql } from '../../core/kepesertaan/receives.ts'
import { dateOf, lastOf, nextPeriode, startOfDate } from '../../core/periode/wib.ts'

/** A programme that the ministry decides elsewhere, in one regency and month. */
export interface RecordedList {
  program: string
  periode: string
  kode_kabkota: string
}

type Whose = Pick<Asked, 'individuIds' | 'keluargaIds' | 'before'>

/**
 * Who receives it at the end of that month, in the shape of an own list's lines: `keluarga_id`, `individu_id`, `kode_desa`,
 * `kode_kabkota`, `nilai_enc`. No answer says who receives for a family, so its first living member is named, the head before all.
 * A protected member comes last, so that the list is the same for those who see her and those who don't.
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
    left join anggota_keluarga a on a.keluarga_id = r.keluarga_id and a.kode_kabkota = r.kode_kabkota and a.sampai is null
    join individu i on i.individu_id = coalesce(r.individu_id, a.individu_id) and i.kode_kabkota = r.kode_kabkota
    where r.status = 'ikut' and i.status_hidup = 'hidup' and i.digabung_ke is null
    order by r.kode_kabkota, r.keluarga_id, r.individu_id, i.protection_level, a.hubungan_keluarga, i.individu_id`
}

/** The people of these villages and their families, so that a list is read in parts. */
export async function findInhabitants(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  villages: readonly string[],
): Promise<Whose> {
  const { rows } = await sql<{ individu_id: string; keluarga_id: string | null }>`
    select i.individu_id, a.keluarga_id from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_kabkota = ${kode_kabkota} and i.kode_desa = any (${villages}::text[])`.execute(tx)
  const keluargaIds = [...new Set(rows.flatMap(({ keluarga_id }) => keluarga_id ?? []))]
  return { individuIds: rows.map(({ individu_id }) => individu_id), keluargaIds }
}

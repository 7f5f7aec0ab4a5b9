import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'

/** Sorts rows of one village by the newest decile of their person's family. Those without one come last. */
export async function sortByNeed<Row extends { individu_id: string }>(
  { tx }: Act,
  kode_desa: string,
  list: readonly Row[],
): Promise<Row[]> {
  const { rows } = await sql<{ individu_id: string; desil: number | null }>`
    select distinct on (a.individu_id) a.individu_id, d.desil from anggota_keluarga a
    join desil d on d.keluarga_id = a.keluarga_id and d.kode_kabkota = a.kode_kabkota
    where a.individu_id = any (${list.map(({ individu_id }) => individu_id)}::uuid[]) and a.sampai is null
      and a.kode_kabkota = ${kode_desa.slice(0, 4)}
    order by a.individu_id, d.tanggal desc, d.versi collate "C" desc`.execute(tx)
  const deciles = new Map(rows.map(({ individu_id, desil }) => [individu_id, desil]))
  const rankOf = ({ individu_id }: Row): number => deciles.get(individu_id) ?? Number.MAX_SAFE_INTEGER
  return list.toSorted((a, b) => rankOf(a) - rankOf(b))
}

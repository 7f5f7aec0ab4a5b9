import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { relationOrderSql } from '../../../core/penduduk/keluarga/head-keluarga.ts'

/** A record, with its family of today. */
export interface GroupPerson {
  individu_id: string
  keluarga_id: string | null
  isSealed: boolean
}

/** By id: these people, and for each of these families the member who names it. That is a sealed one only if all are. */
export async function findGroupPeople(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string | null, GroupPerson>> {
  const { rows } = await sql<GroupPerson>`
    select i.individu_id, a.keluarga_id, i.protection_level = 'tersegel' as "isSealed" from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_kabkota = ${kode_kabkota} and i.individu_id = any (array(select unnest(${ids}::uuid[]) union all
      select m.individu_id from anggota_keluarga m
      where m.keluarga_id = any (${ids}::uuid[]) and m.kode_kabkota = ${kode_kabkota} and m.sampai is null))
    order by "isSealed" desc, ${relationOrderSql()} desc, i.tanggal_lahir desc, i.individu_id`.execute(tx)
  return new Map(
    rows.flatMap((row) =>
      [row.individu_id, row.keluarga_id ?? row.individu_id].map((id) => [id, row] as const),
    ),
  )
}

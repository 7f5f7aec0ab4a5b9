import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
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
    where i.kode_kabkota = ${kode_kabkota} and i.individu_id = any (${ids}::uuid[] || array(
      select m.individu_id from anggota_keluarga m
      where m.keluarga_id = any (${ids}::uuid[]) and m.kode_kabkota = ${kode_kabkota} and m.sampai is null))
    order by "isSealed" desc, ${relationOrderSql()} desc, i.tanggal_lahir desc, i.individu_id`.execute(tx)
  return new Map(
    rows.flatMap((row) =>
      [row.individu_id, row.keluarga_id ?? row.individu_id].map((id) => [id, row] as const),
    ),
  )
}

/** The people whom this regency has agreed to hand to another, with their families and the other members. */
export async function findDeparting(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
): Promise<Set<string | null>> {
  const { rows } = await sql<{ ids: (string | null)[] }>`
    select array[p.individu_id, a.keluarga_id, m.individu_id] as ids from pindah p
    left join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    left join anggota_keluarga m on m.keluarga_id = a.keluarga_id and m.kode_kabkota = a.kode_kabkota and m.sampai is null
    where p.kode_kabkota = ${kode_kabkota} and p.sisi = 'asal' and p.setuju and p.selesai_pada is null
      and p.pihak_luar is null`.execute(tx)
  return new Set(rows.flatMap(({ ids }) => ids).filter((id) => id !== null))
}

/** The regencies in which one of those has an open change without a note. */
export async function findUnnotedDepartures({ tx }: Pick<Act, 'tx'>): Promise<string[]> {
  const { rows: origins } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from pindah
    where sisi = 'asal' and setuju and selesai_pada is null and pihak_luar is null and ${inReach(tx)}`.execute(
    tx,
  )
  const found: string[] = []
  for (const { kode_kabkota } of origins) {
    const ids = [...(await findDeparting({ tx }, kode_kabkota))]
    const { rows } = await sql`
      select ubahan_id from ubahan where tentang_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}
        and pemutus_id is null and catatan_id is null limit 1`.execute(tx)
    if (rows.length > 0) found.push(kode_kabkota)
  }
  return found
}

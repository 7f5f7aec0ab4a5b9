import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/** The villages in which the appointment `g` also holds: the abolished codes of its own, or the successor of its own. */
export const INHERITED: RawBuilder<string[]> = sql`array(
  select desa from desa_lama l, unnest(l.penerus || l.kode) desa
  where length(g.kode_wilayah) > 4 and left(l.kode, 4) = left(g.kode_wilayah, 4)
    and mewarisi(g.kode_wilayah, desa, l.kode, l.penerus, l.pasti))`

/** A village's code, and the abolished ones whose cases it finishes. */
export async function findVillageCodes({ tx }: Pick<Act, 'tx'>, kode_desa: string): Promise<string[]> {
  const { rows } = await sql<{ kode: string }>`
    select kode from desa_lama where ${kode_desa} = any (penerus)`.execute(tx)
  return [kode_desa, ...rows.map(({ kode }) => kode)]
}

/** By abolished village, those that succeed it. */
export async function findVillageSuccessors({ tx }: Pick<Act, 'tx'>): Promise<Map<string, string[]>> {
  const { rows } = await sql<{
    kode: string
    penerus: string[]
  }>`select kode, penerus from desa_lama`.execute(tx)
  return new Map(rows.map(({ kode, penerus }) => [kode, penerus]))
}

/** The joins for `VILLAGE_NAME`. An inner join with `wilayah` would drop the rows of an abolished village. */
export function joinVillage(kode_desa: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`left join wilayah w on w.kode = ${kode_desa} left join wilayah_riwayat wr on wr.kode = ${kode_desa}`
}

export const VILLAGE_NAME: RawBuilder<string> = sql`coalesce(w.nama, wr.nama, '')`

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { countItems } from './read-work.ts'
import type { WorkItem } from './work.ts'

/** Where only the size of a backlog is shown, a source counts no further. Its own page has the whole number. */
export const MOST_COUNTED = 500

/** An opportunity's items, one for each village of `rows`. Beyond `MOST_COUNTED` rows it is one capped item. */
export async function countByVillage(
  { tx }: Act,
  rows: RawBuilder<unknown>,
  hrefOf: (kode_desa: string) => string,
): Promise<WorkItem[]> {
  const { rows: villages } = await sql<{ kode_desa: string; jumlah: number }>`
    select kode_desa, count(*)::int as jumlah from (${rows} limit ${sql.lit(MOST_COUNTED + 1)}) first_rows
    group by kode_desa order by 2 desc, 1`.execute(tx)
  if (countItems(villages) > MOST_COUNTED) return [{ due: null, jumlah: MOST_COUNTED, isCapped: true }]
  return villages.map((one) => ({ ...one, due: null, href: hrefOf(one.kode_desa) }))
}

/** How many things the items stand for: "12", or "500+" if there are more than were counted. */
export function formatItemCount(items: readonly Pick<WorkItem, 'jumlah' | 'isCapped'>[]): string {
  return `${countItems(items)}${items.some(({ isCapped }) => isCapped) ? '+' : ''}`
}

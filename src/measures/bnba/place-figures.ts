import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { hidesPersonSql } from '../../core/perkara/secret.ts'

/** The key of the families with an open proposal, among the stored totals. */
export const WAITING_TOTAL = 'menunggu'

/** The four figures of a regent's or a village operator's home page. */
export const PLACE_FIGURES: readonly string[] = ['penerima', 'termiskin', WAITING_TOTAL, 'gagal_bayar']

export interface DistrictTotals {
  kode: string
  /** By the keys of `PLACE_FIGURES`; none is left out. */
  totals: Readonly<Record<string, number>>
}

/** By village: the families with an open proposal that this session may see, without protected people. */
export async function countWaitingFamilies(
  { tx }: Act,
  villages?: readonly string[],
): Promise<Map<string, number>> {
  const { rows } = await sql<{ kode_desa: string; jumlah: number }>`
    select p.kode_desa, count(distinct coalesce(p.keluarga_id, p.individu_id, p.perkara_id))::int as jumlah from perkara p
    where p.jenis = 'usulan' and p.tenggat is not null and p.segel = 0 and not ${hidesPersonSql()}
      and ${inRegency(tx, 'p')} and ${villages ? sql`p.kode_desa = any (${villages}::text[])` : true}
    group by p.kode_desa`.execute(tx)
  return new Map(rows.map(({ kode_desa, jumlah }) => [kode_desa, jumlah]))
}

/** The stored totals of each district in which anybody is recorded. None while the count is an earlier version's. */
export async function readDistrictTotals({ tx }: Act): Promise<DistrictTotals[]> {
  const { rows } = await sql<{ kode: string; daftar: string; jumlah: number }>`
    select left(kode_wilayah, 6) as kode, daftar, sum(jumlah)::int as jumlah from jumlah_daftar
    where kode_wilayah <> kode_kabkota and daftar = any (${['penduduk', ...PLACE_FIGURES]}::text[]) and ${inRegency(tx)}
    group by 1, 2 order by 1`.execute(tx)
  if (!rows.some(({ daftar }) => daftar === WAITING_TOTAL)) return []
  return [...Map.groupBy(rows, ({ kode }) => kode)].map(([kode, own]) => {
    const totalOf = (key: string): number => own.find(({ daftar }) => daftar === key)?.jumlah ?? 0
    return { kode, totals: Object.fromEntries(PLACE_FIGURES.map((key) => [key, totalOf(key)])) }
  })
}

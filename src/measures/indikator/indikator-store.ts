import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SERVED_SQL } from '../../platform/db/layanan.ts'
import { SMALLEST } from '../../platform/lib/disclosure/small-cells.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Stored } from './publish.ts'
import { isTriwulan } from './triwulan.ts'

/** Figures of more than one regency belong to none. */
const ABOVE = '0000'

/**
 * Writes the figures of a finished month, with those of the quarter that it ends. Of two calls for one month the first counts: figures
 * of both together could reveal what changed between them.
 */
export async function insertIndikator(
  act: Act,
  periode: string,
  rows: readonly Stored[],
  dihitung = act.now,
): Promise<void> {
  const mark = { periode, kode: '', kode_wilayah: '', program: '', kelompok: '', bagian: 0, dari: 0 }
  const placed = (row: { kode_wilayah: string }) => ({
    ...row,
    dihitung,
    kode_kabkota: row.kode_wilayah.length < ABOVE.length ? ABOVE : row.kode_wilayah,
  })
  if ((await insertRows(act.tx, 'indikator', [placed(mark)], sql`do nothing`)) === 0) return
  await insertRows(act.tx, 'indikator', rows.map(placed))
}

/** When each month was counted. */
export async function findCounted({ tx }: Act): Promise<Map<string, Date>> {
  const { rows } = await sql<{ periode: string; dihitung: Date }>`
    select periode, dihitung from indikator_wilayah('') where kode = ''`.execute(tx)
  return new Map(rows.flatMap(({ periode, dihitung }) => (isTriwulan(periode) ? [] : [[periode, dihitung]])))
}

/** A regency's published removals in these months. */
export async function findRemovals(
  { tx }: Act,
  kode_kabkota: string,
  months: readonly string[],
): Promise<Stored[]> {
  const { rows } = await sql<Stored>`
    select periode, kode, kode_wilayah, program, kelompok, bagian, dari from indikator
    where kode_kabkota = ${kode_kabkota} and periode = any (${months}::text[]) and kode = 'dikeluarkan'`.execute(
    tx,
  )
  return rows
}

/** The first month of the published figures: that of the first officer, since that of the first person would tell of them. */
export async function findFirstMonth({ tx }: Act): Promise<string | null> {
  const { rows } = await sql<{ periode: string | null }>`
    select to_char(least((select min(created_at) from petugas), (select min(created_at) from individu))
      at time zone 'Asia/Jakarta', 'YYYY-MM') as periode`.execute(tx)
  return rows[0]?.periode ?? null
}

/** The regencies that get published figures: every served one, also an empty one, and any other with ten people or more. */
export async function findPublished({ tx }: Act): Promise<string[]> {
  const served = await sql<{ kode: string }>`${sql.raw(SERVED_SQL)}`.execute(tx)
  const others = await sql<{ kode: string }>`
    select kode_kabkota as kode from individu group by kode_kabkota having count(*) >= ${SMALLEST}`.execute(
    tx,
  )
  return [...new Set([...served.rows, ...others.rows].map(({ kode }) => kode))].toSorted()
}

/** Those regencies, each with all its villages. */
export async function findVillages(act: Act): Promise<Map<string, string[]>> {
  const { tx } = act
  const codes = await findPublished(act)
  const { rows } = await sql<{ kode_kabkota: string; desa: string[] }>`
    select k.kode_induk as kode_kabkota, array_agg(d.kode) as desa from wilayah k join wilayah d on d.kode_induk = k.kode
    where k.kode_induk = any (${codes}::text[]) group by 1`.execute(tx)
  return new Map(codes.map((kode) => [kode, rows.find((row) => row.kode_kabkota === kode)?.desa ?? []]))
}

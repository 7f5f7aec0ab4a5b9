import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SERVED_SQL } from '../../platform/db/installation/layanan.ts'
import { type Bounds, boundsOf } from '../../core/disclosure/share.ts'
import { SMALLEST } from '../../core/disclosure/small-cells.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { DEFINISI, type Key } from './indikator.ts'
import type { Stored } from './publish.ts'
import { isTriwulan } from './triwulan.ts'
import { periodeOf, startOfDate } from '../../core/periode/wib.ts'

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
  const counted = { dihitung, definisi: DEFINISI }
  const mark = { ...markOf(periode), bagian: 0, dari: 0, ...counted }
  if ((await insertRows(act.tx, 'indikator', [mark], sql`do nothing`)) === 0) return
  const counts = rows.map((row) => ({ ...keyOf(row), bagian: row.bagian, dari: row.dari, ...counted }))
  await insertRows(act.tx, 'indikator', counts)
  for (const one of new Set([periode, ...rows.map((row) => row.periode)]))
    await insertBatas(act, one, rows, false)
}

/** Writes what the exact counts of a month or quarter can be. `susulan`: it was published without. Of two calls the first counts. */
export async function insertBatas(
  { tx }: Act,
  periode: string,
  rows: readonly Stored[],
  susulan: boolean,
): Promise<void> {
  const columnsOf = ({ part, rest, whole }: Bounds) => ({
    bagian_min: part[0],
    bagian_maks: part[1],
    sisa_min: rest[0],
    sisa_maks: rest[1],
    dari_min: whole[0],
    dari_maks: whole[1],
    susulan,
  })
  const mark = { ...markOf(periode), ...columnsOf(boundsOf(0, 0, 0)) }
  if ((await insertRows(tx, 'indikator_batas', [mark], sql`do nothing`)) === 0) return
  const own = rows.filter((row) => row.periode === periode)
  await insertRows(
    tx,
    'indikator_batas',
    own.map((row) => ({ ...keyOf(row), ...columnsOf(row.batas ?? boundsOf(row.bagian, row.dari)) })),
  )
}

function keyOf({ periode, kode, kode_wilayah, program, kelompok }: Key) {
  const kode_kabkota = kode_wilayah.length < ABOVE.length ? ABOVE : kode_wilayah
  return { periode, kode, kode_wilayah, program, kelompok, kode_kabkota }
}

/** The row that says that a month is written. */
function markOf(periode: string) {
  return { periode, kode: '', kode_wilayah: '', program: '', kelompok: '', kode_kabkota: ABOVE }
}

/** The months and quarters that an earlier version published, and that have no bounds yet. */
export async function findUnbounded({ tx }: Act): Promise<string[]> {
  const listIn = async (table: string) => {
    const { rows } = await sql<{ periode: string }>`
      select distinct periode from ${sql.table(table)} where kode_kabkota = ${ABOVE} and kode_wilayah = ''`.execute(
      tx,
    )
    return rows.map(({ periode }) => periode)
  }
  const bounded = await listIn('indikator_batas')
  return (await listIn('indikator')).filter((periode) => !bounded.includes(periode)).toSorted()
}

/** When each month was counted. */
export async function findCounted({ tx }: Act): Promise<Map<string, Date>> {
  const { rows } = await sql<{ periode: string; dihitung: Date }>`
    select periode, dihitung from indikator_wilayah('') where kode = ''`.execute(tx)
  return new Map(rows.flatMap(({ periode, dihitung }) => (isTriwulan(periode) ? [] : [[periode, dihitung]])))
}

/** The first month of the published figures: that of the first officer, since that of the first person would tell of them. */
export async function findFirstMonth({ tx }: Act): Promise<string | null> {
  const officers = await sql<{ first: Date | null }>`select min(created_at) as first from petugas`.execute(tx)
  const first = officers.rows[0]?.first ?? null
  const { rows } = await sql<{ periode: string | null }>`
    select to_char(least(${first}::timestamptz, min(created_at)) at time zone 'Asia/Jakarta', 'YYYY-MM') as periode
    from individu where ${first ? sql`created_at < ${startOfDate(`${periodeOf(first)}-01`)}` : sql`true`}`.execute(
    tx,
  )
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

import { sql } from 'kysely'
import type pg from 'pg'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { type Bentuk, boxOf, metresOutside, thinOut } from './bentuk.ts'

/** Where shapes come from. `buatan`: they are generated, and every map says so. */
export interface Origin {
  sumber: string
  buatan: boolean
}

export interface Batas extends Origin {
  kode: string
  bentuk: Bentuk
}

/** A shape as it is stored. */
export interface NewBatas {
  kode: string
  bentuk: Bentuk
  bentuk_kasar: Bentuk
}

/** A line may move by this part of its region's size: some metres in a village, and a pixel on a map of many. */
const [FINE, COARSE] = [1 / 2000, 1 / 300]
/** In degrees. The islets of an archipelago are tiny beside the whole. */
const FINEST = 0.00002

/** Null when the shape has no area. */
export function prepareBatas(kode: string, drawn: Bentuk): NewBatas | null {
  const { west, south, east, north } = boxOf(drawn)
  const size = Math.hypot(east - west, north - south)
  const fine = thinOut(drawn, size * FINE)
  const bentuk = fine.length > 0 ? fine : thinOut(drawn, FINEST)
  const coarse = thinOut(bentuk, size * COARSE)
  return bentuk.length === 0 ? null : { kode, bentuk, bentuk_kasar: coarse.length > 0 ? coarse : bentuk }
}

const ROWS_AT_ONCE = 500

/** Replaces the shapes of these regions; all others stay. */
export async function insertBatas(act: Act, list: readonly NewBatas[], origin: Origin): Promise<void> {
  const rows = list.map((one) => ({ ...one, ...origin, waktu: act.now }))
  const replace = sql`(kode) do update set bentuk = excluded.bentuk, bentuk_kasar = excluded.bentuk_kasar,
    sumber = excluded.sumber, buatan = excluded.buatan, waktu = excluded.waktu`
  for (let at = 0; at < rows.length; at += ROWS_AT_ONCE)
    await insertRows(act.tx, 'batas_wilayah', rows.slice(at, at + ROWS_AT_ONCE), replace)
}

export async function findBatas({ tx }: Act, kode: string): Promise<Batas | null> {
  const { rows } = await sql<Batas>`
    select kode, bentuk, sumber, buatan from batas_wilayah where kode = ${kode}`.execute(tx)
  return rows[0] ?? null
}

/** The coarse shapes of those of these regions that have one. */
export async function findBatasBulk({ tx }: Act, codes: readonly string[]): Promise<Batas[]> {
  const { rows } = await sql<Batas>`
    select kode, bentuk_kasar as bentuk, sumber, buatan from batas_wilayah
    where kode = any (${codes}::text[]) order by kode`.execute(tx)
  return rows
}

/** Rounding moves a point, and boundaries are rough. */
const NEAR_M = 300

/** How far a point lies outside a real boundary, where that is worth a hint; else null. */
export function findMetresOutside(
  batas: Batas | null,
  { lintang, bujur, akurasi_m = 0 }: { lintang: number; bujur: number; akurasi_m?: number },
): number | null {
  if (batas === null || batas.buatan) return null
  const metres = Math.round(metresOutside(batas.bentuk, [bujur, lintang]))
  return metres > NEAR_M + akurasi_m ? metres : null
}

/** Codes that begin with $1: a colon sorts behind the digits. */
const INSIDE = `kode collate "C" >= $1 and kode collate "C" < $1 || ':'`

/** The shapes of the regions inside a place ('' is the nation) whose codes have so many digits. */
export async function listBatas(
  publik: pg.Pool,
  kode: string,
  digits: number,
  detail: 'bentuk' | 'bentuk_kasar',
): Promise<Batas[]> {
  const { rows } = await publik.query<Batas>(
    `select kode, ${detail} as bentuk, sumber, buatan from batas_wilayah
     where length(kode) = $2 and ${INSIDE} order by kode`,
    [kode, digits],
  )
  return rows
}

/** Those of these lengths of codes for which a place has shapes inside it. */
export async function findDrawn(
  publik: pg.Pool,
  kode: string,
  lengths: readonly number[],
): Promise<number[]> {
  const { rows } = await publik.query<{ digits: number }>(
    `select distinct length(kode) as digits from batas_wilayah
     where length(kode) = any ($2::int[]) and ${INSIDE} order by 1`,
    [kode, lengths],
  )
  return rows.map(({ digits }) => digits)
}

/** Has a place any shape inside it, of these lengths of codes, that is not generated? */
export async function hasRealBatas(
  publik: pg.Pool,
  kode: string,
  lengths: readonly number[],
): Promise<boolean> {
  const { rows } = await publik.query(
    `select from batas_wilayah where length(kode) = any ($2::int[]) and ${INSIDE} and not buatan limit 1`,
    [kode, lengths],
  )
  return rows.length > 0
}

import type { KeyObject } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { hashOf, KEYS } from '../../core/disclosure/cell-key.ts'
import { nextPeriode, periodeOf } from '../../core/periode/wib.ts'
import { BY_VILLAGE, type Counted, type Split } from './exact.ts'
import { FIGURES, KELOMPOK } from './indikator.ts'
import { readRegency } from './read-regency.ts'
import { cohortRows, corongRows, hasProposals } from './rows/corong-rows.ts'
import { quarterRemovalRows, withKelompok } from './rows/kelompok-rows.ts'
import { PUBLISHED_PROGRAM } from './rows/local-programs.ts'
import type { Month, Sources } from './rows/month.ts'
import { findVillageSql } from './rows/unlisted.ts'

/** Rows that are alike. `flags` has a bit for each condition that holds of them. */
interface Alike {
  program: string
  flags: number
  jumlah: number
  key: number
}

/** The exact counts of a regency's month, by village. Indicators that read the same rows share one pass over them. Fills `sources`. */
export async function countMonth(act: Act, month: Month, sources: Sources = new Map()): Promise<Counted[]> {
  const isCurrent = nextPeriode(month.periode) === periodeOf(month.dihitung)
  const queries = FIGURES.flatMap(({ kode, kala, query }) =>
    kala === 'bulan' && query && (isCurrent || !query.isCurrent)
      ? [{ kode, dari: 'true', diketahui: 'true', kelompok: [], ...query }]
      : [],
  )
  const village = await findVillageSql(act, month)
  const counted: Counted[] = []
  for (const [source, own] of Map.groupBy(queries, ({ rows }) => rows)) {
    const conditions = [
      ...new Set(own.flatMap((one) => [one.dari, one.bagian, one.diketahui, ...one.kelompok])),
    ]
    const place = own.some(({ kode }) => BY_VILLAGE[kode]) ? village : sql`kode_desa`
    const judged = await source(act, month)
    sources.set(source, judged)
    const statement = sql<Alike & { kode_desa: string }>`
      select ${PUBLISHED_PROGRAM} as program, ${place} as kode_desa, ${tallySql(act, conditions)}
      from (${judged}) r group by 2, 1, 3`
    const rows = await readRegency(act, month, statement)
    for (const { program, kode_desa, flags, jumlah, key } of rows) {
      const count = (condition: string): number => ((flags >> conditions.indexOf(condition)) & 1) * jumlah
      for (const one of own.filter(({ dari }) => count(dari))) {
        const [bagian, diketahui] = [count(one.bagian), count(one.diketahui)]
        for (const kelompok of ['', ...one.kelompok.filter(count)])
          counted.push({ kode: one.kode, program, kelompok, kode_desa, bagian, dari: jumlah, diketahui, key })
      }
    }
  }
  return counted
}

/** No rotation replaces the key from which it is derived, and no table holds it. */
export function secretOf({ keystore }: Pick<Act, 'keystore'>): KeyObject {
  return keystore.sharedKey('sel', '')
}

/**
 * The columns `flags`, `jumlah` and `key`. A record's key is a seeded hash of its id; a meeting has that of its village. The hash only
 * tells sets of records apart: the noise is an HMAC of their sum.
 */
function tallySql(act: Act, conditions: readonly string[]): RawBuilder<unknown> {
  const seed = sql`${hashOf(secretOf(act), 'seed')}::bigint`
  const bits = conditions.map((one, at) => `case when ${one} then ${2 ** at} else 0 end`)
  const hash = sql`coalesce(uuid_hash_extended(coalesce(individu_id, keluarga_id, perkara_id), ${seed}),
    hashtextextended(kode_desa, ${seed}), 0)`
  return sql`(${sql.raw(bits.join(' + '))})::int as flags, count(*)::int as jumlah,
    (sum((${hash} & ${sql.lit(KEYS - 1)})::int) % ${sql.lit(KEYS)})::int as key`
}

const NO_WAYS = sql`array[]::text[]`

/** The exact funnel that is counted with the month's quarter. */
export async function countCorong(act: Act, month: Month): Promise<Split[]> {
  const ways = sql`array['kanal.' || kanal, 'jalur.' || jalur]`
  return countSplit(act, month, await corongRows(act, month), { hasil: sql`tahap`, ways })
}

/** How far the people proposed in these quarters had come by the end of the month. */
export async function countCohorts(act: Act, month: Month, quarters: readonly string[]): Promise<Split[]> {
  const parts: RawBuilder<unknown>[] = []
  for (const triwulan of quarters)
    if (await hasProposals(act, month, triwulan)) parts.push(sql`(${await cohortRows(act, month, triwulan)})`)
  if (parts.length === 0) return []
  return countSplit(act, month, sql.join(parts, sql` union all `), { hasil: sql`tahap`, ways: NO_WAYS })
}

/** The exact removals of the month's quarter. */
export async function countRemoval(act: Act, month: Month): Promise<Split[]> {
  return countSplit(act, month, await quarterRemovalRows(act, month), {
    hasil: sql`is_keluar::int`,
    ways: NO_WAYS,
  })
}

async function countSplit(
  act: Act,
  month: Month,
  source: RawBuilder<unknown>,
  by: { hasil: RawBuilder<unknown>; ways: RawBuilder<unknown> },
): Promise<Split[]> {
  const statement = sql<Alike & { hasil: number; hari: string; ways: string[] }>`
    select ${PUBLISHED_PROGRAM} as program, ${by.hasil} as hasil, ${by.ways} as ways, hari, ${tallySql(act, KELOMPOK)}
    from (${await withKelompok(act, month, source, KELOMPOK)}) r group by 1, 2, 3, 4, 5`
  const rows = await readRegency(act, month, statement)
  return rows.flatMap(({ ways, flags, hari, ...row }) => {
    const groups = KELOMPOK.filter((_, at) => (flags >> at) & 1)
    return ['', ...ways, ...groups].map((kelompok) => ({ ...row, kelompok, bulan: hari.slice(0, 7) }))
  })
}

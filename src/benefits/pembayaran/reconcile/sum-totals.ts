import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { FINDING_KINDS, type LineState } from './line.ts'
import { AMOUNTS, type OpenFindings } from './totals.ts'
import { PLAN_ONCE } from '../../../platform/db/statements/plan-once.ts'

const COUNTS = [
  ...AMOUNTS,
  'places',
  'unknown',
  'expected',
  'unordered',
  'unsent',
  'unpriced',
  'unreturned',
  'unreturnedLines',
  'adjusted',
  'resolved',
] as const
const STATES = [
  'dibayar',
  'sebagian',
  'belum',
  'tidak_diambil',
  'gagal',
  'dikembalikan',
  'ditahan',
  'gugur',
  'tanpa_hak',
] as const satisfies readonly LineState[]

/** The numbers of `Totals`, with the count of lines in each state beside them. */
export type Sums = Record<(typeof COUNTS)[number] | LineState, number>

/** A period of a programme, over any number of regencies. */
export interface PeriodSums extends Sums {
  program: string
  periode: string
  /** In every one of them. */
  isClosed: boolean
  /** False: an earlier release has counted it. */
  hasUnsent: boolean
  /** The oldest count among them. */
  waktu: Date
  open: OpenKind[]
}

type OpenKind = Pick<OpenFindings, 'jenis' | 'count' | 'rupiah'>

/** What `readTotals` reads, added up in the database, because the nation's rows are too many to fetch. */
export async function sumTotals({ tx, actor }: Act, which: RawBuilder<unknown>): Promise<PeriodSums[]> {
  const isMeant = sql`lengkap = ${seesProtected(actor)} and ${inReach(tx)} and ${which}`
  const sumOf = (from: RawBuilder<unknown>, name: string): RawBuilder<unknown> =>
    sql`coalesce(sum((${from} ->> ${sql.lit(name)})::float8), 0) as ${sql.id(name)}`
  const sums = [
    ...COUNTS.map((name) => sumOf(sql`isi`, name)),
    ...STATES.map((name) => sumOf(sql`isi -> 'states'`, name)),
  ]
  const { rows } = await sql<Omit<PeriodSums, 'open'>>`
    select program, periode, bool_and(isi ->> 'closed' is not null) as "isClosed", min(waktu) as waktu,
      bool_and(isi ->> 'unsent' is not null) as "hasUnsent", ${sql.join(sums)}
    from rekonsiliasi where ${isMeant} group by program, periode order by program, periode`.execute(tx)
  if (rows.length === 0) return []
  const { rows: open } = await sql<OpenKind & Pick<PeriodSums, 'program' | 'periode'>>`
    select program, periode, o ->> 'jenis' as jenis, ${sumOf(sql`o`, 'count')}, ${sumOf(sql`o`, 'rupiah')}
    from (select program, periode, jsonb_array_elements(isi -> 'open') as o from rekonsiliasi where ${isMeant}) r
    group by 1, 2, 3`.execute(tx)
  const byPeriod = Map.groupBy(
    open.toSorted((a, b) => FINDING_KINDS.indexOf(a.jenis) - FINDING_KINDS.indexOf(b.jenis)),
    ({ program, periode }) => `${program} ${periode}`,
  )
  return rows.map((row) => ({ ...row, open: byPeriod.get(`${row.program} ${row.periode}`) ?? [] }))
}

export function addSums(all: readonly Sums[]): Sums {
  const names = [...COUNTS, ...STATES]
  return Object.fromEntries(names.map((name) => [name, sumBy(all, (one) => one[name])])) as Sums
}

/** Without any report, what is outstanding may well have been paid. */
export function hasReport(sums: Sums): boolean {
  const { paid, returned, sebagian, tidak_diambil, gagal, dikembalikan } = sums
  return paid + returned + sebagian + tidak_diambil + gagal + dikembalikan > 0
}

/** The lines whose money is not known to have arrived whole. */
export function countUnsettled({ places, dibayar, gugur }: Sums): number {
  return places - dibayar - gugur
}

/** Rupiah paid, less what was too much, in the officer's regency: this year, then the one before. */
export async function sumPaidByYear(act: Act, year: number): Promise<{ tahun: string; jumlah: number }[]> {
  const { rows } = await sql<{ tahun: string; jumlah: number }>`${PLAN_ONCE}
    select left(periode, 4) as tahun, sum((isi ->> 'paid')::float8 - (isi ->> 'excess')::float8) as jumlah from rekonsiliasi
    where kode_kabkota = ${act.actor.kabkota} and lengkap = ${seesProtected(act.actor)}
      and periode between ${`${year - 1}-01`} and ${`${year}-12`}
    group by 1 order by 1 desc`.execute(act.tx)
  return rows
}

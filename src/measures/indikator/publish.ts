import { floorPair, type Pair, type Summand } from '../../platform/lib/disclosure/add-shares.ts'
import { type Bounds, boundsOf, ROUNDING, type Span } from '../../platform/lib/disclosure/share.ts'
import { floorTens } from '../../platform/lib/disclosure/small-cells.ts'
import { sum, sumBy } from '../../platform/lib/sum.ts'
import { boundCorong, boundMonth, boundRemoval, type Cell, listPrograms, type Place } from './bound.ts'
import { FIGURES, type Indikator, JALUR, KANAL, KELOMPOK, type Key, TAHAP } from './indikator.ts'
import { findUnseen, spanOfVillages } from './village-tree.ts'

export { addUp } from './add-up.ts'

// The rule behind all of this file: what is published of a regency's programmes is exactly true of another population, whose every count
// is a whole ten. So no sum, difference or overlap of published numbers can show that a count lies between 1 and 9.
// docs/reference/indicators.md says more.

/** A figure: `bagian` of `dari`, both whole tens. One whose `dari` is 0 is not published, but widens the bounds of its totals. */
export interface Stored extends Key, Pair {
  /** What the exact counts can be. Without it: each was rounded down once. */
  batas?: Bounds
  /** For totals that are rounded once. Never published. */
  summand?: Summand
}

/** Exact counts of one figure in one village. Never published. */
export interface Counted {
  kode: string
  program: string
  kode_desa: string
  bagian: number
  dari: number
  diketahui: number
}

/** A regency's month as it may be published. `desa`: all its villages. A whole under ten looks like one of nobody. */
export function publishMonth(place: Place, counted: readonly Counted[], desa: readonly string[]): Stored[] {
  const byCode = Map.groupBy(counted, ({ kode }) => kode)
  const byProgram = (kode: string) => Map.groupBy(byCode.get(kode) ?? [], ({ program }) => program)
  const recipients = new Map(
    [...byProgram('ditinjau')].map(([program, rows]) => [program, byVillages(rows, wholeOf, desa)[0]]),
  )
  const monthly = FIGURES.filter(({ kala }) => kala === 'bulan')
  const cells = monthly
    .filter((one) => !one.isAddedExactly)
    .flatMap((one) =>
      [...byProgram(one.kode)].map(
        ([program, rows]): Cell => ({
          kode: one.kode,
          program,
          ...roundPair(one, rows, desa, recipients.get(program)),
          unseen: pairOf(rows),
        }),
      ),
    )
  return [
    ...boundMonth(place, cells, {
      figures: monthly.filter((one) => !one.isAddedExactly),
      lost: findUnseen(desa),
    }),
    ...monthly.flatMap((one) => (one.isAddedExactly ? publishOnce(place, one, byProgram(one.kode)) : [])),
  ]
}

const wholeOf = ({ dari }: Counted) => dari

function pairOf(rows: readonly Counted[]): Pair {
  return { bagian: sumBy(rows, (row) => row.bagian), dari: sumBy(rows, wholeOf) }
}

/** `recipients`: the programme's published recipients of the month. */
function roundPair(
  { aturan, query }: Indikator,
  rows: readonly Counted[],
  desa: readonly string[],
  recipients: number | undefined,
): Pick<Cell, 'bagian' | 'dari' | 'lost'> {
  const lostOf = ([least, most]: Span) => most - least
  if (aturan === 'terpisah') {
    const part = byVillages(rows, (row) => row.bagian, desa)
    const rest = byVillages(rows, (row) => row.dari - row.bagian, desa)
    return { bagian: part[0], dari: part[0] + rest[0], lost: [lostOf(part), lostOf(rest)] }
  }
  const part = floorTens(sumBy(rows, (row) => row.bagian))
  if (aturan === 'per_penerima') return { bagian: part, dari: 0, lost: [ROUNDING, 0] }
  if (query?.diketahui !== undefined && floorTens(sumBy(rows, (row) => row.diketahui)) === 0)
    return { bagian: 0, dari: 0, lost: [ROUNDING, ROUNDING] }
  const whole = byVillages(rows, wholeOf, desa)
  const [dari] = whole
  // a list that shrinks from 110 to 100 beside "under ten removed" would say that 1 to 9 were
  const fall = aturan === 'selisih' ? dari - (recipients ?? dari) : 0
  const bagian = Math.min(dari, Math.max(part, fall))
  return { bagian, dari, lost: [bagian === dari ? lostOf(whole) : ROUNDING, lostOf(whole)] }
}

function byVillages(
  rows: readonly Counted[],
  count: (row: Counted) => number,
  desa: readonly string[],
): Span {
  return spanOfVillages(new Map(rows.map((row) => [row.kode_desa, count(row)])), desa)
}

/** A figure whose totals are rounded once: a row for each programme that could have one, with its exact counts. */
function publishOnce(place: Place, one: Indikator, counted: ReadonlyMap<string, Counted[]>): Stored[] {
  const expected = listPrograms(one, place.periode)
  return [...new Set([...expected, ...counted.keys()])].map((program) => {
    const rows = counted.get(program) ?? []
    const own = floorPair(pairOf(rows))
    const { bagian, dari } = own
    // that a programme which nobody expects has a few must not show in any bound
    const isStray = dari === 0 && !expected.includes(program)
    const summand = isStray ? { ...own, batas: boundsOf(0, 0, 0) } : own
    const key = { ...place, kode: one.kode, program: isStray ? '' : program, kelompok: '' }
    return { ...key, bagian, dari, batas: summand.batas, summand }
  })
}

/** How many of a group, channel or route ('' for everybody) had an outcome, exactly. Never published. */
export interface Split {
  program: string
  kelompok: string
  /** The furthest stage of the funnel; for removal 1, or 0 for a place that was kept. */
  hasil: number
  jumlah: number
}

/**
 * A regency's funnel as it may be published. `proposals`: those of the cohort in each month, which are published too. `given`: how many
 * of everybody stopped at each stage, where that is rounded already.
 */
export function publishCorong(
  place: Place,
  counted: readonly Split[],
  proposals: readonly number[],
  given?: { all: number[]; spans: Span[] },
): Stored[] {
  const exact = (kelompok: string) =>
    TAHAP.map((_, hasil) => countOf(counted, { program: '', kelompok, hasil }))
  const total = Math.min(floorTens(sum(exact(''))), sum(proposals.map(floorTens)))
  const all = given?.all ?? shareOut(exact(''), total)
  const lines = new Map<string, number[]>([['', all]])
  for (const kelompok of KELOMPOK) lines.set(kelompok, floorWithin(exact(kelompok), all))
  for (const ways of [KANAL, JALUR]) {
    const counts = ways.map(exact)
    const byStage = all.map((whole, hasil) =>
      shareOut(
        counts.map((one) => one[hasil] ?? 0),
        whole,
      ),
    )
    for (const [at, way] of ways.entries())
      lines.set(
        way,
        byStage.map((one) => one[at] ?? 0),
      )
  }
  return boundCorong(place, lines, given?.spans)
}

/** A regency's removals in a quarter. Everybody's are the sum of `months`, as they were published. */
export function publishRemoval(
  place: Place,
  counted: readonly Split[],
  months: readonly Stored[],
  desa: readonly string[] = [],
): Stored[] {
  return boundRemoval(place, months, findUnseen(desa), (program, kelompok, all) =>
    floorWithin(
      all.map((_, hasil) => countOf(counted, { program, kelompok, hasil })),
      all,
    ),
  )
}

function countOf(counted: readonly Split[], { program, kelompok, hasil }: Omit<Split, 'jumlah'>): number {
  const own = counted.filter(
    (one) => one.program === program && one.kelompok === kelompok && one.hasil === hasil,
  )
  return sum(own.map(({ jumlah }) => jumlah))
}

function floorWithin(counts: readonly number[], wholes: readonly number[]): number[] {
  return counts.map((count, at) => Math.min(floorTens(count), wholes[at] ?? 0))
}

/**
 * The parts of a published `total`, rounded down; the largest takes up the difference. Otherwise a total of 40 over five parts that show
 * "under ten" would say that none of them is empty.
 */
function shareOut(counts: readonly number[], total: number): number[] {
  const shown = counts.map(floorTens)
  for (const at of [...counts.keys()].toSorted((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0)))
    shown[at] = Math.max(0, (shown[at] ?? 0) + total - sum(shown))
  return shown
}

import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { nextPeriode } from '../../../core/periode/periode.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findNilai, findPenolakan, type Nilai } from '../../../measures/indikator/find-indikator.ts'
import { monthsOf } from '../../../measures/indikator/indikator.ts'
import { findTerbitan, type Terbitan } from '../../../measures/survei/published-store.ts'
import type { Figures } from '../angka/angka.ts'
import { findMonths } from '../angka/angka-store.ts'
import type { AngkaDeps } from '../angka/read-place.ts'

/** What the joint study of a place and a quarter is made of. All of it is published already, or is about no person. */
export interface Kajian {
  triwulan: string
  kode: string
  /** The day on which it is made, YYYY-MM-DD. */
  tanggal: string
  /** The months of the quarter that have figures, the oldest first, with their counts. */
  months: ReadonlyMap<string, Figures>
  /** The last of them. */
  periode: string
  all: readonly Nilai[]
  surveys: readonly Terbitan[]
  refusals: readonly { alasan: string; jumlah: number }[]
  /** How many outreach events were held in those months. */
  events: readonly { cara: string; untuk: string; jumlah: number }[]
}

/** Reads through the public role. Problem halaman.tidak_ada: no month of the quarter has figures there. */
export async function getKajian({ publik }: AngkaDeps, triwulan: string, kode: string): Promise<Kajian> {
  const counted = await findMonths(publik, kode)
  const own = monthsOf(triwulan).filter((one) => counted.has(one))
  const [first, periode] = [own[0], own.at(-1)]
  if (first === undefined || periode === undefined) throw new Problem('halaman.tidak_ada')
  const { rows: clock } = await publik.query<{ kini: Date }>('select jam() as kini')
  const { rows: events } = await publik.query<Kajian['events'][number]>(
    'select cara, untuk, jumlah from angka_penjangkauan($1, $2, $3)',
    [kode, `${first}-01`, `${nextPeriode(periode)}-01`],
  )
  const all = await findNilai(publik, kode)
  return {
    triwulan,
    kode,
    tanggal: dateOf(clock[0]?.kini ?? new Date()),
    months: new Map(own.map((one) => [one, counted.get(one) ?? {}])),
    periode,
    all: all.filter((one) => one.periode <= (one.periode.includes('T') ? triwulan : periode)),
    surveys: newestOf(await findTerbitan(publik, { kode_wilayah: kode, sampai: periode })),
    refusals: await findPenolakan(publik, triwulan, kode),
    events,
  }
}

/** The newest estimate of each regency, programme and kind of error. */
function newestOf(list: readonly Terbitan[]): Terbitan[] {
  const same = Map.groupBy(
    list,
    ({ kode_kabkota, program, ukuran }) => `${kode_kabkota} ${program} ${ukuran}`,
  )
  return [...same].toSorted(([a], [b]) => (a < b ? -1 : 1)).flatMap(([, own]) => own.slice(0, 1))
}

/** A count over the study's months. Each month was rounded down, so the truth is at least this. */
export function sumOf({ months }: Kajian, hal: string): number {
  return sumBy(months.values(), (figures) => figures[hal] ?? 0)
}

import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { addPeriode, nextPeriode } from '../../../core/periode/periode.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import {
  type Corong,
  corongOf,
  findNilai,
  findNilaiInside,
  findPenolakan,
  type Nilai,
  runningCorongOf,
} from '../../../measures/indikator/find-indikator.ts'
import { type Change, findChanges } from '../../../measures/indikator/change.ts'
import { type DefinisiOf, findDefinisi } from '../../../measures/indikator/definisi.ts'
import { INDIKATOR, monthsOf } from '../../../measures/indikator/indikator.ts'
import {
  findTerbitan,
  type GroupResult,
  groupsOf,
  listSurvei,
  type Results,
  type Survei,
  type Terbitan,
} from '../../../measures/survei/published-store.ts'
import type { Figures } from '../../../measures/published/angka/angka.ts'
import { findMonths } from '../../../measures/published/angka/angka-store.ts'
import { type AngkaDeps, findBusy } from '../angka/read-place.ts'
import { COUNTED_T } from '../../../measures/published/kajian/findings.ts'

const [PROVINSI, KABKOTA] = [2, 4]
/** Back to the same month of the quarter before, since programmes pay by the quarter. */
const MONTHS_BACK = 3

/** A published survey with its results for the whole regency. */
export type Surveyed = Survei & { semua: Results; groups: readonly GroupResult[] }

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
  changes: readonly Change[]
  all: readonly Nilai[]
  definisiOf: DefinisiOf
  /** The last finished funnel, then those so far, the largest first. The findings are about the first. */
  funnels: readonly Corong[]
  surveys: readonly Terbitan[]
  /** The newest survey of each regency and programme, the newest first. */
  surveyed: readonly Surveyed[]
  /** Coverage and the counted T of `periode` in the regencies that are compared, and in their provinces. */
  regencies: readonly Nilai[]
  provinces: readonly Nilai[]
  /** The place's only regency, which is compared with those around it. */
  own?: string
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
  const stored = await findNilai(publik, kode)
  const all = stored.filter((one) => one.periode <= (one.periode.includes('T') ? triwulan : periode))
  const codes = INDIKATOR.flatMap((one) => (one.baik === null ? [] : one.kode))
  return {
    triwulan,
    kode,
    tanggal: dateOf(clock[0]?.kini ?? new Date()),
    months: new Map(own.map((one) => [one, counted.get(one) ?? {}])),
    periode,
    changes: await findChanges(publik, all, {
      periode,
      codes,
      earlier: await findEarlier(publik, kode, periode),
    }),
    all,
    definisiOf: await findDefinisi(publik),
    funnels: [corongOf(all, triwulan) ?? [], runningCorongOf(all, periode)].flat().filter(hasPeople),
    surveyed: await findSurveyed(publik, kode, periode),
    ...(await findCompared(publik, kode, periode)),
    surveys: newestOf(await findTerbitan(publik, { kode_wilayah: kode, sampai: periode })),
    refusals: await findPenolakan(publik, triwulan, kode),
    events,
  }
}

function hasPeople({ baris }: Corong): boolean {
  return baris.some(({ kelompok }) => kelompok === '')
}

/** A regency that joins moves its province's figure although nothing changed, so only months of the same regencies are compared. */
async function findEarlier(publik: AngkaDeps['publik'], kode: string, periode: string): Promise<string[]> {
  const months = Array.from({ length: MONTHS_BACK }, (_, n) => addPeriode(periode, n - MONTHS_BACK))
  if (kode.length === KABKOTA) return months
  const countedIn = async (month: string) =>
    (await findBusy(publik, month))
      .filter((one) => one.startsWith(kode))
      .toSorted()
      .join()
  const [now, ...before] = await Promise.all([periode, ...months].map(countedIn))
  return months.filter((_, at) => before[at] === now)
}

async function findSurveyed(
  publik: AngkaDeps['publik'],
  kode_wilayah: string,
  periode: string,
): Promise<Surveyed[]> {
  const published = (await listSurvei(publik, { kode_wilayah })).flatMap((one) =>
    one.publication && one.periode <= periode
      ? [{ ...one, semua: one.publication.semua, groups: groupsOf(one.publication) }]
      : [],
  )
  const same = Map.groupBy(published, ({ kode_kabkota, program }) => `${kode_kabkota} ${program}`)
  return [...same.values()].flatMap((own) => own.slice(0, 1))
}

/** A regency is compared within its province, or within the nation where it is the only one there with figures. */
async function findCompared(
  publik: AngkaDeps['publik'],
  kode: string,
  periode: string,
): Promise<Pick<Kajian, 'regencies' | 'provinces' | 'own'>> {
  const read = async (inside: string) => {
    const found = (await findNilaiInside(publik, periode, inside, [...COUNTED_T, 'cakupan'])).filter(
      (one) => one.program === '',
    )
    const regencies = found.filter((one) => one.kode_wilayah.length === KABKOTA)
    return { regencies, provinces: found.filter((one) => one.kode_wilayah.length === PROVINSI) }
  }
  const near = await read(kode.slice(0, PROVINSI))
  const places = [...new Set(near.regencies.map((one) => one.kode_wilayah))]
  if (places.length > 1 || kode === '') return kode.length === KABKOTA ? { ...near, own: kode } : near
  return { ...(await read('')), own: kode.length === KABKOTA ? kode : (places[0] ?? kode) }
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

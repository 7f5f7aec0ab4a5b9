import { addExactly, floorPair, type Summand } from '../../../core/disclosure/add-shares.ts'
import { type CountTree, floorTree } from '../../../core/disclosure/floor-tree.ts'
import { boundSpans, ROUNDING, type Share, shareOf, type Span } from '../../../core/disclosure/share.ts'
import { floorTens } from '../../../core/disclosure/small-cells.ts'
import { sum, sumBy } from '../../../platform/lib/sum.ts'
import { isUnlisted } from '../../indikator/village-tree.ts'

/** What is counted in a month, by regency. */
export const PER_KABKOTA = [
  ...['masuk', 'ditetapkan', 'ditarik', 'keberatan', 'dikabulkan', 'jatuh_tempo', 'tanpa_putusan'],
  ...['individu_awal', 'diperbarui'],
] as const
export type PerKabkota = (typeof PER_KABKOTA)[number]

/** Those that are a part of another. Their totals are rounded together, or the difference could show a small rest. */
const PAIRS = [
  ['dikabulkan', 'keberatan'],
  ['tanpa_putusan', 'jatuh_tempo'],
  ['diperbarui', 'individu_awal'],
] as const

/** Why a proposal was refused. */
export const ALASAN = [
  ...['mampu', 'asn_tni_polri', 'pensiunan_berpenghasilan', 'upah_di_atas_ump', 'data_tidak_benar'],
  ...['tidak_ditemukan', 'pindah_luar_wilayah', 'ganda', 'meninggal', 'menolak', 'lain'],
] as const
export type AlasanAngka = (typeof ALASAN)[number]

/** A month of one regency, exactly as it was. Never published. */
export interface MonthCounts {
  kode_kabkota: string
  jumlah: Readonly<Record<PerKabkota, number>>
  /** Refused proposals by reason. */
  tidak: Readonly<Partial<Record<AlasanAngka, number>>>
  /** Of the proposals that came in, those that followed an outreach event. */
  menyusul?: number
  median_hari: number | null
  /** All villages, also those with nobody. */
  desa: readonly string[]
  /** People and families by programme: `hal` is `terdaftar`, `penerima.BPNT` or `menunggu.BPNT`. */
  program: readonly { hal: string; kode_wilayah: string; jumlah: number }[]
}

/**
 * One published number. `kode_wilayah` is '' for the nation, else 2, 4, 6 or 10 digits. All counts are whole tens; `median_hari` is in
 * days.
 */
export interface Angka {
  hal: string
  kode_wilayah: string
  jumlah: number
}

/**
 * A month as it may be published. A place without a number has less than ten, or nobody. Each thing that is counted is one tree of
 * places (src/core/disclosure/floor-tree.ts). The reasons of a refusal are parts of a regency's refusals; above it their published numbers are
 * added up, because the same refusals would otherwise stand in two sums.
 */
export function publishAngka(months: readonly MonthCounts[]): Angka[] {
  const rows = new Map<string, Angka>()
  const publish = (hal: string, tree: CountTree) => {
    for (const [kode_wilayah, jumlah] of floorTree(tree)) {
      const [kode = '', alasan] = kode_wilayah.split('/')
      if (isUnlisted(kode) || (kode.length === DESA && jumlah === 0)) continue
      add(rows, { hal: alasan ? `${hal}.${alasan}` : hal, kode_wilayah: kode, jumlah })
    }
  }
  for (const row of PAIRS.flatMap((pair) => publishPair(months, pair))) add(rows, row)
  for (const hal of PER_KABKOTA.filter((one) => !PAIRS.flat().some((paired) => paired === one)))
    publish(
      hal,
      growNation(months, ({ kode_kabkota, jumlah }) => ({ kode: kode_kabkota, jumlah: jumlah[hal] })),
    )
  publish(
    'tidak',
    growNation(months, ({ kode_kabkota, tidak }) => ({
      kode: kode_kabkota,
      parts: ALASAN.map((one) => ({ kode: `${kode_kabkota}/${one}`, jumlah: tidak[one] ?? 0 })),
    })),
  )
  for (const hal of new Set(months.flatMap(({ program }) => program.map((one) => one.hal))))
    publish(
      hal,
      growNation(months, (month) => growKabkota(month, hal)),
    )
  addAbove(rows, months)
  // a part of `masuk`: above the regency it is a sum of published numbers, for the same reason
  for (const { kode_kabkota, menyusul = 0 } of months)
    for (const length of [0, PROVINSI, KABKOTA])
      add(rows, { hal: 'menyusul', kode_wilayah: kode_kabkota.slice(0, length), jumlah: floorTens(menyusul) })
  return [...rows.values(), ...publishMedian(months, rows)].filter(isShown)
}

function publishPair(months: readonly MonthCounts[], [part, whole]: (typeof PAIRS)[number]): Angka[] {
  const places = new Map<string, Summand>()
  const provinces = Map.groupBy(months, ({ kode_kabkota }) => kode_kabkota.slice(0, PROVINSI))
  const publish = (kode: string, pair: Summand) => {
    places.set(kode, pair)
    return pair
  }
  const addPlaces = (kode: string, all: readonly Summand[]) => publish(kode, addExactly(all))
  const ofRegency = ({ kode_kabkota, jumlah }: MonthCounts) =>
    publish(kode_kabkota, floorPair({ bagian: jumlah[part], dari: jumlah[whole] }))
  addPlaces(
    '',
    [...provinces].map(([kode, own]) => addPlaces(kode, own.map(ofRegency))),
  )
  return [...places].flatMap(([kode_wilayah, { bagian, dari }]) => [
    { hal: part, kode_wilayah, jumlah: bagian },
    { hal: whole, kode_wilayah, jumlah: dari },
  ])
}

const keyOf = ({ hal, kode_wilayah }: Omit<Angka, 'jumlah'>) => `${hal} ${kode_wilayah}`

function add(rows: Map<string, Angka>, row: Angka): void {
  const known = rows.get(keyOf(row))
  rows.set(keyOf(row), { ...row, jumlah: row.jumlah + (known?.jumlah ?? 0) })
}

/** Places without a number are left out, but a counted regency keeps one line, so that the month is known. */
function isShown({ hal, kode_wilayah, jumlah }: Angka): boolean {
  return jumlah > 0 || (hal === 'masuk' && kode_wilayah.length <= KABKOTA)
}

const [PROVINSI, KABKOTA, KECAMATAN, DESA] = [2, 4, 6, 10]

function growNation(months: readonly MonthCounts[], grow: (month: MonthCounts) => CountTree): CountTree {
  const provinces = Map.groupBy(months, ({ kode_kabkota }) => kode_kabkota.slice(0, PROVINSI))
  return { kode: '', parts: [...provinces].map(([kode, own]) => ({ kode, parts: own.map(grow) })) }
}

function growKabkota({ kode_kabkota, desa, program }: MonthCounts, hal: string): CountTree {
  const known = new Map(program.filter((one) => one.hal === hal).map((one) => [one.kode_wilayah, one.jumlah]))
  const kecamatan = Map.groupBy(new Set([...desa, ...known.keys()]), (kode) => kode.slice(0, KECAMATAN))
  const parts = [...kecamatan].map(([kode, own]) => ({
    kode,
    parts: own.map((one) => ({ kode: one, jumlah: known.get(one) ?? 0 })),
  }))
  return { kode: kode_kabkota, parts }
}

function addAbove(rows: Map<string, Angka>, months: readonly MonthCounts[]): void {
  for (const { kode_kabkota } of months)
    for (const alasan of ALASAN) {
      const hal = `tidak.${alasan}`
      const jumlah = rows.get(keyOf({ hal, kode_wilayah: kode_kabkota }))?.jumlah ?? 0
      for (const length of [0, PROVINSI])
        add(rows, { hal, kode_wilayah: kode_kabkota.slice(0, length), jumlah })
    }
}

/** Days until a decision. Above a regency: the middle of the regencies, each as often as it decided. */
function publishMedian(months: readonly MonthCounts[], rows: ReadonlyMap<string, Angka>): Angka[] {
  const known = months.flatMap(({ kode_kabkota, median_hari }) => {
    const decided = ['ditetapkan', 'tidak'].map(
      (hal) => rows.get(keyOf({ hal, kode_wilayah: kode_kabkota }))?.jumlah ?? 0,
    )
    const weight = sum(decided)
    return median_hari === null || weight === 0
      ? []
      : [{ kode_kabkota, hari: Math.round(median_hari), weight }]
  })
  const places = new Set(
    known.flatMap(({ kode_kabkota }) => [0, PROVINSI, KABKOTA].map((n) => kode_kabkota.slice(0, n))),
  )
  return [...places].map((kode_wilayah) => {
    const inside = known
      .filter(({ kode_kabkota }) => kode_kabkota.startsWith(kode_wilayah))
      .toSorted((a, b) => a.hari - b.hari)
    let left = sumBy(inside, ({ weight }) => weight) / 2
    const middle = inside.find(({ weight }) => (left -= weight) <= 0)
    return { hal: 'median_hari', kode_wilayah, jumlah: middle?.hari ?? 0 }
  })
}

/** The published numbers of one place in one month, by what they count. */
export type Figures = Readonly<Partial<Record<string, number>>>

/** How many people live in a place, by which source. */
export interface Penduduk {
  jumlah: number
  tahun: number
  sumber: string
}

/**
 * The people of a place. Above the regency they are those of the regencies that were counted, and only if all are known: otherwise
 * the register of one would be compared with the people of another.
 */
export function pendudukOf(
  kode: string,
  known: ReadonlyMap<string, Penduduk>,
  counted: readonly string[],
): Penduduk | null {
  if (kode.length >= KABKOTA) return known.get(kode) ?? null
  const inside = counted.filter((one) => one.startsWith(kode)).map((one) => known.get(one))
  const [first] = inside
  if (!first || inside.includes(undefined)) return null
  return { ...first, jumlah: sumBy(inside, (one) => one?.jumlah ?? 0) }
}

/** One number as a part of another, for each hundred or thousand of it. */
export interface Ratio {
  part: string
  whole: string
  per: 100 | 1000
}

/** The key under which figures say how far rounding can have lowered one of them. */
export function lostKey(hal: string): string {
  return `lebih.${hal}`
}

/** The share of two published numbers; null without a whole. Without `lostKey` a number is taken as a sum, which can lose 18. */
export function shareIn(figures: Figures, { part, whole, per }: Ratio): Share | null {
  const [some = 0, all = 0] = [figures[part], figures[whole]]
  if (all === 0) return null
  const spanOf = (hal: string, count: number): Span => [
    count,
    count + (figures[lostKey(hal)] ?? 2 * ROUNDING),
  ]
  // a population is not rounded, and may be older than the register that outgrew it
  const shown = Math.min(some, all)
  const bounds = boundSpans(spanOf(part, shown), whole === 'penduduk' ? [all, all] : spanOf(whole, all))
  return shareOf(shown, all, bounds, per)
}

/** By May 2021, 26,757,147 of 140,483,575 people had been updated. It is no monthly rate: the source names no period. */
export const UPDATED_MAY_2021 = (26_757_147 / 140_483_575) * 100

import { addTallies, NOBODY, subtractTally, type Tally } from '../../core/disclosure/cell-key.ts'
import { addSpans, type Bounds, ROUNDING, tensOf } from '../../core/disclosure/share.ts'
import { floorTens, SMALLEST } from '../../core/disclosure/small-cells.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { findIndikator, type Key, type KodeIndikator, STAGE_CODES } from './indikator.ts'
import { LOCAL } from './rows/local-programs.ts'
import { isUnlisted, spanOfVillages } from './village-tree.ts'

// Nothing in this file is ever published.

export const SIDES = ['part', 'rest', 'whole'] as const
export type Side = (typeof SIDES)[number]
export type Place = Pick<Key, 'periode' | 'kode_wilayah'>

/** Which figure is meant. A funnel also names the quarter of its people. */
export interface Figure extends Key {
  diusulkan_pada?: string
}

export interface Exact extends Figure {
  part: Tally
  rest: Tally
  /** What the counts in tens on other pages tell of the same people. */
  tens?: Partial<Bounds>
  /** Those of them who are in no officer's list: the sealed, and who moved away. */
  unlisted?: Pick<Exact, 'part' | 'rest'>
}

/** Some records of a figure in one village, which are all in its part or all in its rest. */
export interface Counted extends Pick<Key, 'kode' | 'program' | 'kelompok'> {
  kode_desa: string
  bagian: number
  dari: number
  diketahui: number
  key: number
}

/** Some records of a group, channel or route ('' for everybody) that had one outcome. */
export interface Split extends Pick<Key, 'program' | 'kelompok'> {
  /** The furthest stage of the funnel; for removal 1, or 0 for a place that was kept. */
  hasil: number
  /** The month of the first proposal, or of the removal. */
  bulan: string
  jumlah: number
  key: number
}

/** The counts that /angka has too, for each village. */
export const BY_VILLAGE: Partial<Record<KodeIndikator, readonly Side[]>> = {
  di_luar_kuota: ['part', 'rest'],
  ditinjau: ['whole'],
  dilaporkan: ['whole'],
  dikeluarkan: ['whole'],
  padan: ['whole'],
  mutakhir: ['whole'],
}
/** Those whose part and whole it has from the regency up. */
const BY_REGENCY: readonly KodeIndikator[] = ['tanpa_putusan', 'dikabulkan', 'diperbarui']

export function nameOf({
  periode,
  kode,
  kode_wilayah,
  program,
  kelompok,
  diusulkan_pada = '',
}: Figure): string {
  return `${periode}|${kode}|${kode_wilayah}|${program}|${kelompok}|${diusulkan_pada}`
}

export function tallyOf({ part, rest }: Pick<Exact, 'part' | 'rest'>, side: Side): Tally {
  if (side === 'whole') return addTallies([part, rest])
  return side === 'part' ? part : rest
}

/** A regency's monthly figures. `desa`: all its villages. */
export function sumMonth(place: Place, counted: readonly Counted[], desa: readonly string[]): Exact[] {
  const cells = Map.groupBy(counted, ({ kode, program, kelompok }) => `${kode} ${program} ${kelompok}`)
  const figures = [...cells.values()].flatMap((rows): Exact[] => {
    const [first] = rows
    if (!first) return []
    const { kode, program, kelompok } = first
    if (findIndikator(kode)?.query?.diketahui && sumBy(rows, (row) => row.diketahui) < SMALLEST) return []
    const unlisted = sidesOf(rows.filter(({ kode_desa }) => isUnlisted(kode_desa)))
    return [
      { ...place, kode, program, kelompok, ...sidesOf(rows), tens: findTens(kode, rows, desa), unlisted },
    ]
  })
  // no complaint is a result too, so its whole is that of the month's recipients
  const wholeOf = (kode: KodeIndikator): Tally =>
    addTallies(figures.flatMap((one) => (one.kode === kode ? tallyOf(one, 'whole') : [])))
  const [complaints, paid] = [wholeOf('potongan'), wholeOf('dilaporkan')]
  const part = complaints.count < paid.count ? complaints : paid
  const unlistedPaid = counted.filter(({ kode, kode_desa }) => kode === 'dilaporkan' && isUnlisted(kode_desa))
  const unlisted = { part: NOBODY, rest: tallyOf(sidesOf(unlistedPaid), 'whole') }
  return [
    ...figures.filter(({ kode }) => kode !== 'potongan'),
    {
      ...place,
      kode: 'potongan',
      program: '',
      kelompok: '',
      part,
      rest: subtractTally(paid, part),
      unlisted,
    },
  ]
}

function sidesOf(rows: readonly Counted[]): Pick<Exact, 'part' | 'rest'> {
  const add = (isPart: boolean): Tally =>
    addTallies(rows.map(({ bagian, dari, key }) => (bagian > 0 === isPart ? { count: dari, key } : NOBODY)))
  return { part: add(true), rest: add(false) }
}

function findTens(kode: KodeIndikator, rows: readonly Counted[], desa: readonly string[]): Partial<Bounds> {
  const count = (own: readonly Counted[], side: Side): number => tallyOf(sidesOf(own), side).count
  const tens = listInTens(kode, rows[0]?.program).map((side) => [side, tensOf(floorTens(count(rows, side)))])
  const spans = (BY_VILLAGE[kode] ?? []).map((side) => {
    const villages = [...Map.groupBy(rows, ({ kode_desa }) => kode_desa)]
    return [side, spanOfVillages(new Map(villages.map(([one, own]) => [one, count(own, side)])), desa)]
  })
  return Object.fromEntries([...tens, ...spans])
}

/** The counts that a regency has in plain tens: at /angka, the matched at /bulan, and a round's lines at /angka/bantuan. */
function listInTens(kode: KodeIndikator, program = ''): Side[] {
  if (BY_REGENCY.includes(kode)) return ['part', 'whole']
  if (kode === 'padan') return ['part']
  return kode === 'dibayar_tepat' && program === LOCAL ? ['whole'] : []
}

/** In place of a group: those who joined a cohort in one month. Only /angka publishes them. */
export const ENTRANTS = 'masuk'

/** A regency's funnel of one cohort, and its entrants. */
export function sumCorong(place: Place & { diusulkan_pada: string }, counted: readonly Split[]): Exact[] {
  const everybody = counted.filter(({ kelompok }) => kelompok === '')
  const entrants = [...Map.groupBy(everybody, ({ bulan }) => bulan)]
    .flatMap(([periode, own]) => sumSplit({ ...place, periode, kode: 'corong' }, own))
    .map((one) => ({
      ...one,
      kelompok: ENTRANTS,
      tens: { whole: tensOf(floorTens(tallyOf(one, 'whole').count)) },
    }))
  return [
    ...STAGE_CODES.flatMap((kode, before) => sumSplit({ ...place, kode }, counted, before)),
    ...entrants,
  ]
}

/** A figure for each programme and group, whose part had an outcome above `before`. */
export function sumSplit(
  figure: Omit<Figure, 'program' | 'kelompok'>,
  counted: readonly Split[],
  before = 0,
): Exact[] {
  return [...Map.groupBy(counted, ({ program, kelompok }) => `${program} ${kelompok}`).values()].map(
    (rows) => {
      const { program = '', kelompok = '' } = rows[0] ?? {}
      const add = (isPart: boolean): Tally =>
        addTallies(
          rows.map(({ hasil, jumlah, key }) => (hasil > before === isPart ? { count: jumlah, key } : NOBODY)),
        )
      return { ...figure, program, kelompok, part: add(true), rest: add(false) }
    },
  )
}

/** The figures of regencies with those of all programmes, of the provinces and of the nation. `regencies`: all that are published. */
export function withTotals(figures: readonly Exact[], regencies: readonly string[]): Exact[] {
  const byProgram = figures.filter(({ program }) => program !== '')
  const own = [...figures, ...addBy(byProgram, (one) => ({ ...one, program: '' }), [])]
  const provinces = addBy(own, aboveOf, regencies)
  return [...own, ...provinces, ...addBy(provinces, aboveOf, [...new Set(regencies.map(placeAbove))])]
}

/** The same figure of the province, or of the nation. */
export function aboveOf<T extends Figure>(one: T): T {
  return { ...one, kode_wilayah: placeAbove(one.kode_wilayah) }
}

function placeAbove(kode: string): string {
  return kode.slice(0, -2)
}

/** `places`: all of the level that is added up, also the empty ones. */
function addBy(
  figures: readonly Exact[],
  totalOf: (one: Exact) => Exact,
  places: readonly string[],
): Exact[] {
  const inside = Map.groupBy(places, placeAbove)
  return [...Map.groupBy(figures.map(totalOf), nameOf).values()].flatMap((own): Exact[] => {
    const [first] = own
    if (!first) return []
    const sides = addSides(own)
    const parts = inside.get(first.kode_wilayah)?.length
    const tens: Exact['tens'] = {}
    for (const side of SIDES) {
      const hasTotal =
        BY_REGENCY.includes(first.kode) ||
        BY_VILLAGE[first.kode]?.includes(side) ||
        first.kelompok === ENTRANTS
      if (!parts || !hasTotal || !first.tens?.[side]) continue
      const [least, most] = addSpans(own.map((one) => one.tens?.[side] ?? [0, 0]))
      // as in floor-tree.ts
      const limit = floorTens(least + ROUNDING * (parts - 1))
      const shown = floorTens(tallyOf(sides, side).count)
      tens[side] = shown < limit ? tensOf(shown) : [limit, most]
    }
    return [{ ...first, ...sides, tens, unlisted: addSides(own.flatMap(({ unlisted }) => unlisted ?? [])) }]
  })
}

function addSides(all: readonly Pick<Exact, 'part' | 'rest'>[]): Pick<Exact, 'part' | 'rest'> {
  return { part: addTallies(all.map(({ part }) => part)), rest: addTallies(all.map(({ rest }) => rest)) }
}

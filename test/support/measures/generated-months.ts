import { createSecretKey } from 'node:crypto'
import * as fc from 'fast-check'
import { sum, sumBy } from '../../../src/platform/lib/sum.ts'
import { listPrograms } from '../../../src/measures/indikator/bound.ts'
import {
  FIGURES,
  type Indikator,
  JALUR,
  KANAL,
  KELOMPOK,
  type Key,
  STAGE_CODES,
} from '../../../src/measures/indikator/indikator.ts'
import {
  type Counted,
  type Split,
  sumCorong,
  sumMonth,
  sumSplit,
  withTotals,
} from '../../../src/measures/indikator/exact.ts'
import type { Stored } from '../../../src/measures/indikator/publish.ts'
import { publishFigures } from './publish-figures.ts'
import { spanOfVillages } from '../../../src/measures/indikator/village-tree.ts'
import { monthsOf } from '../../../src/measures/indikator/triwulan.ts'
import { publishCorong, publishRemoval } from './quarter-in-tens.ts'

export const QUARTER = '2026-T4'
export const MONTHS = monthsOf(QUARTER)
export const SECRET = createSecretKey(Buffer.from('padi menguning'))
const MONTHLY = FIGURES.filter(({ kala }) => kala === 'bulan')

/** The exact counts of a regency's quarter, for every declared figure. */
export interface Counts {
  kode: string
  desa: readonly string[]
  /** One list for each month. */
  months: readonly (readonly Counted[])[]
  funnel: readonly Split[]
  proposals: readonly number[]
  removals: readonly Split[]
}

type Draw = (most: number) => number

const REGENCIES = ['3201', '3202', '3203', '3301', '3302']
/** Small regencies are where rounding does most, large ones where a share must be one number. */
const SIZES = [4, 10, 10, 25, 60, 600]

/** One to five regencies in two provinces. */
export const quarters: fc.Arbitrary<Counts[]> = fc
  .tuple(fc.subarray(REGENCIES, { minLength: 1 }), fc.integer())
  .map(([codes, seed]) => {
    let state = seed
    const draw: Draw = (most) => {
      state = (Math.imul(state, 1664525) + 1013904223) >>> 0
      return Math.floor((state / 2 ** 32) * (most + 1))
    }
    return codes.map((kode) => drawRegency(kode, draw))
  })

function drawRegency(kode: string, draw: Draw): Counts {
  const desa = ['011001', '011002', '021001', '021002', '031001']
    .slice(0, 1 + draw(4))
    .map((one) => kode + one)
  const size = SIZES[draw(SIZES.length - 1)] ?? 0
  const months = MONTHS.map((periode) => drawMonth(periode, desa, size, draw))
  const traits = () => KELOMPOK.filter(() => draw(2) === 0)
  const split = (program: string, hasil: number, jumlah: number, own: readonly string[]) =>
    ['', ...own].map((kelompok) => ({ program, kelompok, hasil, jumlah, bulan: '2026-04', key: jumlah ** 2 }))
  const funnel = Array.from({ length: draw(20) }).flatMap(() =>
    split('', draw(4), drawCount(size, draw), [...traits(), KANAL[draw(3)] ?? '', JALUR[draw(2)] ?? '']),
  )
  const people = sumBy(funnel, ({ kelompok, jumlah }) => (kelompok === '' ? jumlah : 0))
  const first = draw(people)
  const second = draw(people - first)
  const removals = months
    .flat()
    .filter((row) => row.kode === 'dikeluarkan')
    .flatMap(({ program, bagian, dari }) => [
      ...split(program, 1, bagian, traits()),
      ...split(program, 0, dari - bagian, traits()),
    ])
  return {
    kode,
    desa,
    months,
    funnel,
    proposals: [first, second, people - first - second + draw(3)],
    removals,
  }
}

/** Nines are what rounding is worst at. */
function drawCount(size: number, draw: Draw): number {
  return [0, 9, 10 * draw(size / 10) + 9][draw(5)] ?? draw(size)
}

function drawMonth(periode: string, desa: readonly string[], size: number, draw: Draw): Counted[] {
  const places = new Map<string, number>()
  const partOf = (whole: number) =>
    [0, whole, Math.max(0, whole - draw(9)), Math.min(whole, draw(9))][draw(6)] ?? draw(whole)
  const pairOf = ({ kode, aturan }: Indikator, where: string): [number, number] => {
    const now = places.get(where) ?? drawCount(size, draw)
    places.set(where, now)
    const other = drawCount(size, draw)
    if (aturan === 'terpisah') return [other, other + now]
    if (aturan === 'per_penerima') return [Math.min(other, 1), Math.min(other, 1)]
    if (aturan === 'selisih') return [other, other + partOf(now)]
    const whole = kode === 'ditinjau' || kode === 'dilaporkan' ? now : other
    return [partOf(whole), whole]
  }
  return MONTHLY.flatMap((one) =>
    listPrograms(one, periode).flatMap((program) =>
      desa.flatMap((kode_desa) => {
        const [bagian, dari] = pairOf(one, program + kode_desa)
        const groups = one.query?.kelompok
        const rows = countPair({ kode: one.kode, program, kode_desa }, bagian, dari)
        return groups
          ? rows.flatMap((row) => [row, { ...row, kelompok: groups[draw(groups.length - 1)] ?? '' }])
          : rows
      }),
    ),
  )
}

export function countPair(
  cell: Pick<Counted, 'kode' | 'program' | 'kode_desa'>,
  part: number,
  whole: number,
): Counted[] {
  return [part, whole - part].flatMap((dari, isRest) =>
    dari === 0
      ? []
      : { ...cell, kelompok: '', bagian: isRest ? 0 : dari, dari, diketahui: 10, key: dari ** 2 },
  )
}

/** The quarter's rows. These figures do not count the same people, so each is published apart from the others. */
export function publishCounts(all: readonly Counts[]): Stored[] {
  const exact = all.flatMap(({ kode: kode_wilayah, desa, months, funnel, removals }) => [
    ...MONTHS.flatMap((periode, at) => sumMonth({ periode, kode_wilayah }, months[at] ?? [], desa)),
    ...sumCorong({ periode: QUARTER, kode_wilayah, diusulkan_pada: '2026-T2' }, funnel),
    ...sumSplit({ periode: QUARTER, kode_wilayah, kode: 'dikeluarkan' }, removals),
  ])
  const regencies = all.map(({ kode }) => kode)
  const figures = Map.groupBy(exact, (one) => one.diusulkan_pada ?? `${one.periode} ${one.kode}`)
  return [...figures.values()].flatMap((own) => publishFigures(SECRET, withTotals(own, regencies)))
}

/** A regency's rows as the last release stored them: each count the top of its villages, without bounds or health insurance. */
export function publishEarlier({
  kode: kode_wilayah,
  desa,
  months,
  funnel,
  proposals,
  removals,
}: Counts): Stored[] {
  const monthly = MONTHS.flatMap((periode, at) => {
    const round = (kode: string, program: string, count: (row: Counted) => number) => {
      const rows = (months[at] ?? []).filter((row) => row.kode === kode && row.program === program)
      const villages = [...Map.groupBy(rows, (row) => row.kode_desa)]
      return spanOfVillages(new Map(villages.map(([one, own]) => [one, sumBy(own, count)])), desa)[0]
    }
    const recipients = (program: string) => round('ditinjau', program, (row) => row.dari)
    const paid = sum(listPrograms({ kode: 'dilaporkan', perProgram: true }, periode).map(recipients))
    return MONTHLY.filter(({ sejak }) => !sejak).flatMap((one) =>
      listPrograms(one, periode).map((program): Stored => {
        const { kode, aturan } = one
        const key = { periode, kode_wilayah, kode, program, kelompok: '' }
        const [bagian, dari] = [
          round(kode, program, (row) => row.bagian),
          round(kode, program, (row) => row.dari),
        ]
        if (aturan === 'terpisah') return { ...key, bagian, dari: bagian + recipients(program) }
        if (aturan === 'per_penerima') return { ...key, bagian: Math.min(bagian, paid), dari: paid }
        return {
          ...key,
          bagian: aturan === 'selisih' ? Math.max(bagian, dari - recipients(program)) : bagian,
          dari,
        }
      }),
    )
  })
  const quarter = { periode: QUARTER, kode_wilayah }
  return [
    ...monthly,
    ...publishCorong(quarter, funnel, proposals),
    ...publishRemoval(quarter, removals, monthly),
  ]
    .filter(({ dari }) => dari > 0)
    .map(({ periode, kode, program, kelompok, bagian, dari }) => ({
      periode,
      kode,
      kode_wilayah,
      program,
      kelompok,
      bagian,
      dari,
    }))
}

export function nameOf({ periode, kode, kode_wilayah, program, kelompok }: Key): string {
  return [periode, kode, kode_wilayah, program, kelompok].join('|')
}

/** The exact part and whole of every figure and total, by `nameOf`. Nothing here is rounded. */
export function countTruth(all: readonly Counts[]): Map<string, [number, number]> {
  const truth = new Map<string, [number, number]>()
  for (const { kode: regency, months, funnel, removals } of all) {
    const add = (
      periode: string,
      kode: string,
      own: string,
      kelompok: string,
      bagian: number,
      dari: number,
    ) => {
      for (const place of ['', regency.slice(0, 2), regency])
        for (const program of new Set(['', own])) {
          const name = [periode, kode, place, program, kelompok].join('|')
          const [part, whole] = truth.get(name) ?? [0, 0]
          truth.set(name, [part + bagian, whole + dari])
        }
    }
    for (const [at, periode] of MONTHS.entries())
      for (const { kode, program, kelompok, bagian, dari } of months[at] ?? []) {
        add(periode, kode, program, kelompok, bagian, kode === 'potongan' ? 0 : dari)
        if (kode === 'dilaporkan') add(periode, 'potongan', '', '', 0, dari)
      }
    for (const { kelompok, hasil, jumlah } of funnel)
      for (const [before, kode] of STAGE_CODES.entries())
        add(QUARTER, kode, '', kelompok, hasil > before ? jumlah : 0, jumlah)
    for (const { program, kelompok, hasil, jumlah } of removals)
      add(QUARTER, 'dikeluarkan', program, kelompok, hasil * jumlah, jumlah)
  }
  return truth
}

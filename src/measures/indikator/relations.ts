import { addTallies } from '../../core/disclosure/cell-key.ts'
import type { Sum, Told } from '../../core/disclosure/find-exposed.ts'
import { ROUNDING } from '../../core/disclosure/share.ts'
import { previousPeriode } from '../../core/periode/wib.ts'
import {
  aboveOf,
  BY_VILLAGE,
  ENTRANTS,
  type Exact,
  type Figure,
  nameOf,
  type Side,
  SIDES,
  tallyOf,
} from './exact.ts'
import { findIndikator, type KodeIndikator, STAGE_CODES } from './indikator.ts'
import { isTriwulan, monthsOf } from './triwulan.ts'

// What a reader knows from the definitions: which counts add up to which. A new figure that counts the people of another belongs here.

const KABKOTA = 4

type Link = readonly [KodeIndikator, Side, 'is' | 'in', KodeIndikator, Side]

/** Between figures of one month, place, programme and group. */
const LINKS: readonly Link[] = [
  ['di_luar_kuota', 'rest', 'in', 'ditinjau', 'whole'],
  ['di_luar_kuota', 'rest', 'is', 'dilaporkan', 'whole'],
  ['dilaporkan', 'whole', 'in', 'ditinjau', 'whole'],
  ['dilaporkan', 'whole', 'is', 'ditinjau', 'whole'],
  ['potongan', 'whole', 'is', 'dilaporkan', 'whole'],
  ['dikeluarkan', 'rest', 'in', 'ditinjau', 'whole'],
  ['padan', 'whole', 'is', 'mutakhir', 'whole'],
  ['diperbarui', 'whole', 'in', 'mutakhir', 'whole'],
  ['diperbarui', 'part', 'in', 'mutakhir', 'part'],
  ...(['kartu_utuh', 'kartu_tepat', 'berguna'] as const).map(
    (kode): Link => [kode, 'whole', 'in', 'kartu_sampai', 'part'],
  ),
]

/** The figures about recipients, which are related to those of earlier months too. */
export const RECIPIENTS: readonly KodeIndikator[] = [
  'ditinjau',
  'di_luar_kuota',
  'dilaporkan',
  'potongan',
  'dikeluarkan',
]
/** So are those about needs, because whoever still waits is in the next month. */
export const CARRIED: readonly KodeIndikator[] = [...RECIPIENTS, 'akomodasi_menunggu']
const PEOPLE: readonly KodeIndikator[] = ['mutakhir', 'padan', 'diperbarui']

/** No sum joins figures of two families. */
export function familyOf({ kode, diusulkan_pada }: Figure): string {
  return (
    diusulkan_pada ??
    [RECIPIENTS, PEOPLE].find((one) => one.includes(kode))?.[0] ??
    String(findIndikator(kode)?.nomor)
  )
}

export function countOf(figure: Figure, side: Side | 'entered' | 'stopped'): string {
  return `${nameOf(figure)} ${side}`
}

type Known = Figure | Exact
type Find = (figure: Figure) => Known | undefined

/** The sums among some figures, those of earlier months included. */
export function listSums(all: readonly Known[]): Sum[] {
  const byName = new Map(all.map((one) => [nameOf(one), one]))
  const find: Find = (figure) => byName.get(nameOf(figure))
  const figures = all.filter(({ kelompok }) => kelompok !== ENTRANTS)
  const periods = [...new Set(figures.map(({ periode }) => periode))].toSorted()
  const addBy = (isPart: (one: Known) => boolean, totalOf: (one: Known) => Figure, isSure = true): Sum[] =>
    [...Map.groupBy(all.filter(isPart), (one) => find(totalOf(one)))].flatMap(([total, parts]) =>
      total && (isSure || addsUp(total, parts)) ? split(total, parts, false) : [],
    )
  const everybodyOf = (one: Known): Figure => ({ ...one, kelompok: '' })
  return [
    ...figures.map((one) => ({
      total: countOf(one, 'whole'),
      parts: [countOf(one, 'part'), countOf(one, 'rest')],
    })),
    ...addBy(({ kode_wilayah }) => kode_wilayah !== '', aboveOf),
    ...addBy(
      ({ program }) => program !== '',
      (one) => ({ ...one, program: '' }),
    ),
    ...['kanal.', 'jalur.'].flatMap((way) => addBy(({ kelompok }) => kelompok.startsWith(way), everybodyOf)),
    // kinds make up everybody, and groups don't
    ...addBy(({ kelompok, diusulkan_pada }) => kelompok !== '' && !diusulkan_pada, everybodyOf, false),
    ...figures.flatMap((one) => [
      ...linkGroup(one, find),
      ...linkFigures(one, find),
      ...linkStages(one, find, periods),
      ...linkRemovals(one, find),
      ...linkNeeds(one, find),
    ]),
  ]
}

function addsUp(total: Known, parts: readonly Known[]): boolean {
  const sum = addTallies(parts.flatMap((one) => ('part' in one ? tallyOf(one, 'whole') : [])))
  const whole = 'part' in total ? tallyOf(total, 'whole') : null
  return sum.count === whole?.count && sum.key === whole.key
}

/** `hasOthers`: the total has more than these parts. */
function split(total: Figure, parts: readonly Figure[], hasOthers: boolean): Sum[] {
  const others = { ...total, kelompok: `${total.kelompok} without ${parts.map(nameOf).join()}` }
  const sides = total.diusulkan_pada ? ([...SIDES, 'stopped', 'entered'] as const) : SIDES
  const all = hasOthers ? [...parts, others] : parts
  const sums = sides.map((side) => ({
    total: countOf(total, side),
    parts: all.map((one) => countOf(one, side)),
  }))
  if (hasOthers)
    sums.push({ total: countOf(others, 'whole'), parts: [countOf(others, 'part'), countOf(others, 'rest')] })
  return sums
}

function within(inner: string, outer: string): Sum {
  return { total: outer, parts: [inner, `${outer} without ${inner}`] }
}

/** `lainnya` are those in no group. */
function linkGroup(one: Known, find: Find): Sum[] {
  if (one.kelompok === '') return []
  const [everybody, women, others] = ['', 'perempuan', 'lainnya'].map((kelompok) =>
    find({ ...one, kelompok }),
  )
  return [
    ...(everybody ? split(everybody, [one], true) : []),
    ...(everybody && others && others !== one ? split(everybody, [one, others], true) : []),
    ...(women && one.kelompok === 'kepala_perempuan' ? split(women, [one], true) : []),
  ]
}

/** A link does not hold everywhere: health insurance has no payments, for example. */
function linkFigures(one: Known, find: Find): Sum[] {
  return LINKS.flatMap(([kode, side, how, otherKode, otherSide]) => {
    const other = kode === one.kode && find({ ...one, kode: otherKode })
    if (!other) return []
    const [inner, outer] = [countOf(one, side), countOf(other, otherSide)]
    const isExact = 'part' in one && 'part' in other
    const more = isExact
      ? tallyOf(other, otherSide).count - tallyOf(one, side).count
      : Number(one.program === '')
    if (how === 'is') return more === 0 ? { total: outer, parts: [inner] } : []
    return more >= 0 ? within(inner, outer) : []
  })
}

/** A stage has some of those who reached the one before, and all who had reached it when the cohort was last published. */
function linkStages(one: Known, find: Find, periods: readonly string[]): Sum[] {
  if (!one.diusulkan_pada) return []
  const sums: Sum[] = []
  const kode = STAGE_CODES[STAGE_CODES.findIndex((stage) => stage === one.kode) - 1]
  const before = kode && find({ ...one, kode })
  if (before)
    sums.push(
      { total: countOf(before, 'part'), parts: [countOf(one, 'part'), countOf(one, 'stopped')] },
      { total: countOf(one, 'rest'), parts: [countOf(before, 'rest'), countOf(one, 'stopped')] },
      { total: countOf(one, 'whole'), parts: [countOf(before, 'whole')] },
      { total: countOf(one, 'entered'), parts: [countOf(before, 'entered')] },
    )
  const last = find({ ...one, periode: periods[periods.indexOf(one.periode) - 1] ?? '' })
  const months = monthsOf(one.diusulkan_pada).filter((month) => month <= one.periode)
  const entrantsAfter = (since: string): string[] =>
    months
      .flatMap(
        (periode) => (periode > since && find({ ...one, periode, kode: 'corong', kelompok: ENTRANTS })) || [],
      )
      .map((entrants) => countOf(entrants, 'whole'))
  if (one.kelompok === '')
    sums.push(
      { total: countOf(one, 'whole'), parts: entrantsAfter('') },
      { total: countOf(one, 'entered'), parts: entrantsAfter(last?.periode ?? '') },
    )
  if (!last) return sums
  const moved = within(countOf(last, 'part'), countOf(one, 'part'))
  sums.push(moved, { total: countOf(one, 'whole'), parts: [countOf(last, 'whole'), countOf(one, 'entered')] })
  const isClosed = last.periode >= monthsOf(one.diusulkan_pada)[2]
  if (isClosed) sums.push({ total: countOf(last, 'rest'), parts: moved.parts.with(0, countOf(one, 'rest')) })
  return sums
}

/** A month's removals are of the recipients of the month before, and a quarter's are those of its months. */
function linkRemovals(one: Known, find: Find): Sum[] {
  if (one.kode !== 'dikeluarkan' || one.kelompok !== '') return []
  if (isTriwulan(one.periode))
    return split(
      one,
      monthsOf(one.periode).map((periode) => ({ ...one, periode })),
      false,
    )
  const before = find({ ...one, kode: 'ditinjau', periode: previousPeriode(one.periode) })
  return before ? [{ total: countOf(one, 'whole'), parts: [countOf(before, 'whole')] }] : []
}

const OUTCOMES = ['akomodasi', 'akomodasi_belum', 'akomodasi_tak_tercatat', 'akomodasi_menunggu'] as const

/** Those with a need have one of four outcomes. With or without one, whoever waited 30 days waited 10. */
function linkNeeds(one: Known, find: Find): Sum[] {
  if (one.kode !== 'akomodasi_diminta') return []
  const count = (kode: KodeIndikator, side: Side): string => countOf({ ...one, kode }, side)
  const [asked, others] = [countOf(one, 'part'), countOf(one, 'rest')]
  const linkDays = (all: string, short: KodeIndikator, long: KodeIndikator): Sum[] => {
    const between = `${count(short, 'part')} without ${count(long, 'part')}`
    return [
      { total: all, parts: [count(short, 'whole')] },
      { total: all, parts: [count(long, 'whole')] },
      { total: count(short, 'part'), parts: [count(long, 'part'), between] },
      { total: count(long, 'rest'), parts: [count(short, 'rest'), between] },
    ]
  }
  const partsOf = (codes: readonly KodeIndikator[]): string[] => codes.map((kode) => count(kode, 'part'))
  const before = find({ ...one, kode: 'akomodasi_menunggu', periode: previousPeriode(one.periode) })
  return [
    { total: asked, parts: partsOf(OUTCOMES) },
    ...OUTCOMES.flatMap((kode) => [
      { total: asked, parts: [count(kode, 'whole')] },
      { total: count(kode, 'rest'), parts: partsOf(OUTCOMES.filter((other) => other !== kode)) },
    ]),
    ...linkDays(asked, 'akomodasi_10_hari', 'akomodasi_30_hari'),
    ...linkDays(others, 'tanpa_akomodasi_10_hari', 'tanpa_akomodasi_30_hari'),
    ...(before ? [within(countOf(before, 'part'), asked)] : []),
  ]
}

/** What the counts in tens at /angka add. */
export function listTens(figures: readonly Exact[]): { facts: Told[]; sums: Sum[] } {
  const [facts, sums]: [Told[], Sum[]] = [[], []]
  for (const one of figures)
    for (const side of SIDES) {
      const [name, span] = [countOf(one, side), one.tens?.[side]]
      if (!span) continue
      facts.push({ name, span })
      if (!BY_VILLAGE[one.kode] || one.kode_wilayah.length < KABKOTA || span[1] - span[0] <= ROUNDING)
        continue
      // near the top of this span no village could be empty
      const [village, others] = [`${name} village`, `${name} other villages`]
      facts.push({ name: village, span: [0, ROUNDING] }, { name: others, span: [0, span[1] - ROUNDING] })
      sums.push({ total: name, parts: [village, others] })
    }
  return { facts, sums }
}

import { createSecretKey, type KeyObject } from 'node:crypto'
import { hashOf } from '../../../src/core/disclosure/cell-key.ts'
import { type CountTree, spanOfTree } from '../../../src/core/disclosure/floor-tree.ts'
import type { Span } from '../../../src/core/disclosure/share.ts'
import { SMALLEST } from '../../../src/core/disclosure/small-cells.ts'
import { sumBy } from '../../../src/platform/lib/sum.ts'
import { type Exact, sumCorong, sumMonth, withTotals } from '../../../src/measures/indikator/exact.ts'
import { type KodeIndikator, STAGE_CODES } from '../../../src/measures/indikator/indikator.ts'
import type { Stored } from '../../../src/measures/indikator/publish.ts'
import { publishFigures } from './publish-figures.ts'
import { LOCAL } from '../../../src/measures/indikator/rows/local-programs.ts'
import { isUnlisted, unlistedIn } from '../../../src/measures/indikator/village-tree.ts'

/** People who are alike in all that is published. A world has every possible kind, most of them with nobody. */
export interface Kind {
  desa: string
  program: string
  groups: readonly string[]
  /** Where they stand in each month. */
  path: readonly number[]
  count: number
  key: number
}

/** A published count: whom it counts, and what it can be. `shown`: the number that a cell key gave it. */
export interface Fact {
  kinds: readonly Kind[]
  span: Span
  shown?: number
  isTens?: true
}

export interface World {
  kinds: readonly Kind[]
  rows: readonly Stored[]
  facts: readonly Fact[]
}

type Publish = typeof publishFigures
type Test = (kind: Kind) => boolean

const REGENCIES = ['3201', '3202', '3301']
const VILLAGES = REGENCIES.flatMap((kode) => ['011001', '011002', '021001'].map((one) => kode + one))
const [NONE, WAITS, HOLDS, REVIEWED] = [0, 1, 2, 3]
const MONTHS = ['2026-10', '2026-11']

/** Two months of two programmes' lists, with the recipients and those who wait by village. */
export function publishLists(seed: number, publish: Publish = publishFigures): World {
  const paths = [NONE, HOLDS].flatMap((first) => [NONE, WAITS, HOLDS, REVIEWED].map((next) => [first, next]))
  const { secret, kinds } = populate(seed, VILLAGES, ['BPNT', 'PKH'], [[]], paths)
  const [rows, facts]: [Stored[], Fact[]] = [[], []]
  for (const [at, periode] of MONTHS.entries()) {
    const is =
      (...states: number[]): Test =>
      ({ path }) =>
        states.includes(path[at] ?? NONE)
    const figures = new Map<KodeIndikator, [whole: Test, part: Test]>([
      ['ditinjau', [is(HOLDS, REVIEWED), is(REVIEWED)]],
      ['di_luar_kuota', [is(WAITS, HOLDS, REVIEWED), is(WAITS)]],
      ['dilaporkan', [is(HOLDS, REVIEWED), () => true]],
      ['dikeluarkan', [({ path }) => path[at - 1] === HOLDS, is(NONE, WAITS)]],
    ])
    const own = publish(secret, countFigures(periode, kinds, figures), rows)
    rows.push(...own)
    for (const [kode, tests] of figures)
      facts.push(...own.flatMap((row) => (row.kode === kode ? readRow(row, kinds, ...tests) : [])))
    for (const same of Map.groupBy(kinds, ({ program }) => program).values())
      for (const test of [is(WAITS), is(HOLDS, REVIEWED)]) facts.push(...readTens(same.filter(test), 10))
  }
  return { kinds, rows, facts }
}

/** One figure by programme and place; or, without programmes, one that /angka has in tens. */
export function publishShare(seed: number, publish: Publish = publishFigures): World {
  const isShared = seed % 2 === 0
  const { secret, kinds } = populate(seed, REGENCIES, isShared ? [''] : ['BPNT', 'PKH'], [[]], [[0], [1]])
  const tests: [Test, Test] = [() => true, ({ path }) => path[0] === 1]
  const rows = publish(
    secret,
    countFigures('2026-10', kinds, new Map([[isShared ? 'dikabulkan' : 'dibayar_tepat', tests]])),
  )
  const tens = isShared ? tests.flatMap((test) => readTens(kinds.filter(test), 4)) : []
  return { kinds, rows, facts: [...rows.flatMap((row) => readRow(row, kinds, ...tests)), ...tens] }
}

/** Payments on time, with the recipients of a local programme's round at /angka/bantuan. */
export function publishRound(seed: number, publish: Publish = publishFigures): World {
  const { secret, kinds } = populate(seed, REGENCIES, ['BPNT', LOCAL], [[]], [[0], [1]])
  const tests: [Test, Test] = [() => true, ({ path }) => path[0] === 1]
  const rows = publish(secret, countFigures('2026-10', kinds, new Map([['dibayar_tepat', tests]])))
  const tens = REGENCIES.map((kode) =>
    readRegency(kinds.filter(({ desa, program }) => desa === kode && program === LOCAL)),
  )
  return { kinds, rows, facts: [...rows.flatMap((row) => readRow(row, kinds, ...tests)), ...tens] }
}

/** Coverage of groups that overlap, and of everybody else. */
export function publishCoverage(seed: number, publish: Publish = publishFigures): World {
  const groupings = [['lainnya'], ['lansia'], ['adat'], ['adat', 'lansia']]
  const { secret, kinds } = populate(seed, REGENCIES, [''], groupings, [[0], [1]])
  const tests: [Test, Test] = [() => true, ({ path }) => path[0] === 1]
  const rows = publish(secret, countFigures('2026-10', kinds, new Map([['cakupan', tests]])))
  return { kinds, rows, facts: rows.flatMap((row) => readRow(row, kinds, ...tests)) }
}

/** Needs by outcome and days waited, after a month that published who was still waiting. */
export function publishNeeds(seed: number, publish: Publish = publishFigures): World {
  const [WITHOUT, MET, UNMET, UNRECORDED, WAITING, GONE] = [0, 1, 2, 3, 4, 5]
  const outcomes = [WITHOUT, MET, UNMET, UNRECORDED, WAITING]
  const waits = outcomes.flatMap((outcome) => [0, 11, 31].map((days) => [outcome, days]))
  const paths = [
    [GONE],
    ...waits,
    ...waits.flatMap((path) => (path[0] === WITHOUT ? [] : [[...path, WAITING]])),
  ]
  const { secret, kinds } = populate(seed, REGENCIES.slice(0, 2), [''], [[]], paths)
  const is =
    (...some: number[]): Test =>
    ({ path }) =>
      some.includes(path[0] ?? GONE)
  const over =
    (days: number): Test =>
    ({ path }) =>
      (path[1] ?? 0) > days
  const asked = is(MET, UNMET, UNRECORDED, WAITING)
  const carried: Test = ({ path }) => path[2] === WAITING
  const months = [
    new Map<KodeIndikator, [Test, Test]>([
      ['akomodasi_menunggu', [(one) => carried(one) || is(GONE)(one), carried]],
    ]),
    new Map<KodeIndikator, [Test, Test]>([
      ['akomodasi_diminta', [is(...outcomes), asked]],
      ['akomodasi', [asked, is(MET)]],
      ['akomodasi_belum', [asked, is(UNMET)]],
      ['akomodasi_tak_tercatat', [asked, is(UNRECORDED)]],
      ['akomodasi_menunggu', [asked, is(WAITING)]],
      ['akomodasi_10_hari', [asked, over(10)]],
      ['akomodasi_30_hari', [asked, over(30)]],
      ['tanpa_akomodasi_10_hari', [is(WITHOUT), over(10)]],
      ['tanpa_akomodasi_30_hari', [is(WITHOUT), over(30)]],
    ]),
  ]
  const [rows, facts]: [Stored[], Fact[]] = [[], []]
  for (const [at, figures] of months.entries()) {
    const own = publish(secret, countFigures(MONTHS[at] ?? '', kinds, figures), rows)
    rows.push(...own)
    for (const [kode, tests] of figures)
      facts.push(...own.flatMap((row) => (row.kode === kode ? readRow(row, kinds, ...tests) : [])))
  }
  return { kinds, rows, facts }
}

/** The register's people with the matched at /bulan. In every second world the reader is an officer, whose lists have all but the sealed. */
export function publishPeople(seed: number, publish: Publish = publishFigures): World {
  const places = REGENCIES.flatMap((kode) => [`${kode}011001`, unlistedIn(kode)])
  const { secret, kinds } = populate(seed, places, [''], [[]], [[0], [1]])
  const tests: [Test, Test] = [() => true, ({ path }) => path[0] === 1]
  const rows = publish(secret, countFigures('2026-10', kinds, new Map([['padan', tests]])))
  const facts = [
    ...rows.flatMap((row) => readRow(row, kinds, ...tests)),
    ...REGENCIES.map((kode) =>
      readRegency(kinds.filter((one) => one.desa.startsWith(kode)).filter(tests[1])),
    ),
    ...readTens(kinds, 10).filter((one) => one.kinds.length > 2),
  ]
  return { kinds, rows, facts: seed % 2 === 0 ? facts : facts.map(subtractListed) }
}

function subtractListed({ kinds, span, isTens }: Fact): Fact {
  const listed = sumBy(kinds, ({ desa, count }) => (isUnlisted(desa) ? 0 : count))
  return {
    kinds: kinds.filter(({ desa }) => isUnlisted(desa)),
    span: [span[0] - listed, span[1] - listed],
    ...(isTens && { isTens }),
  }
}

function readRegency(kinds: readonly Kind[]): Fact {
  return { kinds, span: spanOfTree({ kode: '', jumlah: sumBy(kinds, ({ count }) => count) }), isTens: true }
}

/** A cohort's funnel in two months, with each month's proposals. Stage -1: not proposed yet. */
export function publishCohort(seed: number, publish: Publish = publishFigures): World {
  const stages = [0, 1, 2, 3, 4]
  const paths = [-1, ...stages].flatMap((first) =>
    stages.filter((next) => next >= first).map((next) => [first, next]),
  )
  const { secret, kinds } = populate(
    seed,
    REGENCIES,
    [''],
    [[], ['perempuan'], ['perempuan', 'kepala_perempuan']],
    paths,
  )
  const monthOf = ({ path }: Kind): string => MONTHS[path.findIndex((stage) => stage >= 0)] ?? ''
  const [rows, facts]: [Stored[], Fact[]] = [[], []]
  for (const [at, periode] of MONTHS.entries()) {
    const reached =
      (stage: number): Test =>
      ({ path }) =>
        (path[at] ?? -1) >= stage
    const exact = REGENCIES.flatMap((kode_wilayah) => {
      const own = kinds.filter((one) => one.count > 0 && one.desa === kode_wilayah).filter(reached(0))
      const counted = own.flatMap((one) =>
        ['', ...one.groups].map((kelompok) => ({
          ...one,
          kelompok,
          hasil: one.path[at] ?? 0,
          bulan: monthOf(one),
          jumlah: one.count,
        })),
      )
      return sumCorong({ periode, kode_wilayah, diusulkan_pada: '2026-T4' }, counted)
    })
    for (const row of publish(secret, withTotals(exact, REGENCIES), rows)) {
      rows.push(row)
      facts.push(
        ...readRow(row, kinds, reached(0), reached(1 + STAGE_CODES.findIndex((one) => one === row.kode))),
      )
    }
    facts.push(
      ...readTens(
        kinds.filter((one) => monthOf(one) === periode),
        4,
      ),
    )
  }
  return { kinds, rows, facts }
}

/** A few crowds and a few handfuls: a handful beside a crowd is what differences find. */
function populate(
  seed: number,
  places: readonly string[],
  programs: readonly string[],
  groupings: readonly string[][],
  paths: readonly number[][],
): { secret: KeyObject; kinds: Kind[] } {
  const secret = createSecretKey(Buffer.from(`world ${seed}`))
  const all = places.flatMap((desa) =>
    programs.flatMap((program) =>
      groupings.flatMap((groups) => paths.map((path) => ({ desa, program, groups, path }))),
    ),
  )
  const filled = 8 + (hashOf(secret, 'filled') % 50)
  const kinds = all.map((one, at) => {
    const draw = (what: string, below: number): number => hashOf(secret, `${what} ${at}`) % below
    const count = draw('any', all.length) < filled ? draw('count', draw('small', 5) < 2 ? 10 : 150) : 0
    return { ...one, count, key: hashOf(secret, `key ${at}`) }
  })
  return { secret, kinds }
}

function countFigures(
  periode: string,
  kinds: readonly Kind[],
  figures: ReadonlyMap<KodeIndikator, [Test, Test]>,
): Exact[] {
  const exact = REGENCIES.flatMap((kode_wilayah) => {
    const own = kinds.filter(({ desa }) => desa.startsWith(kode_wilayah))
    const counted = [...figures].flatMap(([kode, [whole, part]]) =>
      own
        .filter((one) => one.count > 0 && whole(one))
        .flatMap((one) => ['', ...one.groups].map((kelompok) => ({ ...one, kelompok })))
        .map((one) => ({
          ...one,
          kode,
          kode_desa: one.desa,
          bagian: part(one) ? one.count : 0,
          dari: one.count,
          diketahui: SMALLEST,
        })),
    )
    return sumMonth(
      { periode, kode_wilayah },
      counted,
      own.map(({ desa }) => desa),
    )
  })
  return withTotals(exact, REGENCIES)
}

function readRow(
  { bagian, dari, batas, ...row }: Stored,
  kinds: readonly Kind[],
  whole: Test,
  part: Test,
): Fact[] {
  const own = kinds.filter(
    (one) =>
      whole(one) &&
      one.desa.startsWith(row.kode_wilayah) &&
      ['', one.program].includes(row.program) &&
      ['', ...one.groups].includes(row.kelompok),
  )
  const read = (some: readonly Kind[], shown: number, span: Span = [0, 0]): Fact => ({
    kinds: some,
    span,
    ...(span[1] - span[0] === 6 && { shown }),
  })
  return [
    read(own.filter(part), bagian, batas?.part),
    read(
      own.filter((one) => !part(one)),
      dari - bagian,
      batas?.rest,
    ),
    read(own, dari, batas?.whole),
  ]
}

/** A count at /angka, in every place down to codes of so many `digits`. */
function readTens(kinds: readonly Kind[], digits: number): Fact[] {
  const facts: Fact[] = []
  const grow = (kode: string, own: readonly Kind[]): CountTree => {
    const inside = Map.groupBy(own, ({ desa }) => desa.slice(0, kode.length < 6 ? kode.length + 2 : 10))
    const tree =
      kode.length === digits
        ? { kode, jumlah: sumBy(own, ({ count }) => count) }
        : { kode, parts: [...inside].map((one) => grow(...one)) }
    facts.push({ kinds: own, span: spanOfTree(tree), isTens: true })
    return tree
  }
  if (kinds.length > 0) grow('', kinds)
  return facts
}

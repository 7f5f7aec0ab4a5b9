import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import { JALUR, KANAL, KELOMPOK, STAGE_CODES } from '../../src/measures/indikator/indikator.ts'
import {
  addUp,
  type Counted,
  publishCorong,
  publishMonth,
  publishRemoval,
  type Split,
} from '../../src/measures/indikator/publish.ts'
import { finishCorong } from '../../src/measures/indikator/berjalan/finish-corong.ts'
import {
  type Berjalan,
  publishBerjalan,
  storedOf,
} from '../../src/measures/indikator/berjalan/publish-berjalan.ts'
import { type MonthCounts, PER_KABKOTA, publishAngka } from '../../src/channels/open/angka/angka.ts'

// No sum, difference or overlap of published numbers may show that a count lies between 1 and 9. The proof for a population is a second
// one, made from the published tables alone, that gives the same tables and in which people come in tens who are alike in everything.
// Whatever is counted of it in the regency is 0 or at least 10, and any one village that shows no number may be empty.

interface Proposed {
  /** The month of the quarter, and the furthest stage. */
  month: number
  stage: number
  /** Groups, a channel and a route. */
  traits: readonly string[]
}

/** Somebody in one programme: their village in last month's list, in this month's, and among those who wait; null: not there. */
interface Listed {
  before: number | null
  now: number | null
  waits: number | null
  isReviewed: boolean
  isReported: boolean
  traits: readonly string[]
}

interface World {
  villages: number
  proposed: readonly Proposed[]
  listed: readonly Listed[]
}

const codeOf = (village: number) => `32010110${10 + village}`
const range = (length: number) => Array.from({ length }, (_, n) => n)

/** The indicators, and the older tables of the same people: the cohort's three months and the two months of the lists. */
function publish({ villages, proposed, listed }: World) {
  const desa = range(villages).map(codeOf)
  const inVillage = (side: 'before' | 'now' | 'waits', at: number) => listed.filter((one) => one[side] === at)
  const counted = desa.flatMap((kode_desa, at): Counted[] => {
    const of = (kode: string, all: readonly Listed[], isPart: (one: Listed) => boolean) => ({
      kode,
      program: 'BPNT',
      kode_desa,
      bagian: all.filter(isPart).length,
      dari: all.length,
      diketahui: all.length,
    })
    return [
      of('di_luar_kuota', [...inVillage('now', at), ...inVillage('waits', at)], (one) => one.now === null),
      of('ditinjau', inVillage('now', at), (one) => one.isReviewed),
      of('dilaporkan', inVillage('now', at), (one) => one.isReported),
      of('dikeluarkan', inVillage('before', at), (one) => one.now === null),
    ]
  })
  const split = (program: string, traits: readonly string[], hasil: number): Split[] =>
    ['', ...traits].map((kelompok) => ({ program, kelompok, hasil, jumlah: 1 }))
  const masuk = range(3).map((month) => proposed.filter((one) => one.month === month).length)
  const monthly = publishMonth({ periode: '2026-12', kode_wilayah: '3201' }, counted, desa)
  const quarter = { periode: '2026-T4', kode_wilayah: '3201' }
  const removals = listed.flatMap((one) =>
    one.before === null ? [] : split('BPNT', one.traits, Number(one.now === null)),
  )
  const older = (jumlah: number, hal = '', side: 'before' | 'now' | 'waits' = 'now') => {
    const counts = Object.fromEntries(
      PER_KABKOTA.map((one) => [one, one === 'masuk' ? jumlah : 0]),
    ) as MonthCounts['jumlah']
    const program =
      hal === ''
        ? []
        : desa.map((kode_wilayah, at) => ({ hal, kode_wilayah, jumlah: inVillage(side, at).length }))
    return publishAngka([
      { kode_kabkota: '3201', jumlah: counts, tidak: {}, median_hari: null, desa, program },
    ])
  }
  return {
    indikator: addUp([
      ...monthly,
      ...publishCorong(
        quarter,
        proposed.flatMap(({ traits, stage }) => split('', traits, stage)),
        masuk,
      ),
      ...publishRemoval(quarter, removals, monthly),
    ]),
    masuk: masuk.map((jumlah) => older(jumlah)),
    before: older(0, 'penerima.BPNT', 'before'),
    now: older(0, 'penerima.BPNT', 'now'),
    waits: older(0, 'menunggu.BPNT', 'waits'),
  }
}
type Tables = ReturnType<typeof publish>

function figureOf({ indikator }: Tables, kode: string, periode: string, kelompok = '') {
  const isIt = (row: (typeof indikator)[number]) =>
    row.kode === kode && row.periode === periode && row.kelompok === kelompok && row.kode_wilayah === '3201'
  return indikator.find(isIt) ?? { bagian: 0, dari: 0 }
}

function olderOf(rows: Tables['now'], kode_wilayah: string): number {
  return Math.max(0, ...rows.filter((row) => row.kode_wilayah === kode_wilayah).map(({ jumlah }) => jumlah))
}

/** As many proposals as people: that is the most that somebody could know about the two. */
function inventProposed(tables: Tables): Proposed[] {
  const stopped = (kelompok: string, stage: number) => {
    const figures = STAGE_CODES.map((kode) => figureOf(tables, kode, '2026-T4', kelompok))
    const reached = [figures[0]?.dari ?? 0, ...figures.map(({ bagian }) => bagian), 0]
    return (reached[stage] ?? 0) - (reached[stage + 1] ?? 0)
  }
  const months = tables.masuk.flatMap((rows, month) => range(olderOf(rows, '3201')).map(() => month))
  const people = range(5).flatMap((stage) => {
    const ways = [KANAL, JALUR].map((all) =>
      all.flatMap((way: string) => range(stopped(way, stage)).map(() => way)),
    )
    return range(stopped('', stage)).map((n) => ({
      stage,
      traits: [
        ...nest(KELOMPOK.filter((one) => n < stopped(one, stage))),
        ...ways.map((all) => all[n] ?? assert.fail('no way')),
      ],
    }))
  })
  assert.equal(people.length, months.length)
  return people.map((one, n) => ({ ...one, month: months[n] ?? 0 }))
}

function inventListed(tables: Tables, villages: number, spared: number): Listed[] {
  const [before = [], now = [], waits = []] = [tables.before, tables.now, tables.waits].map((rows) => {
    const shown = range(villages).flatMap((at) => range(olderOf(rows, codeOf(at))).map(() => at))
    const hidden = range(villages).flatMap((at) => (at === spared ? [] : range(9).map(() => at)))
    return [...shown, ...hidden].slice(0, olderOf(rows, '3201'))
  })
  const kept = before.length - figureOf(tables, 'dikeluarkan', '2026-12').bagian
  const traitsOf = (n: number, isLost: boolean) =>
    nest(
      KELOMPOK.filter((kelompok) => {
        const { bagian, dari } = figureOf(tables, 'dikeluarkan', '2026-T4', kelompok)
        return n < (isLost ? bagian : dari - bagian)
      }),
    )
  const nobody = { before: null, now: null, waits: null, isReviewed: false, isReported: false, traits: [] }
  return [
    ...now.map((village, n) => ({
      ...nobody,
      now: village,
      before: n < kept ? (before[n] ?? null) : null,
      isReviewed: n < figureOf(tables, 'ditinjau', '2026-12').bagian,
      isReported: n < figureOf(tables, 'dilaporkan', '2026-12').bagian,
      traits: traitsOf(n, false),
    })),
    ...before.slice(kept).map((village, n) => ({ ...nobody, before: village, traits: traitsOf(n, true) })),
    ...waits.map((village) => ({ ...nobody, waits: village })),
  ]
}

/** A woman who heads a family is a woman. */
function nest(groups: readonly string[]): string[] {
  return groups.filter((one) => one !== 'kepala_perempuan' || groups.includes('perempuan'))
}

/** Blocks of up to 19 people who are alike: nines are what rounding is worst at. */
function crowd<T>(one: fc.Arbitrary<T>): fc.Arbitrary<T[]> {
  const size = fc.oneof(fc.constantFrom(9, 9, 19, 1), fc.integer({ min: 1, max: 19 }))
  return fc
    .array(fc.tuple(one, size), { maxLength: 24, size: 'max' })
    .map((all) => all.flatMap(([same, n]) => range(n).map(() => same)))
}

const groups = fc.subarray<string>([...KELOMPOK]).map(nest)
const worlds = fc.integer({ min: 2, max: 8 }).chain((villages) => {
  const village = fc.option(fc.nat(villages - 1), { freq: 4 })
  const traits = fc
    .tuple(groups, fc.constantFrom(...KANAL), fc.constantFrom(...JALUR))
    .map((all) => all.flat())
  const listed = fc.record({
    before: village,
    now: village,
    waits: village,
    isReviewed: fc.boolean(),
    isReported: fc.boolean(),
    traits: groups,
  })
  return fc.record({
    villages: fc.constant(villages),
    proposed: crowd(fc.record({ month: fc.nat(2), stage: fc.nat(4), traits })),
    listed: crowd(listed.map((one) => ({ ...one, waits: one.now === null ? one.waits : null }))),
  })
})

test('all published tables together, overlapping groups and the tables by village included, are also true of people who come in tens', () => {
  fc.assert(
    fc.property(worlds, fc.nat(), (world, some) => {
      const { villages } = world
      const tables = publish(world)
      const twin = {
        villages,
        proposed: inventProposed(tables),
        listed: inventListed(tables, villages, some % villages),
      }
      assert.deepEqual(publish(twin), tables)
      const kinds = [
        ...twin.proposed.map((one) => JSON.stringify(one)),
        ...twin.listed.map(({ before, now, waits, ...rest }) =>
          JSON.stringify([before === null, now === null, waits === null, rest]),
        ),
      ]
      for (const same of Map.groupBy(kinds, String).values()) assert.equal(same.length % 10, 0)
    }),
    { seed: 35, numRuns: 300 },
  )
})

/** The same people's funnels so far and their final one. Each month takes everybody at most one stage further. */
function publishSeries(proposed: readonly Proposed[]) {
  const place = { periode: '2026-T4', kode_wilayah: '3201' }
  let last: Berjalan[] = []
  const series = range(7).map((now) => {
    const there = proposed
      .filter(({ month }) => month <= now)
      .map((one) => ({ ...one, stage: Math.min(one.stage, now - one.month) }))
    const count = (kelompok: string, stage: number) =>
      there.filter((one) => one.stage >= stage && ['', ...one.traits].includes(kelompok)).length
    const reached = new Map(['', ...KELOMPOK].map((one) => [one, range(5).map((stage) => count(one, stage))]))
    const entered = range(Math.min(3, now + 1)).map((at) => there.filter(({ month }) => month === at).length)
    last = publishBerjalan({ ...place, diusulkan_pada: '2026-T2' }, { reached, entered }, last)
    return { count, rows: last.map(storedOf) }
  })
  const counted = proposed.flatMap(({ traits, stage: hasil }) =>
    ['', ...traits].map((kelompok) => ({ program: '', kelompok, hasil, jumlah: 1 })),
  )
  return series.map((one, now) => (now === 6 ? { ...one, rows: finishCorong(place, counted, last) } : one))
}

test('the funnels so far and the final one bound the truth, and are together true of people in tens who only move forward', () => {
  fc.assert(
    fc.property(worlds, ({ proposed }) => {
      const series = publishSeries(proposed)
      const lineOf = (now: number, kelompok: string) => {
        const own = STAGE_CODES.map((kode) =>
          series[now]?.rows.find((one) => one.kode === kode && one.kelompok === kelompok),
        )
        return [own[0]?.dari ?? 0, ...own.map((one) => one?.bagian ?? 0)]
      }
      for (const [now, { count, rows }] of series.entries()) {
        for (const { kode, kelompok, batas = assert.fail() } of rows) {
          const [part, whole] = [
            count(kelompok, STAGE_CODES.findIndex((one) => one === kode) + 1),
            count(kelompok, 0),
          ]
          for (const [exact, [least, most]] of [
            [part, batas.part],
            [whole - part, batas.rest],
            [whole, batas.whole],
          ] as const)
            assert.ok(
              least <= exact && exact <= most && (least === 0 || most >= 10),
              `${kode} ${kelompok}: ${exact}, ${least}-${most}`,
            )
        }
        for (const kelompok of KELOMPOK) {
          const restOf = (at: number) =>
            lineOf(at, '').map((all, stage) => all - (lineOf(at, kelompok)[stage] ?? 0))
          for (const [line, before] of [
            [lineOf(now, kelompok), lineOf(now - 1, kelompok)],
            [restOf(now), restOf(now - 1)],
          ])
            assert.ok(
              line?.every(
                (tens, at) => tens % 10 === 0 && tens >= Math.max(line[at + 1] ?? 0, before?.[at] ?? 0),
              ),
              kelompok,
            )
        }
      }
      for (const ways of [KANAL, JALUR])
        assert.deepEqual(
          range(5).map((stage) => ways.map((way) => lineOf(6, way)[stage] ?? 0).reduce((a, b) => a + b)),
          lineOf(6, ''),
        )
    }),
    { seed: 53, numRuns: 50 },
  )
})

test('nine people at each of five stages do not show as five empty stages of forty proposals', () => {
  const proposed = range(45).map((n) => ({ month: 0, stage: n % 5, traits: ['kanal.web', 'jalur.desa'] }))
  assert.equal(figureOf(publish({ villages: 2, proposed, listed: [] }), 'corong', '2026-T4').dari, 40)
})

test('a list that shrinks from 110 to 109 does not show as 110, 100 and fewer than ten removed', () => {
  const listed = range(110).map((n) => ({
    before: 0,
    now: n === 0 ? null : 0,
    waits: null,
    isReviewed: false,
    isReported: false,
    traits: [],
  }))
  assert.equal(figureOf(publish({ villages: 2, proposed: [], listed }), 'dikeluarkan', '2026-12').bagian, 10)
})

test('ten villages with nine recipients each do not show as ninety in an indicator', () => {
  const listed = range(90).map((n) => ({
    before: null,
    now: n % 10,
    waits: null,
    isReviewed: false,
    isReported: true,
    traits: [],
  }))
  const { bagian, dari } = figureOf(publish({ villages: 10, proposed: [], listed }), 'dilaporkan', '2026-12')
  assert.deepEqual([bagian, dari], [80, 80])
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import { addExactly, floorPair, type Summand } from '../../src/platform/lib/disclosure/add-shares.ts'
import { addBounds, type Bounds, type Span } from '../../src/platform/lib/disclosure/share.ts'
import { listPrograms } from '../../src/measures/indikator/bound.ts'
import { boundEarlier } from '../../src/measures/indikator/bound-published.ts'
import { corongOf, type Nilai, nilaiOf, trendOf } from '../../src/measures/indikator/find-indikator.ts'
import {
  FIGURES,
  type Key,
  type KodeIndikator,
  STAGE_CODES,
  TAHAP,
} from '../../src/measures/indikator/indikator.ts'
import { linesOf } from '../../src/measures/indikator/indikator-files.ts'
import { sayCounts, sayFigure } from '../../src/measures/indikator/indikator-words.ts'
import { addUp, type Counted, publishMonth, type Stored } from '../../src/measures/indikator/publish.ts'
import { findBehind, findLargestLoss, splitCorong } from '../../src/channels/office/figures/corong.ts'
import { tableOfCorong } from '../../src/channels/office/figures/corong-section.tsx'
import { sayChange } from '../../src/channels/office/figures/say-nilai.ts'
import { type MonthCounts, PER_KABKOTA, publishAngka } from '../../src/channels/open/angka/angka.ts'
import { sayHal, SHARED, withRounding } from '../../src/channels/open/angka/angka-words.ts'
import {
  countTruth,
  type Counts,
  MONTHLY,
  MONTHS,
  nameOf,
  publishCounts,
  publishEarlier,
  QUARTER,
  quarters,
} from '../support/generated-months.ts'

// Every declared figure, with all its totals, is near the truth and hides counts of 1 to 9. published-tables.long.test.ts adds the overlaps
// between figures that count the same people.

const LAST = MONTHS[2]
const publish = (all: readonly Counts[]) => addUp(all.flatMap(publishCounts))
const NOISE = 1e-6

/** A text of a page or a map against the true percentage. */
function assertSaid(said: string, truth: number, name: string): void {
  const [first, last] = (said.match(/[\d.]+/g) ?? []).map(Number)
  if (first === undefined) return assert.match(said, /^(Too few|not shown)/, name)
  const [low, high] =
    last === undefined ? (said.startsWith('below') ? [0, first] : [first - 2, first + 2]) : [first, last]
  assert.ok(low - NOISE <= truth && truth <= high + NOISE, `${name}: "${said}", truly ${truth}`)
}

/** The lines are those of CSV, XLSX, JSON, the API and the study's package. */
function assertTrue(rows: readonly Stored[], truth: Truth): void {
  const all = rows.map(nilaiOf)
  const lines = linesOf(all, { place: String })
  for (const [at, nilai] of all.entries()) {
    const name = nameOf(nilai)
    const [part, whole] = truth.get(name) ?? assert.fail(name)
    const exact = { part, rest: whole - part, whole }
    for (const side of SIDES) {
      const [least, most] = nilai.batas?.[side] ?? assert.fail(name)
      assert.ok(
        least <= exact[side] && exact[side] <= most,
        `${name}: ${side} is ${exact[side]}, not ${least}–${most}`,
      )
      assert.ok(least === 0 || most >= 10, `${name}: ${side} is ${least}–${most}`)
    }
    const share = (100 * part) / whole
    const { persen, bawah, atas } = lines[at] ?? assert.fail(name)
    assertSaid(persen === null ? `${bawah ?? 0}–${atas}` : String(persen), share, name)
    assertSaid(sayFigure('en', nilai), share, name)
  }
}

const SIDES = ['part', 'rest', 'whole'] as const

/** The counts at /angka that are indicators too, from the same rows. */
function countsOf(all: readonly Counts[]): Map<string, Record<string, number>> {
  const truth = countTruth(all)
  const months = all.map(({ kode, desa }): MonthCounts => {
    const pairOf = (figure: string) => truth.get(`${LAST}|${figure}|${kode}||`) ?? [0, 0]
    const [[dikabulkan, keberatan], [tanpa_putusan, jatuh_tempo]] = [
      pairOf('dikabulkan'),
      pairOf('tanpa_putusan'),
    ]
    const none = Object.fromEntries(PER_KABKOTA.map((hal) => [hal, 0])) as MonthCounts['jumlah']
    const jumlah = { ...none, dikabulkan, keberatan, tanpa_putusan, jatuh_tempo }
    return { kode_kabkota: kode, jumlah, tidak: {}, median_hari: null, desa, program: [] }
  })
  const places = Map.groupBy(publishAngka(months), (row) => row.kode_wilayah)
  return new Map(
    [...places].map(([kode, rows]) => [kode, Object.fromEntries(rows.map((row) => [row.hal, row.jumlah]))]),
  )
}

test('every share of every figure is within two points of the truth, or a range that contains it', () => {
  const seen = new Set<string>()
  fc.assert(
    fc.property(quarters, (all) => {
      const [rows, truth] = [publish(all), countTruth(all)]
      assertTrue(rows, truth)
      const figures = rows.map(nilaiOf)
      for (const { kode, keadaan } of figures) seen.add(kode).add(keadaan)
      for (const [kode_wilayah, counts] of countsOf(all))
        for (const kode of SHARED) {
          const name = `${LAST}|${kode}|${kode_wilayah}||`
          const [part, whole] = truth.get(name) ?? assert.fail(name)
          const own = withRounding(counts, { periode: LAST, kode_wilayah }, figures)
          assertSaid(sayHal('en', own, kode), (100 * part) / whole, name)
          // two roundings of one count would tell more than one
          assert.equal(counts[kode] ?? 0, rows.find((row) => nameOf(row) === name)?.bagian ?? 0, name)
        }
    }),
    { seed: 53, numRuns: 25, endOnFailure: true },
  )
  const counted = FIGURES.filter(({ query }) => query).map(({ kode }) => kode)
  assert.deepEqual(
    [...counted, 'ada', 'rentang', 'di_bawah', 'sedikit'].filter((one) => !seen.has(one)),
    [],
  )
})

test('so is every share of a month that the last release published, once it is corrected from its published numbers alone', () => {
  fc.assert(
    fc.property(quarters, (all) => {
      const rows = all.flatMap((counts) => {
        const stored = publishEarlier(counts)
        const bound = (periode: string, known: readonly Stored[]) =>
          boundEarlier({ periode, kode_wilayah: counts.kode }, known, counts.desa)
        const months = MONTHS.flatMap((periode) => bound(periode, stored))
        return [
          ...months,
          ...bound(QUARTER, [...months, ...stored.filter(({ periode }) => periode === QUARTER)]),
        ]
      })
      const pairs = (list: readonly Stored[]) =>
        new Map(addUp(list).map((row) => [nameOf(row), [row.bagian, row.dari]]))
      assert.deepEqual(pairs(rows), pairs(all.flatMap(publishEarlier)))
      assertTrue(addUp(rows), countTruth(all))
    }),
    { seed: 53, numRuns: 10, endOnFailure: true },
  )
})

type Truth = ReturnType<typeof countTruth>

/** "280 of 1,020" are rounded counts; "30–39 of 30–39" and "under 10" must contain the exact ones. */
function assertCounts(nilai: Nilai, truth: Truth): void {
  const said = sayCounts('en', nilai).replaceAll(',', '').split(':')[0] ?? ''
  for (const [at, text] of said.split(' of ').entries()) {
    const [first = 0, last] = (text.match(/\d+/g) ?? []).map(Number)
    const exact = truth.get(nameOf(nilai))?.[at] ?? assert.fail(said)
    const name = `${nameOf(nilai)}: "${said}", truly ${exact}`
    if (last !== undefined) assert.ok(first <= exact && exact <= last && (first === 0 || last >= 10), name)
    else assert.ok(/^\d/.test(text) ? first % 10 === 0 && first >= 10 : exact < first, name)
  }
}

/** Returns whether a direction was told. */
function assertChange(own: readonly Nilai[], last: Nilai, truth: Truth): boolean {
  const tren = trendOf(own, last, MONTHS.length)
  const text = sayChange('en', tren)?.text ?? ''
  const [, way, atLeast, points] = /^(Up|Down) (by at least )?(\d+)/.exec(text) ?? []
  if (!way) return false
  const first = tren[['October', 'November'].findIndex((month) => text.includes(month))] ?? assert.fail(text)
  const moved = (exactShare(last, truth) - exactShare(first, truth)) * (way === 'Up' ? 1 : -1)
  const isNear = atLeast ? moved >= Number(points) - NOISE : Math.abs(moved - Number(points)) <= 4.5
  assert.ok(moved > 0 && isNear, `${nameOf(last)}: "${text}", truly ${moved}`)
  return true
}

function exactShare(key: Key, truth: Truth): number {
  const [part, whole] = truth.get(nameOf(key)) ?? assert.fail(nameOf(key))
  return (100 * part) / whole
}

/** Returns the kinds of claim that were made. */
function assertFunnel(own: readonly Nilai[], kode_wilayah: string, truth: Truth): string[] {
  const corong = corongOf(own, LAST)
  if (!corong) return []
  const sharesOf = (kelompok: string) =>
    STAGE_CODES.map((kode) =>
      exactShare({ periode: QUARTER, kode, kode_wilayah, program: '', kelompok }, truth),
    )
  const { rows } = tableOfCorong('en', corong.baris)
  const told = corong.baris.flatMap((line, at) => {
    const shares = sharesOf(line.kelompok)
    for (const [stage, share] of shares.entries()) {
      const [, said] = /\((.+)\)/.exec(rows[at]?.[stage + 2] ?? '') ?? []
      if (said) assertSaid(said, share, line.kelompok)
      else assert.match(rows[at]?.[stage + 2] ?? '', /^\d+–\d+$/, 'a bare count would be read as a share')
    }
    const losses = shares.map((share, stage) => (shares[stage - 1] ?? 100) - share)
    const most = findLargestLoss(line)
    if (most) assert.equal(most.tahap, TAHAP[1 + losses.indexOf(Math.max(...losses))])
    return most ? ['loss'] : []
  })
  const { semua, groups } = splitCorong(corong)
  const behind = semua && findBehind(semua, groups)
  if (behind) assert.ok((sharesOf(behind.kelompok).at(-1) ?? 100) < (sharesOf('').at(-1) ?? 0))
  return behind ? [...told, 'behind'] : told
}

test("what the month's page says beside its shares is true too: counts, changes, and where a group stops", () => {
  const seen = new Set<string>()
  fc.assert(
    fc.property(quarters, (all) => {
      const truth = countTruth(all)
      for (const [place, own] of Map.groupBy(publish(all).map(nilaiOf), (one) => one.kode_wilayah)) {
        for (const nilai of own) assertCounts(nilai, truth)
        for (const last of own.filter(({ periode, program }) => periode === LAST && program === ''))
          if (assertChange(own, last, truth)) seen.add('change')
        for (const claim of assertFunnel(own, place, truth)) seen.add(claim)
      }
    }),
    { seed: 53, numRuns: 15, endOnFailure: true },
  )
  assert.deepEqual([...seen].toSorted(), ['behind', 'change', 'loss'])
})

/** A published figure and those that it is the total of. */
interface Tree {
  name: string
  batas: Bounds
  summand: Summand
  parts: Tree[]
}

const ANY: Span = [0, 1e9]
const FREE: Bounds = { part: ANY, rest: ANY, whole: ANY }

/** What holds of part, rest and whole if both hold; null if nothing can. Sums of such bounds are exact, so a reader can't do better. */
function both(a: Bounds, b: Bounds): Bounds | null {
  const cut = (x: Span, y: Span): Span => [Math.max(x[0], y[0]), Math.min(x[1], y[1])]
  const [part, rest, whole] = [cut(a.part, b.part), cut(a.rest, b.rest), cut(a.whole, b.whole)]
  const found: Bounds = {
    part: cut(part, [whole[0] - rest[1], whole[1] - rest[0]]),
    rest: cut(rest, [whole[0] - part[1], whole[1] - part[0]]),
    whole: cut(whole, [part[0] + rest[0], part[1] + rest[1]]),
  }
  return SIDES.every((side) => found[side][0] <= found[side][1]) ? found : null
}

/** What the total can be if the figures `some`, which have one total, are `assumed` together. */
function conclude(tree: Tree, some: readonly Tree[], assumed: Bounds): Bounds | null {
  const sumOf = (list: readonly (Bounds | null)[]) =>
    list.includes(null) ? null : addBounds(list.filter((one) => one !== null))
  if (tree.parts.length === 0) return both(tree.batas, FREE)
  const inside = (isAsked: boolean) =>
    tree.parts.filter((one) => some.includes(one) === isAsked).map((one) => conclude(one, some, assumed))
  const asked = inside(true).length > 0 ? sumOf(inside(true)) : undefined
  const all = sumOf([...inside(false), ...(asked === undefined ? [] : [asked && both(asked, assumed)])])
  return all && both(tree.batas, all)
}

function subsetsOf(tree: Tree): Tree[][] {
  const own = tree.parts.reduce<Tree[][]>((sets, one) => [...sets, ...sets.map((set) => [...set, one])], [[]])
  return [...own.slice(1), ...tree.parts.flatMap(subsetsOf)]
}

test('of the totals that are rounded once, no sum or difference shows that a part, a rest or a whole lies between 1 and 9', () => {
  fc.assert(
    fc.property(quarters, (all) => {
      const truth = countTruth(all)
      const rows = new Map(publish(all).map((row) => [nameOf(row), row.batas]))
      for (const one of MONTHLY.filter(({ isAddedExactly }) => isAddedExactly)) {
        const treeOf = (place: string, program: string, parts: Tree[]): Tree => {
          const name = `${LAST}|${one.kode}|${place}|${program}|`
          const [bagian = 0, dari = 0] = truth.get(name) ?? []
          const summands = parts.map(({ summand }) => summand)
          const summand =
            summands.length > 1 ? addExactly(summands) : (summands[0] ?? floorPair({ bagian, dari }))
          // a reader is even granted the bounds of the totals that have no line
          return { name, parts, summand, batas: rows.get(name) ?? summand.batas }
        }
        const regencyOf = ({ kode }: Counts) =>
          treeOf(
            kode,
            '',
            one.perProgram ? listPrograms(one, LAST).map((program) => treeOf(kode, program, [])) : [],
          )
        const provinces = [...Map.groupBy(all, ({ kode }) => kode.slice(0, 2))]
        const nation = treeOf(
          '',
          '',
          provinces.map(([kode, own]) => treeOf(kode, '', own.map(regencyOf))),
        )
        for (const some of subsetsOf(nation))
          for (const side of SIDES) {
            const isPossible = (span: Span) => conclude(nation, some, { ...FREE, [side]: span }) !== null
            assert.ok(
              isPossible([0, 0]) || isPossible([10, ANY[1]]),
              `${side} of ${some.map(({ name }) => name).join(' + ')}`,
            )
          }
      }
    }),
    { seed: 53, numRuns: 20, endOnFailure: true },
  )
})

test('every other figure is published the same if none of its parts and rests lies between 1 and 9', () => {
  const others = new Set<string>(MONTHLY.flatMap(({ kode, isAddedExactly }) => (isAddedExactly ? [] : kode)))
  fc.assert(
    fc.property(quarters, (all) => {
      const place = (kode_wilayah: string) => ({ periode: LAST, kode_wilayah })
      const monthOf = ({ months }: Counts) => (months[2] ?? []).filter(({ kode }) => others.has(kode))
      const rows = all.flatMap((one) => publishMonth(place(one.kode), monthOf(one), one.desa))
      const twins = all.flatMap((one) => {
        const cells = Map.groupBy(
          monthOf(one),
          ({ kode, program }) => `${LAST}|${kode}|${one.kode}|${program}|`,
        )
        const counted = [...cells].flatMap(([name, own]) =>
          withoutSmall(
            own,
            rows.find((row) => nameOf(row) === name),
          ),
        )
        return publishMonth(place(one.kode), counted, one.desa)
      })
      assert.deepEqual(addUp(twins), addUp(rows))
    }),
    { seed: 53, numRuns: 20, endOnFailure: true },
  )
})

/** The same wholes, with a part that is the published one, or all. The wholes by village are floor-tree.long.test.ts's matter. */
function withoutSmall(villages: readonly Counted[], shown: Stored | undefined): readonly Counted[] {
  const aturan = MONTHLY.find(({ kode }) => kode === shown?.kode)?.aturan
  if (!shown || aturan === 'terpisah') return villages
  let left = shown.bagian === shown.dari ? Infinity : shown.bagian
  return villages.map((row) => {
    const bagian = Math.min(left, row.dari)
    left -= bagian
    return { ...row, bagian }
  })
}

/** A regency's figure of all programmes, from the exact part and whole of each. */
function totalOf(kode: KodeIndikator, cells: Readonly<Record<string, [number, number]>>): Nilai {
  const counted = Object.entries(cells).map(([program, [bagian, dari]]) => ({
    kode,
    program,
    kode_desa: '3201011001',
    bagian,
    dari,
    diketahui: dari,
  }))
  const rows = addUp(publishMonth({ periode: LAST, kode_wilayah: '3201' }, counted, []))
  return nilaiOf(rows.find((row) => nameOf(row) === `${LAST}|${kode}|3201||`) ?? assert.fail(kode))
}

test('programmes that paid 28 % on time are rounded once, and are not published as 14 %', () => {
  const paid = totalOf('dibayar_tepat', { BPNT: [19, 65], PKH: [18, 55], PIP: [14, 62] })
  assert.deepEqual([paid.bagian, paid.dari, sayFigure('id', paid)], [50, 180, '26–37%'])
  // 20 of 140 by programme. A total of 40 would tell that PIP's "under ten" is not none, so the range is wider.
  assert.equal(
    sayFigure('id', totalOf('dibayar_tepat', { BPNT: [19, 69], PKH: [19, 59], PIP: [7, 31] })),
    '18–38%',
  )
})

test('94.6 % is not published as 100 %, and its range does not tell that eight were late', () => {
  const paid = totalOf('dibayar_tepat', { BPNT: [85, 89], PKH: [55, 59] })
  assert.equal(sayFigure('id', paid), '93–100%')
  assert.deepEqual(paid, totalOf('dibayar_tepat', { BPNT: [85, 85], PKH: [55, 55] }))
})

test('36 of 39 meetings are not published as 30 of 30, and look like 39 of 39', () => {
  const meetings = totalOf('musyawarah_inklusif', { '': [36, 39] })
  assert.equal(sayFigure('id', meetings), '76–100%')
  assert.equal(sayCounts('id', meetings), '30–39 dari 30–39: terlalu sedikit untuk satu angka')
  assert.deepEqual(meetings, totalOf('musyawarah_inklusif', { '': [39, 39] }))
})

test('a large regency gets one number, and a group of a dozen says that it is too small', () => {
  assert.equal(sayFigure('id', totalOf('dibayar_tepat', { BPNT: [199, 709], PKH: [89, 319] })), '27%')
  assert.equal(sayFigure('id', totalOf('nik_terbit', { '': [5, 12] })), 'Terlalu sedikit untuk persen')
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { isPerturbed } from '../../src/core/disclosure/share.ts'
import { addUp } from '../../src/measures/indikator/add-up.ts'
import { SIDES, sumMonth, withTotals } from '../../src/measures/indikator/exact.ts'
import { boundEarlier } from '../../src/measures/indikator/bound-published.ts'
import {
  corongOf,
  type Nilai,
  nilaiOf,
  rangeOf,
  trendOf,
} from '../../src/measures/indikator/find-indikator.ts'
import {
  FIGURES,
  type Key,
  type KodeIndikator,
  STAGE_CODES,
  TAHAP,
} from '../../src/measures/indikator/indikator.ts'
import { linesOf } from '../../src/measures/indikator/indikator-files.ts'
import { sayCounts, sayFigure } from '../../src/measures/indikator/indikator-words.ts'
import type { Stored } from '../../src/measures/indikator/publish.ts'
import { publishFigures } from '../support/measures/publish-figures.ts'
import {
  findBehind,
  findLargestLoss,
  shareAt,
  splitCorong,
} from '../../src/measures/indikator/pages/corong.ts'
import { tableOfCorong } from '../../src/measures/indikator/pages/corong-section.tsx'
import { sayChange } from '../../src/measures/indikator/pages/say-change.ts'
import { judgeChange } from '../../src/measures/indikator/change.ts'
import { type MonthCounts, PER_KABKOTA, publishAngka } from '../../src/measures/published/angka/angka.ts'
import { sayHal, SHARED, withRounding } from '../../src/channels/open/angka/angka-words.ts'
import {
  countTruth,
  type Counts,
  countPair,
  MONTHS,
  nameOf,
  publishCounts,
  publishEarlier,
  QUARTER,
  quarters,
  SECRET,
} from '../support/measures/generated-months.ts'

// Every declared figure, with all its totals, is near the truth and hides counts of 1 to 9. published-tables.long.test.ts adds the overlaps
// between figures that count the same people.

const LAST = MONTHS[2]
const NOISE = 1e-6

/** Two tests read the same quarters. */
const published = new Map<string, Stored[]>()
function publish(all: readonly Counts[]): Stored[] {
  const key = JSON.stringify(all)
  const rows = published.get(key) ?? publishCounts(all)
  published.set(key, rows)
  return rows
}

/** A text of a page or a map against the true percentage. */
function assertSaid(said: string, truth: number, name: string, margin = 2): void {
  const [first, last] = (said.replace(/ ±.*/, '').match(/[\d.]+/g) ?? []).map(Number)
  if (first === undefined) return assert.match(said, /^(Too few|not shown)/, name)
  const low = /^(below|≤)/.test(said) ? 0 : first - (last === undefined && !said.startsWith('≥') ? margin : 0)
  const high = said.startsWith('≥') ? 100 : (last ?? first + (/^\d|^about/.test(said) ? margin : 0))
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
    const { bagian, dari, persen, bawah, atas } = lines[at] ?? assert.fail(name)
    const margin = rangeOf(nilai)?.margin
    if (isPerturbed(nilai)) assert.ok(persen !== 0 && persen !== 100 && bagian !== 0 && bagian !== dari, name)
    if (persen !== null) assertSaid(String(persen), share, name, margin)
    if (atas !== null) assertSaid(`${bawah ?? 0}–${atas}`, share, name)
    assertSaid(sayFigure('en', nilai), share, name, margin)
  }
}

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

test('every share of every figure is one number or a limit from a base of 50, and within its margin of the truth', async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(quarters, (all) => {
      const [rows, truth] = [publish(all), countTruth(all)]
      assertTrue(rows, truth)
      const figures = rows.map(nilaiOf)
      for (const one of figures)
        assert.ok(
          one.persen !== null || rangeOf(one)?.isOneSided || (truth.get(nameOf(one))?.[1] ?? 0) < 50,
          nameOf(one),
        )
      for (const { kode, keadaan } of figures) seen.add(kode).add(keadaan)
      for (const [kode_wilayah, counts] of countsOf(all))
        for (const kode of SHARED) {
          const name = `${LAST}|${kode}|${kode_wilayah}||`
          const [part, whole] = truth.get(name) ?? [0, 0]
          const own = withRounding(counts, { periode: LAST, kode_wilayah }, figures)
          assertSaid(sayHal('en', own, kode), (100 * part) / whole, name)
        }
    }),
    { seed: 53, numRuns: 8, endOnFailure: true },
  )
  const counted = FIGURES.filter(({ query }) => query).map(({ kode }) => kode)
  assert.deepEqual(
    [...counted, 'ada', 'sedikit'].filter((one) => !seen.has(one)),
    [],
  )
})

test('a month of the last release is within two points or a true range, once it is corrected from its published numbers alone', async () => {
  await fc.assert(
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

/** A hidden part or rest is said as all that it can be. */
function assertCounts(nilai: Nilai, truth: Truth): void {
  const said = sayCounts('en', nilai)
  const [part, whole] = truth.get(nameOf(nilai)) ?? assert.fail(said)
  const [, isRest, most] = /^(all but )?0–(\d+)/.exec(said) ?? []
  if (most) assert.ok((isRest ? whole - part : part) <= Number(most), said)
  else assert.ok(nilai.bagian === null || Math.min(part, whole - part) >= 10, said)
}

/** Returns whether a direction was told. */
function assertChange(own: readonly Nilai[], last: Nilai, truth: Truth): boolean {
  const first = trendOf(own, last, MONTHS.length).find(rangeOf) ?? last
  const text = sayChange('en', judgeChange(first, last, own))
  const [, way, atLeast, points] = /^(Up|Down) (by at least )?(\d+)/.exec(text) ?? []
  if (!way) return false
  const moved = (exactShare(last, truth) - exactShare(first, truth)) * (way === 'Up' ? 1 : -1)
  const isNear = atLeast
    ? moved >= Number(points) - NOISE
    : Math.abs(moved - Number(points)) <= (rangeOf(first)?.margin ?? 0) + (rangeOf(last)?.margin ?? 0)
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
      if (said) assertSaid(said, share, line.kelompok, shareAt(line, TAHAP[stage + 1] ?? 'dibayar')?.margin)
      else assert.match(rows[at]?.[stage + 2] ?? '', /^too few$/, 'a bare count would be read as a share')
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

test("what the month's page says beside its shares is true too: counts, changes, and where a group stops", async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(quarters, (all) => {
      const truth = countTruth(all)
      for (const [place, own] of Map.groupBy(publish(all).map(nilaiOf), (one) => one.kode_wilayah)) {
        for (const nilai of own) assertCounts(nilai, truth)
        for (const last of own.filter(
          ({ periode, program, kelompok }) => periode === LAST && !program && !kelompok,
        ))
          if (assertChange(own, last, truth)) seen.add('change')
        for (const claim of assertFunnel(own, place, truth)) seen.add(claim)
      }
    }),
    { seed: 53, numRuns: 8, endOnFailure: true },
  )
  assert.deepEqual([...seen].toSorted(), ['behind', 'change', 'loss'])
})

/** A regency's figure of all programmes, from the exact part and whole of each. */
function sayTotal(kode: KodeIndikator, cells: Readonly<Record<string, [number, number]>>): string {
  const counted = Object.entries(cells).flatMap(([program, pair]) =>
    countPair({ kode, program, kode_desa: '3201011001' }, ...pair),
  )
  const rows = publishFigures(
    SECRET,
    withTotals(sumMonth({ periode: LAST, kode_wilayah: '3201' }, counted, []), ['3201']),
  )
  const nilai = nilaiOf(rows.find((row) => nameOf(row) === `${LAST}|${kode}|3201||`) ?? assert.fail(kode))
  return `${sayFigure('en', nilai)}: ${sayCounts('en', nilai)}`
}

test('393 of 548 in three programmes is one number', () => {
  assert.match(
    sayTotal('dilaporkan', { BPNT: [199, 269], PKH: [139, 189], PIP: [55, 90] }),
    /^7[12]%: about 393 of 5(46|50), ±[12] point/,
  )
})

test('141 of 149 is not said as 100 %, and looks like 149 of 149', () => {
  for (const part of [141, 149])
    assert.equal(sayTotal('dibayar_tepat', { BPNT: [part, 149] }), '≥91%: all but 0–12 of about 149')
})

test('a narrow range beside a hidden count is its bound, like a wide one', () => {
  assert.match(sayTotal('berguna', { BPNT: [205, 205] }), /^≥94%: all but 0–12/)
  assert.match(sayTotal('berguna', { BPNT: [61, 61] }), /^≥79%/)
  assert.match(sayTotal('berguna', { BPNT: [0, 401] }), /^≤4%: 0–12/)
})

test('of 45 meetings only their number is told', () => {
  assert.equal(
    sayTotal('musyawarah_inklusif', { '': [20, 45] }),
    'Too few for a percentage: Only about 45. A percentage needs 50.',
  )
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { judgeChange } from '../../indikator/change.ts'
import { corongOf, nilaiOf } from '../../indikator/find-indikator.ts'
import { type KodeIndikator, STAGE_CODES } from '../../indikator/indikator.ts'
import type { Golongan } from '../../survei/ciri.ts'
import type { GroupResult } from '../../survei/published-store.ts'
import { cakupanOf } from '../../indikator/pages/cakupan.ts'
import {
  findGroupsBehind,
  findMissedGroups,
  findProgramGaps,
  findRegencyGaps,
  findStops,
  findUncovered,
  type Gap,
  gapOf,
  pickChanges,
  rankChanges,
} from './findings.ts'

const tens = (count: number) => count - (count % 10)
const KEY = {
  kode: 'dibayar_tepat',
  periode: '2026-12',
  kode_wilayah: '3201',
  program: '',
  kelompok: '',
} as const
/** Exact counts as they are published. */
const figure = (bagian: number, dari: number, key: { kode?: KodeIndikator } & Record<string, string> = {}) =>
  nilaiOf({ ...KEY, ...key, bagian: tens(bagian), dari: tens(dari) })
type Counts = [bagian: number, dari: number]
/** A figure of one regency, and of one programme if it has any, from September to December. */
function change(kode: KodeIndikator, before: Counts, now: Counts) {
  const [from, to] = [figure(...before, { kode, periode: '2026-09' }), figure(...now, { kode })]
  return judgeChange(
    from,
    to,
    [from, to].flatMap((one) => [one, { ...one, program: 'PKH' }]),
  )
}
const names = (gaps: readonly Gap[]) => gaps.map(({ low, high }) => `${low.nama} < ${high.nama}`)

test('a gap needs two points between the ranges', () => {
  const side = (bawah: number, atas: number) => ({ nama: '', share: { nilai: null, bawah, atas } })
  assert.equal(gapOf(side(42, 60), side(30, 40))?.poin, 2)
  assert.equal(gapOf(side(30, 40), side(41, 60)), null)
  assert.equal(gapOf(side(10, 60), side(30, 31)), null)
})

test('whatever the exact counts are, a claimed gap or change is true of them, by at least the claimed points', async () => {
  const counts = fc.integer({ min: 10, max: 600 }).chain((dari) => fc.tuple(fc.nat(dari), fc.constant(dari)))
  let claims = 0
  await fc.assert(
    fc.property(counts, counts, (one, other) => {
      const points = 100 * (other[0] / other[1] - one[0] / one[1])
      const gaps = findRegencyGaps([figure(...one), figure(...other, { kode_wilayah: '3301' })])
      const changes = rankChanges([change('dibayar_tepat', one, other)])
      for (const { high, poin } of gaps) assert.ok((high.nama === '3301' ? points : -points) >= poin - 1e-9)
      for (const { isBetter, poin } of changes) assert.ok((isBetter ? points : -points) >= poin - 1e-9)
      claims += gaps.length + changes.length
    }),
    { seed: 53, numRuns: 1000 },
  )
  assert.ok(claims > 500)
})

test('regencies are compared by their ranges, so a small one with an extreme share is not the finding', () => {
  const regencies = [
    figure(5000, 10_000),
    figure(6000, 10_000, { kode_wilayah: '3202' }),
    figure(3000, 10_000, { kode_wilayah: '3203' }),
    figure(30, 40, { kode_wilayah: '3204' }),
    figure(10, 40, { kode_wilayah: '3205' }),
    figure(7000, 10_000, { kode_wilayah: '3206' }),
  ]
  assert.deepEqual(names(findRegencyGaps(regencies)), ['3203 < 3206'])
  assert.deepEqual(names(findRegencyGaps(regencies, '3202')), ['3203 < 3202'])
  assert.deepEqual(findRegencyGaps(regencies, '3299'), [])
  assert.deepEqual(findRegencyGaps(regencies.slice(0, 1)), [])
})

test('programmes are compared in one month, and not with their own total', () => {
  const all = [
    figure(100, 1000),
    figure(500, 1000, { program: 'PKH' }),
    figure(800, 1000, { program: 'BPNT' }),
    figure(200, 1000, { program: 'PIP', periode: '2026-11' }),
  ]
  assert.deepEqual(names(findProgramGaps(all, '2026-12')), ['PKH < BPNT'])
})

test('a group is behind in coverage only when it is surely below everybody else', () => {
  const parts = { '': 500, lainnya: 500, lansia: 700, disabilitas: 480, adat: 400, belum_ber_nik: 100 }
  const all = Object.entries(parts).map(([kelompok, part]) =>
    figure(part, 1000, { kode: 'cakupan', kelompok }),
  )
  const cakupan = cakupanOf(all, KEY.periode) ?? assert.fail()
  assert.deepEqual(names(findUncovered(cakupan)), ['belum_ber_nik < lainnya', 'adat < lainnya'])
})

test('a change knows which way is better', () => {
  const found = rankChanges([
    change('tanpa_putusan', [100, 1000], [200, 1000]),
    change('dibayar_tepat', [100, 1000], [900, 1000]),
    change('dibayar_penuh', [200, 1000], [900, 1000]),
    change('di_luar_kuota', [700, 1000], [100, 1000]),
    change('dikabulkan', [100, 1000], [900, 1000]),
  ])
  const said = (list: typeof found) => list.map(({ kode, isBetter }) => `${kode} ${isBetter}`)
  const expected = ['dibayar_tepat true', 'dibayar_penuh true', 'di_luar_kuota true', 'tanpa_putusan false']
  assert.deepEqual(said(found), expected)
  assert.deepEqual(said(pickChanges(found)), expected.toSpliced(2, 1), 'good news does not crowd out the bad')
})

test('a group is missed more often only when its interval lies above its counterpart’s, or everybody’s', () => {
  const between = (bawah: number, atas: number) =>
    ({ persen: (bawah + atas) / 2, bawah, atas, n: 100, mutu: 'andal' }) as const
  const group = (golongan: Golongan, bawah: number, atas: number): GroupResult => {
    return { golongan, keadaan: 'ada', sebagian: false, eksklusi: between(bawah, atas) }
  }
  const groups = [
    group('kepala_perempuan', 50, 70),
    group('kepala_laki_laki', 40, 50),
    group('kepala_bukan_lansia', 30, 40),
    group('disabilitas', 62, 80),
  ]
  assert.deepEqual(names(findMissedGroups(groups, between(44, 52))), [' < disabilitas'])
  assert.deepEqual(names(findMissedGroups(groups.with(1, group('kepala_laki_laki', 40, 48)), null)), [
    'kepala_laki_laki < kepala_perempuan',
  ])
})

test('each group’s largest loss is named, unless rounding could put another stage ahead', () => {
  const lines = {
    '': [3000, 2700, 2400, 1500, 1300],
    perempuan: [1600, 1200, 790, 700, 690],
    lansia: [600, 590, 580, 570, 300],
    tanpa_nik: [300, 270, 90, 60, 50],
    adat: [40, 30, 30, 10, 10],
  }
  const all = Object.entries(lines).flatMap(([kelompok, [dari = 0, ...stages]]) =>
    STAGE_CODES.map((kode, at) => figure(stages[at] ?? 0, dari, { kode, kelompok, periode: '2026-T4' })),
  )
  const corong = corongOf(all, '2026-T4')
  assert.ok(corong)
  assert.deepEqual(
    findStops(corong).map(({ kelompok, tahap }) => `${kelompok} ${tahap}`),
    [' menerima', 'lansia dibayar', 'tanpa_nik terdaftar'],
  )
  assert.deepEqual(
    findGroupsBehind(corong).map(({ low, tahap }) => `${low.nama} ${tahap}`),
    ['tanpa_nik terdaftar', 'perempuan terdaftar'],
  )
})

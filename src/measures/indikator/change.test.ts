import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { sumBy } from '../../platform/lib/sum.ts'
import { judgeChange } from './change.ts'
import { nilaiOf } from './find-indikator.ts'
import type { Key } from './indikator.ts'

/** For each part: its percentage, and its whole in thousands. */
type Parts = readonly (readonly [persen: number, thousands: number])[]
type Split = readonly [whole: Partial<Key>, parts: readonly Partial<Key>[]]

const KEY: Key = { kode: 'dibayar_tepat', periode: '', kode_wilayah: '3201', program: '', kelompok: '' }
const SPLITS = {
  'kinds of notice': [
    { kode: 'diberitahu' },
    ['kabar_tugas', 'kabar_hasil'].map((kelompok) => ({ kode: 'diberitahu_jenis', kelompok })),
  ],
  programmes: [{}, [{ program: 'PKH' }, { program: 'BPNT' }]],
  regencies: [
    { kode: 'nik_terbit', kode_wilayah: '32' },
    [{ kode_wilayah: '3201' }, { kode_wilayah: '3202' }],
  ],
} satisfies Record<string, Split>

function judge([whole, keys]: Split, before: Parts, now: Parts): string {
  const monthOf = (periode: string, parts: Parts) => {
    const figure = (own: Parts, key?: Partial<Key>) => {
      const bagian = sumBy(own, ([persen, thousands]) => 10 * persen * thousands)
      return nilaiOf({ ...KEY, ...whole, ...key, periode, bagian, dari: sumBy(own, ([, n]) => 1000 * n) })
    }
    return { total: figure(parts), parts: parts.map((one, at) => figure([one], keys[at])) }
  }
  const [from, to] = [monthOf('2026-10', before), monthOf('2026-11', now)]
  const { kind, isBetter } = judgeChange(from.total, to.total, [...from.parts, ...to.parts])
  return isBetter === null ? kind : isBetter ? 'better' : 'worse'
}

// biome-ignore format: one case, one line
const CASES: readonly (readonly [string, Parts, Parts])[] = [
  ['mix', [[20, 1]], [[20, 1], [95, 5]]],
  ['mix', [[20, 1]], [[30, 1], [95, 5]]],
  ['mix', [[20, 1], [95, 5]], [[20, 1]]],
  ['mix', [[30, 9], [90, 1]], [[20, 1], [80, 9]]],
  ['better', [[20, 5], [60, 5]], [[40, 5], [80, 6]]],
  ['worse', [[40, 5], [80, 5]], [[40, 5], [60, 5]]],
  ['same', [[40, 5], [80, 5]], [[41, 5], [80, 5]]],
]

for (const [name, split] of Object.entries(SPLITS))
  test(`a change is better or worse only if it shows within the same ${name}`, async () => {
    for (const [said, before, now] of CASES)
      assert.equal(judge(split, before, now), said, `${before} to ${now}`)
    const size = fc.integer({ min: 1, max: 30 })
    const part = fc.record({
      persen: fc.integer({ min: 10, max: 90 }),
      fall: fc.nat(5),
      from: size,
      to: size,
    })
    const neverBetter = fc.property(fc.tuple(part, part), (parts) => {
      const before = parts.map(({ persen, from }) => [persen, from] as const)
      const now = parts.map(({ persen, fall, to }) => [persen - fall, to] as const)
      return judge(split, before, now) !== 'better' && judge(split, now, before) !== 'worse'
    })
    await fc.assert(neverBetter, { seed: 74, numRuns: 500 })
  })

test('a register that doubles has not got worse by that', () => {
  const split: Split = [{ kode: 'mutakhir' }, [{}]]
  assert.equal(judge(split, [[80, 5]], [[40, 10]]), 'mix')
  assert.equal(judge(split, [[80, 10]], [[40, 10]]), 'worse')
})

test('a change within the margins is not told', () => {
  assert.equal(judge([{ kode: 'nik_terbit' }, [{}]], [[50, 0.1]], [[60, 0.1]]), 'unsure')
})

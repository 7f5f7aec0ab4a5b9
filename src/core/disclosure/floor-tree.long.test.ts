import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { type CountTree, floorTree } from './floor-tree.ts'

const leaf = (kode: string, jumlah: number): CountTree => ({ kode, jumlah })
const sum = (...counts: number[]): CountTree => ({
  kode: 'semua',
  parts: counts.map((n, at) => leaf(`${at}`, n)),
})
const shownOf = (tree: CountTree) => [...floorTree(tree).values()]

test('nine is shown like none; ten, nineteen and twenty in their tens', () => {
  assert.deepEqual(
    [0, 9, 10, 19, 20].map((n) => shownOf(leaf('x', n))),
    [[0], [0], [10], [10], [20]],
  )
})

test('two places with nine each don’t show in their sum, and ten of them neither', () => {
  assert.deepEqual(shownOf(sum(10, 9, 9)), [10, 0, 0, 20])
  assert.deepEqual(shownOf(sum(9, 9)), [0, 0, 0])
  assert.equal(
    floorTree(sum(...Array.from({ length: 10 }, () => 9))).get('semua'),
    80,
    'not 90, which only nines give',
  )
})

interface Range {
  least: number
  most: number
}

/**
 * What somebody who has this program and all published numbers can conclude about the total of a tree, if they know that one count
 * is exactly `value`. Null: it can't be.
 */
function conclude(
  tree: CountTree,
  shown: ReadonlyMap<string, number>,
  known: string,
  value: number,
): Range | null {
  const tens = shown.get(tree.kode) ?? 0
  if (!tree.parts)
    return tree.kode === known ? { least: value, most: value } : { least: tens, most: tens + 9 }
  const parts = tree.parts.map((part) => conclude(part, shown, known, value))
  if (parts.includes(null)) return null
  const least = parts.reduce((all, part) => all + (part?.least ?? 0), 0)
  const most = parts.reduce((all, part) => all + (part?.most ?? 0), 0)
  const cap = tree.parts.reduce((all, part) => all + (shown.get(part.kode) ?? 0) + 9, -9)
  // a sum at its upper limit says only that the total is at least that
  const isCapped = tens === Math.floor(cap / 10) * 10
  const range = { least: Math.max(least, tens), most: isCapped ? most : Math.min(most, tens + 9) }
  return range.least <= range.most ? range : null
}

test('for any counts in four levels: each of the ten numbers behind a published one stays possible', async () => {
  const counts = (depth: number): fc.Arbitrary<unknown> =>
    // mostly nines: there the sums tell most
    depth === 0
      ? fc.oneof(fc.constant(9), fc.constant(19), fc.nat(40))
      : fc.array(counts(depth - 1), { minLength: 1, maxLength: 4 })
  const grow = (value: unknown, kode: string): CountTree =>
    Array.isArray(value)
      ? { kode, parts: value.map((one, at) => grow(one, `${kode}${at}`)) }
      : leaf(kode, Number(value))
  const leavesOf = (tree: CountTree): string[] => tree.parts?.flatMap(leavesOf) ?? [tree.kode]
  await fc.assert(
    fc.property(counts(3), (value) => {
      const tree = grow(value, '-')
      const shown = floorTree(tree)
      for (const kode of leavesOf(tree))
        for (let more = 0; more < 10; more += 1) {
          const one = (shown.get(kode) ?? 0) + more
          assert.notEqual(conclude(tree, shown, kode, one), null, `${kode} can’t be ${one}`)
        }
    }),
    { seed: 20261223, numRuns: 2000 },
  )
})

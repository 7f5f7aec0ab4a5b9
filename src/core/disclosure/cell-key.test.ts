import assert from 'node:assert/strict'
import { createSecretKey } from 'node:crypto'
import { test } from 'node:test'
import { sum } from '../../platform/lib/sum.ts'
import { addTallies, hashOf, perturb, subtractTally } from './cell-key.ts'

const secret = createSecretKey(Buffer.from('padi menguning'))
const shownOf = (count: number, own = secret) =>
  Array.from({ length: 2000 }, (_, key) => perturb(own, { count, key }).shown)

test('the noise is at most 3, with mean 0 and variance 2.5', () => {
  const noise = [100, 101, 102, 103].map((count) => shownOf(count).map((shown) => shown - count))
  for (const own of noise) assert.ok(Math.abs(sum(own) / own.length) < 0.15)
  const all = noise.flat()
  assert.equal(Math.max(...all.map(Math.abs)), 3)
  assert.ok(Math.abs(sum(all.map((one) => one ** 2)) / all.length - 2.5) < 0.15)
})

test('nine is hidden like none, ten to twelve sometimes, and thirteen never', () => {
  assert.deepEqual(
    [0, 1, 9, 10, 12, 13].map((count) => [...new Set(shownOf(count))].toSorted((a, b) => a - b)),
    [[0], [0], [0], [0, 13], [0, 13], [13]],
  )
})

test('the same people have one cell key however they were added up, and its noise needs the secret', () => {
  const people = Array.from({ length: 30 }, (_, n) => ({ count: 1, key: hashOf(secret, `Warga ${n}`) }))
  assert.deepEqual(
    subtractTally(addTallies(people), addTallies(people.slice(20))),
    addTallies(people.slice(0, 20).toReversed()),
  )
  assert.notDeepEqual(shownOf(20), shownOf(20, createSecretKey(Buffer.from('another'))))
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { MEDAN } from '../../../core/wilayah/medan.ts'
import { daysOf, effectOfDay, type FamilyState, rankFamilies, visitsFor } from './rank-families.ts'

const family = (keluarga_id: string, change: Partial<FamilyState> = {}): FamilyState => ({
  ...{ keluarga_id, people: 4, stale: 0, oldest: '2026-01-01' },
  ...{ contradictions: 0, events: 0, isUndecided: false, isAwaited: false, ...change },
})

test('whom a visit changes most comes first, and whom it would change nothing for is not on the list', () => {
  const order = rankFamilies([
    family('segar'),
    family('lama', { stale: 2 }),
    family('lebih lama', { stale: 2, oldest: '2022-01-01' }),
    family('belum pernah', { stale: 2, oldest: null }),
    family('bayi', { events: 1 }),
    family('dukcapil', { stale: 2, contradictions: 1 }),
    family('bantuan', { isAwaited: true }),
    family('besar', { people: 9, stale: 9, isUndecided: true }),
  ]).map((one) => one.keluarga_id)
  const rest = ['besar', 'dukcapil', 'belum pernah', 'lebih lama', 'lama']
  assert.deepEqual(order, ['bantuan', 'bayi', ...rest], 'who waits for a visit stands before old data')
})

test('the number of visits for a coverage: one visit more or less is on the other side', () => {
  const village = [
    family('a'),
    family('b', { stale: 4 }),
    family('c', { stale: 4 }),
    family('d', { stale: 4 }),
  ]
  assert.deepEqual(
    [25, 50, 75, 76, 100].map((percent) => visitsFor(village, percent)),
    [0, 1, 2, 3, 3],
  )
  assert.equal(visitsFor([], 100), 0)
})

test('more coverage never takes fewer visits, and all visits reach everybody', async () => {
  const state = fc
    .record({ people: fc.integer({ min: 1, max: 9 }), stale: fc.nat(9), events: fc.nat(2) })
    .map((one) => ({ ...one, stale: Math.min(one.stale, one.people) }))
  await fc.assert(
    fc.property(fc.array(state, { maxLength: 12 }), fc.nat(100), fc.nat(100), (list, one, other) => {
      const village = list.map((change, n) => family(String(n), change))
      const [low, high] = [Math.min(one, other), Math.max(one, other)]
      assert.ok(visitsFor(village, low) <= visitsFor(village, high))
      assert.ok(visitsFor(village, 100) <= rankFamilies(village).length)
    }),
    { seed: 7, numRuns: 200 },
  )
})

test('a day in a small village where aid waits changes more than one in a large village, or a far one', () => {
  const old = Array.from({ length: 50 }, (_, n) => family(String(n), { stale: 2 }))
  const waiting = [1, 2, 3].map((n) => family(String(n), { stale: 2, isAwaited: true }))
  assert.deepEqual(
    [
      effectOfDay(waiting, MEDAN.datar),
      effectOfDay(old, MEDAN.datar),
      effectOfDay(waiting, MEDAN.terpencil),
      effectOfDay([], MEDAN.kota),
    ],
    [
      { gain: 15, reason: 'awaited' },
      { gain: 8, reason: 'stale' },
      { gain: 5, reason: 'awaited' },
      { gain: 0, reason: 'none' },
    ],
  )
})

test('a day has room for four visits in the country and six in a city', () => {
  assert.deepEqual([daysOf(4, MEDAN.datar), daysOf(5, MEDAN.datar)], [1, 2])
  assert.deepEqual([daysOf(6, MEDAN.kota), daysOf(7, MEDAN.kota)], [1, 2])
})

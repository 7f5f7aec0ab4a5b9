import assert from 'node:assert/strict'
import { test } from 'node:test'
import { uuidFrom } from '../uuid.ts'
import { UuidMap } from './uuid-map.ts'

test('it holds what a Map holds, also for ids that only count up, the id of zeros and the value 0', () => {
  const counting = Array.from(
    { length: 2_000 },
    (_, n) => `00000000-0000-0000-0000-${n.toString(16).padStart(12, '0')}`,
  )
  const ids = [...counting, ...counting.map((id) => uuidFrom(id))]
  const [ours, plain] = [new UuidMap(), new Map<string, number>()]
  for (const [n, id] of [...ids, ...ids.slice(1, 500)].entries())
    for (const map of [ours, plain]) map.set(id, n)
  assert.deepEqual(new Map(ours), plain)
  for (const id of ids) assert.equal(ours.get(id), plain.get(id))
  assert.equal([...ours.values()].length, ids.length)
  assert.equal(ours.has(uuidFrom('other')), false)
  assert.throws(() => ours.has(''), TypeError)
})

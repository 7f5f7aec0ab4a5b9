import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeRoom } from './make-room.ts'

test('a full store of counted work forgets only those who were counted first', () => {
  const kept = new Map(Object.entries({ budi: 20_000, hendra: 20_000, rina: 9_999 }))
  makeRoom(kept, (size) => size)
  assert.equal(kept.size, 3)
  makeRoom(kept.set('tarno', 1), (size) => size)
  assert.deepEqual([...kept.keys()], ['hendra', 'rina', 'tarno'])
})

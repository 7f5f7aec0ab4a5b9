import assert from 'node:assert/strict'
import { test } from 'node:test'
import { partsOf } from './saved-facts.ts'

test('the facts of a large regency are read in parts that leave nobody out and take nobody twice', () => {
  assert.deepEqual(partsOf(0), [])
  assert.deepEqual(partsOf(500_000), [{ from: '00000000-0000-0000-0000-000000000000', to: null }])
  const parts = partsOf(1_000_001)
  assert.equal(parts.length, 3)
  assert.equal(parts[0]?.from, '00000000-0000-0000-0000-000000000000')
  for (const [n, { from, to }] of parts.entries()) {
    assert.equal(to, parts[n + 1]?.from ?? null)
    assert.ok(to === null || from < to)
  }
})

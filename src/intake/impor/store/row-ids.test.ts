import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { idRange, idsOf } from './row-ids.ts'

const file = (name: string) => createHash('sha256').update(name).digest().subarray(0, 16)

test('the same record always has the same ids, and no other record has one of them', () => {
  assert.deepEqual(idsOf(file('a'), 7), idsOf(file('a'), 7))
  const ids = ['a', 'b'].flatMap((name) =>
    Array.from({ length: 500 }, (_, baris) => Object.values(idsOf(file(name), baris))).flat(),
  )
  assert.equal(new Set(ids).size, 2 * 500 * 3)
  for (const id of ids)
    assert.match(id, /^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
})

test("the ids of a file's records are in order, and inside its range", () => {
  const ids = Array.from({ length: 300 }, (_, baris) => idsOf(file('a'), baris).perkara_id)
  assert.deepEqual(ids.toSorted(), ids)
  const [from, to] = idRange(file('a'), 10, 20)
  assert.deepEqual(
    ids.filter((id) => from <= id && id <= to),
    ids.slice(10, 21),
  )
})

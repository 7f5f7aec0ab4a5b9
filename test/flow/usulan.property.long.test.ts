import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { constraint } from '../guards/guard.ts'
import { createTestDatabase } from '../support/database.ts'
import { createArena, propertyOn } from './play.ts'

test('for any acts in any order: one history, two officers, inside the windows, nothing lost', async (t) => {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const arena = await createArena(testDb)
  const kinds = ['onward', 'onward', 'onward', 'onward', 'wild', 'clock', 'together', 'attack'] as const
  await fc.assert(propertyOn(arena, kinds), { seed: 1, numRuns: 12, endOnFailure: true })
  const acts = new Set([...arena.taken].map((step) => step.split(' ')[0]))
  assert.ok(acts.size >= 10, `the runs went through too little of the table: ${[...acts].join(' ')}`)
})

/**
 * Removes one guard at a time: the property must then fail, for the expected reason. Otherwise the property would
 * prove nothing.
 */
for (const [name, key, reason] of [
  ['the window', 'peristiwa_jendela', /window: /],
  ['the second human', 'peristiwa_pelaku', /humans: /],
] as const)
  test(`the same property fails without ${name}`, async (t) => {
    const testDb = await createTestDatabase()
    t.after(() => testDb.close())
    const arena = await createArena(testDb)
    for (const text of (await constraint(testDb, 'peristiwa', key)).remove) await testDb.owner.query(text)
    const kinds = ['onward', 'clock', 'attack'] as const
    await assert.rejects(
      fc.assert(propertyOn(arena, kinds), { seed: 1, numRuns: 30, endOnFailure: true }),
      (error: Error) => reason.test(String(error.cause)),
      'the property holds without the guard: it does not see it',
    )
  })

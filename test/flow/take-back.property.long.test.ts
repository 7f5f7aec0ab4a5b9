import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import fc from 'fast-check'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf } from '../support/office-client.ts'
import { createRegency } from '../support/regency.ts'
import { assertRestores, UNDOABLE } from '../support/take-back.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))

const CIRCUMSTANCES = fc.sample(
  fc.record({
    door: fc.constantFrom('api' as const, 'page' as const),
    hours: fc.integer({ min: 1, max: 30 }),
    isDelivered: fc.boolean(),
  }),
  { seed: 80, numRuns: UNDOABLE.length },
)

for (const [n, { name, ...undoable }] of UNDOABLE.entries())
  test(`${name}: taking it back restores every fact, and the step can be taken again`, async () => {
    const drawn = CIRCUMSTANCES[n]
    assert.ok(drawn)
    await assertRestores(regency, app, { ...undoable, ...drawn, nama: name })
  })

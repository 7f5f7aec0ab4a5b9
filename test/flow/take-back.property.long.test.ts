import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeApp, doorsOf } from '../support/office-client.ts'
import { createRegency } from '../support/regency.ts'
import { assertRestores, CIRCUMSTANCES, UNDOABLE } from '../support/acts/take-back.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))

const DRAWN = await fc.sample(CIRCUMSTANCES, { seed: 80, numRuns: UNDOABLE.length })

for (const [n, { name, ...undoable }] of UNDOABLE.entries())
  test(`${name}: taking it back restores every fact, and the step can be taken again`, async () => {
    const drawn = DRAWN[n]
    assert.ok(drawn)
    await assertRestores(regency, app, { ...undoable, ...drawn, nama: name })
  })

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { KINDS } from '../../src/main/assembly/features.ts'
import { readCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { createRegency } from '../support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

for (const { kind } of KINDS)
  test(`a case of ${kind.jenis} can be opened (if it needs more input, see test/support/acts/first-case.ts)`, async () => {
    const first = kind.steps.find(({ dari }) => dari === 'belum_ada')
    assert.ok(first)
    const perkara_id = await beginCase(regency, kind, first, `Bu ${kind.jenis}`)
    assert.ok((await readCase(regency, perkara_id)).urutan > 0)
  })

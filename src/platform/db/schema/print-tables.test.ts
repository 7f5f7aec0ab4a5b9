import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { root } from '../../../../test/support/cluster.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { printSchema } from './print-schema.ts'
import { printTableMap } from './print-table-map.ts'
import { printColumns, printTables } from './print-tables.ts'

let testDb: TestDatabase
before(async () => {
  testDb = await createTestDatabase({ hasRealPlans: true })
})
after(() => testDb.close())

const PRINTED = {
  'src/platform/db/schema/tables.ts': printTables,
  'src/platform/db/schema/columns.ts': printColumns,
  'docs/reference/schema.sql': printSchema,
  'docs/reference/schema.md': (owner: TestDatabase['owner']) => printTableMap(owner, root),
}
for (const [path, print] of Object.entries(PRINTED))
  test(`${path} matches the migrated schema (if not, run: npm run setara -- tabel)`, async () => {
    const written = readFileSync(join(root, path), 'utf8').split('\n')
    const found = (await print(testDb.owner)).split('\n')
    const at = found.findIndex((line, n) => line !== written[n])
    assert.equal(written[at], found[at], `line ${at + 1}`)
    assert.equal(written.length, found.length)
  })

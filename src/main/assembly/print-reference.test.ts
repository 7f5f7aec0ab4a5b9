import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { root } from '../../../test/support/cluster.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { roleUrls } from '../../platform/db/prepare-database.ts'
import { formatCron, printJobs } from './print-jobs.ts'
import { printSteps } from './print-steps.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const { setara } = await createRegency(testDb)

const PRINTED = {
  'docs/reference/jobs.md': () => printJobs({ ...setara, urls: roleUrls(testDb.url) }),
  'docs/reference/steps.md': printSteps,
}
for (const [path, print] of Object.entries(PRINTED))
  test(`${path} matches what the features declare (if not, run: npm run setara -- tabel)`, () => {
    assert.equal(readFileSync(join(root, path), 'utf8'), print())
  })

test('a schedule is told in WIB, where the next day begins at 17:00 UTC', () => {
  assert.equal(formatCron('59 16 * * *'), '23:59 daily')
  assert.equal(formatCron('0 17 * * *'), '00:00 daily')
  assert.equal(formatCron('0 16 1 * *'), '23:00, day 1 of each month')
  assert.equal(formatCron('0 17 1 * *'), '00:00, day 2 of each month')
  assert.equal(formatCron('0 1 * * 1-5'), '08:00, Monday to Friday')
  assert.equal(formatCron('0 23 * * 0-4'), '06:00, Monday to Friday')
  assert.equal(formatCron('5 * * * *'), 'every hour at :05')
})

test('a schedule without words is refused, not told wrongly', () => {
  for (const cron of ['0 17 31 * *', '0 1 * 2 *', '0 * 1 * *', '0 1 1 * 1-5', '0 1,13 * * *'])
    assert.throws(() => formatCron(cron), /no words/)
})

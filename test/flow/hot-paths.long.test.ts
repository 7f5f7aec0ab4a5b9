import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { writeOrang } from '../../bench/orang-massal.ts'
import { countWork, settle, type Work } from '../support/operation/count-work.ts'
import { createTestDatabase } from '../support/database.ts'
import { createHotPaths } from '../support/operation/hot-paths.ts'
import { createRegency } from '../support/regency.ts'

// The pages that most people use, held by what the database does for them. A change that needs more raises a limit
// here, after `npm run bench -- publik --banding HEAD` has shown what it costs.

const testDb = await createTestDatabase({ hasRealPlans: true })
const { owner } = testDb
await writeOrang(owner, 6_000, ['3201'])
const paths = await createHotPaths(await createRegency(testDb), { forms: 99, cases: 60 })
const { check, propose } = paths
after(async () => {
  await paths.close()
  await testDb.close()
})
await settle(owner)

const skip = process.env['SETARA_CITUS_URL'] ? 'the counts are those of PostgreSQL' : false

function assertWithin(work: Work, most: Work): void {
  for (const name of ['trips', 'statements', 'plans', 'buffers'] as const)
    assert.ok(work[name] <= most[name], `${name}: ${JSON.stringify(work)}, at most ${JSON.stringify(most)}`)
  assert.ok(work.statements > 0 && work.buffers > 0, 'nothing was counted')
}

test('the check is one statement with kept plans, and reads a few pages whoever is asked for', {
  skip,
}, async () => {
  const { rows } = await owner.query(
    `select kode_desa, nama_norm, tanggal_lahir::text from individu order by individu_id limit 1`,
  )
  const [{ kode_desa, nama_norm, tanggal_lahir }] = rows
  const listed = await countWork(owner, () => check(kode_desa, nama_norm, tanggal_lahir, /banner--success"/))
  const unknown = await countWork(owner, () => check(kode_desa, 'Tidak Ada', tanggal_lahir, /<h1/))
  for (const work of [listed, unknown]) assertWithin(work, { trips: 1, statements: 1, plans: 0, buffers: 12 })
})

test('a proposal takes a fixed number of statements, with kept plans', { skip }, async () => {
  assertWithin(await countWork(owner, propose), { trips: 33, statements: 41, plans: 0, buffers: 320 })
})

test('ten proposals at once take the statements of two', { skip }, async () => {
  const work = await countWork(owner, () => Promise.all(Array.from({ length: 10 }, propose)))
  assertWithin(work, { trips: 66, statements: 82, plans: 0, buffers: 3_200 })
})

test('a page of the queue takes a fixed number of statements, with kept plans', { skip }, async () => {
  const { rows } = await owner.query('show server_version_num')
  // PostgreSQL 15 reads more pages for it than 18
  const buffers = Number(rows[0].server_version_num) < 180_000 ? 2_700 : 2_200
  assertWithin(await countWork(owner, paths.openQueue), { trips: 17, statements: 21, plans: 5, buffers })
})

test("a family's page takes few round trips, with kept plans", { skip }, async () => {
  assertWithin(await countWork(owner, paths.openFamily), {
    trips: 15,
    statements: 60,
    plans: 5,
    buffers: 650,
  })
})

test("so does a person's page", { skip }, async () => {
  assertWithin(await countWork(owner, paths.openPerson), {
    trips: 15,
    statements: 85,
    plans: 5,
    buffers: 650,
  })
})

test('a decision takes a fixed number of statements', { skip }, async () => {
  assertWithin(await countWork(owner, paths.decide), { trips: 19, statements: 21, plans: 18, buffers: 305 })
})

test('an import takes no statement for each row', { skip }, async () => {
  const few = await countWork(owner, () => paths.importRows(100), 1)
  const many = await countWork(owner, () => paths.importRows(500), 1)
  assertWithin(many, { trips: 190, statements: 260, plans: 200, buffers: 130_000 })
  // the longer file has more kinds of row, each with a few statements of its own, in comparing and in storing
  assert.ok(many.statements - few.statements <= 60, `${few.statements}, then ${many.statements}`)
})

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import pg from 'pg'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { LaunchProblem } from '../launch-problem.ts'
import { withClient } from '../prepare-database.ts'
import { withStartLock } from '../session-lock.ts'
import { type Migration, migrate, readMigrations } from './migrate.ts'

let testDb: TestDatabase
let second: pg.Client
before(async () => {
  testDb = await createTestDatabase()
  second = new pg.Client({ connectionString: testDb.url('setara_migrasi') })
  await second.connect()
})
after(async () => {
  await second.end()
  await testDb.close()
})

const migration = (nama: string, sql: string): Migration => ({ nama, sql, sidik: `sidik ${sql}` })

test('two processes that start at the same time apply each migration once', async () => {
  const list = [
    migration('9001-a', 'create table uji_a (n int)'),
    migration('9002-b', 'create table uji_b (n int)'),
  ]
  const applied = await Promise.all([migrate(testDb.owner, list), migrate(second, list)])
  assert.deepEqual(applied.flat(), ['9001-a', '9002-b'])
  assert.deepEqual(await migrate(testDb.owner, list), [])
})

test('a process that goes silent in its turn does not keep another from starting', async () => {
  const started: string[] = []
  const startOther = () => withStartLock(second, 1, async () => started.push('other'))
  await withClient(testDb.url('setara_migrasi'), (lost) => withStartLock(lost, 1, startOther, 50))
  assert.deepEqual(started, ['other'])
  assert.deepEqual((await second.query('show idle_session_timeout')).rows, [{ idle_session_timeout: '0' }])
})

test('a failed migration is rolled back completely, and earlier ones stay', async () => {
  const list = [
    migration('9003-c', 'create table uji_c (n int)'),
    migration('9004-d', 'create table uji_d (n int); select 1/0'),
  ]
  await assert.rejects(migrate(testDb.owner, list), LaunchProblem)
  const { rows } = await testDb.owner.query(`select to_regclass('uji_c') as c, to_regclass('uji_d') as d`)
  assert.deepEqual(rows[0], { c: 'uji_c', d: null })
})

test('a register that applied migration 0036 before it got two lines of comment starts', async () => {
  const all = readMigrations(join(import.meta.dirname, '..', '..', '..', '..', 'migrations'))
  const lines = all.find(({ nama }) => nama === '0036-angka-keliru')?.sql.split('\n') ?? []
  const store = (text: string) =>
    testDb.owner.query(`update migrasi set sidik = encode(sha256($1), 'hex') where nama like '0036-%'`, [
      text,
    ])
  await store(lines.toSpliced(2, 1).join('\n'))
  await assert.rejects(migrate(testDb.owner, all), LaunchProblem)
  await store(lines.toSpliced(2, 2).join('\n'))
  assert.deepEqual(await migrate(testDb.owner, all), [])
})

test('refuses a migration that was changed after it was applied', async () => {
  await migrate(testDb.owner, [migration('9005-e', 'select 1')])
  await assert.rejects(migrate(testDb.owner, [migration('9005-e', 'select 2')]), /9005-e/)
})

test('a migration that would have to wait for a lock gives up instead of blocking users', async () => {
  await testDb.owner.query('create table uji_sibuk (n int)')
  await second.query('begin; lock table uji_sibuk in access share mode')
  const blocked = migrate(testDb.owner, [migration('9006-f', 'alter table uji_sibuk add column m int')])
  await assert.rejects(blocked, /lock timeout/)
  await second.query('rollback')
})

test('refuses a number that is used twice and a file name without a number', () => {
  const dir = mkdtempSync(join(tmpdir(), 'migrasi-'))
  writeFileSync(join(dir, '0001-a.sql'), '')
  writeFileSync(join(dir, '0001-b.sql'), '')
  assert.throws(() => readMigrations(dir), /0001-b/)
  rmSync(join(dir, '0001-b.sql'))
  writeFileSync(join(dir, 'lain.sql'), '')
  assert.throws(() => readMigrations(dir), /lain/)
  rmSync(dir, { recursive: true })
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { enqueue, deferJobs } from './enqueue.ts'
import { installJobs } from './install-jobs.ts'
import { type Actor, runTx } from '../transaction.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const officer: Actor = { petugas_id: null, peran: 'operator_desa', tugas: [], kabkota: '3201', desa: '' }
const sistem: Actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' }
const job = { nama: 'uji.coba', isi: { nomor: '1' }, key: '1' }
const waiting = async () => {
  const { rows } = await testDb.owner.query<{ jumlah: number }>(
    'select count(*)::int as jumlah from graphile_worker._private_jobs',
  )
  return rows[0]?.jumlah
}

test('a job exists only if its transaction commits; two jobs with the same key are one', async () => {
  const cut = runTx(testDb.db, officer, async (tx) => {
    await enqueue(tx, job)
    throw new Error('stop')
  })
  await assert.rejects(cut, /stop/)
  assert.equal(await waiting(), 0)
  await runTx(testDb.db, officer, (tx) => enqueue(tx, job))
  await runTx(testDb.db, sistem, (tx) => enqueue(tx, job))
  assert.equal(await waiting(), 1)
})

test('the officers’ role can add jobs but not see or remove them; the public role can do neither', async () => {
  const read = sql`select from graphile_worker._private_jobs`
  const own = sql`select graphile_worker.add_job('uji.coba')`
  for (const statement of [read, own])
    await assert.rejects(
      runTx(testDb.db, officer, (tx) => statement.execute(tx)),
      { code: '42501' },
    )
  assert.equal((await runTx(testDb.db, sistem, (tx) => read.execute(tx))).rows.length, 1)
  for (const statement of [`select enqueue_job('a', '{}', 'a')`, 'select from graphile_worker._private_jobs'])
    await assert.rejects(testDb.db.publik.query(statement), { code: '42501' })
})

test('installing again changes nothing', async () => {
  await installJobs(testDb.owner, testDb.url('setara_migrasi'), 'setara')
  assert.equal(await waiting(), 1)
})

test('a transaction that defers a job can wait for another that adds the same, and loses no job', async () => {
  const addMeanwhile = () =>
    runTx(testDb.db, officer, async (tx) => {
      await sql`set local lock_timeout = '5s'`.execute(tx)
      await enqueue(tx, { ...job, key: '2' })
    })
  await runTx(testDb.db, officer, (tx) =>
    deferJobs(tx, async () => {
      for (const key of ['2', '3']) await enqueue(tx, { ...job, key })
      await addMeanwhile()
    }),
  )
  assert.equal(await waiting(), 3)
})

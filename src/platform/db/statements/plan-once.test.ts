import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { type RawBuilder, sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createKeystoreForTest } from '../../../../test/support/keystore.ts'
import { actor } from '../../../../test/support/regency.ts'
import { runAct, runBulkAct } from '../../audit/act.ts'
import { PLAN_ONCE } from './plan-once.ts'
import { enterPlan, withPlan } from '../plans.ts'
import { runTx, type Tx } from '../transaction.ts'

const testDb = await createTestDatabase({ hasRealPlans: true })
after(() => testDb.close())
const { db, owner } = testDb
const deps = { db, keystore: createKeystoreForTest() }
const OFFICER = actor('budi')

async function kept(tx: Tx, text: string): Promise<number> {
  const { rows } = await sql<{ n: string }>`
    select count(*) as n from pg_prepared_statements where statement like ${`%${text}%`}`.execute(tx)
  return Number(rows[0]?.n)
}

let probes = 0

/** Runs a new statement with an array of so many items. */
async function isPrepared(tx: Tx, mark: RawBuilder<unknown> = sql``, length = 1): Promise<boolean> {
  probes += 1
  await sql`${mark}select ${Array.from({ length }, () => 1)}::int[] as ${sql.id(`p${probes}`)}`.execute(tx)
  return (await kept(tx, `"p${probes}"`)) === 1
}

function readPid(): Promise<number | undefined> {
  const query = sql<{ pid: number }>`select pg_backend_pid() as pid`
  return runTx(db, OFFICER, async (tx) => (await query.execute(tx)).rows[0]?.pid)
}

for (const who of ['warga', 'budi', 'ratna'] as const)
  test(`a statement of ${who} is prepared once per connection, and still answers for its own parameters`, async () => {
    for (const angka of [1, 2, 3])
      await runTx(db, actor(who), async (tx) => {
        const { rows } = await sql<{ dua: number }>`select ${angka}::int * 2 as dua`.execute(tx)
        assert.equal(rows[0]?.dua, angka * 2)
        assert.equal(await kept(tx, '::int * 2 as dua'), 1)
      })
  })

test('jobs and imports prepare only the statements that are marked for it', async () => {
  const probe = async ({ tx }: { tx: Tx }) => [await isPrepared(tx), await isPrepared(tx, PLAN_ONCE)]
  assert.deepEqual(await runAct(deps, actor('sistem'), probe), [false, true])
  assert.deepEqual(await runBulkAct(deps, OFFICER, probe), [false, true])
})

test('a statement with a long array or a range, or of a list, is planned for its values', () =>
  runTx(db, OFFICER, async (tx) => {
    assert.equal(await isPrepared(tx, sql``, 201), false)
    assert.equal(await isPrepared(tx, sql`with r as (select 2 between ${1} and ${3}) `), false)
    assert.equal(await withPlan({ tx }, 'list', () => isPrepared(tx)), false)
    assert.equal(await withPlan({ tx }, 'list', () => isPrepared(tx, PLAN_ONCE)), true)
    assert.equal(await withPlan({ tx }, 'listWhole', () => isPrepared(tx, PLAN_ONCE)), false)
    assert.equal(await isPrepared(tx, sql``, 200), true)
  }))

test('a transaction’s profile leaves the next one of its connection as it was', async () => {
  const read = () =>
    runTx(db, OFFICER, async (tx) => [
      (await sql`show plan_cache_mode`.execute(tx)).rows,
      await isPrepared(tx),
    ])
  const before = await read()
  for (const plan of ['byKeys', 'list'] as const) {
    await runTx(db, OFFICER, (tx) => {
      enterPlan({ tx }, plan)
      return isPrepared(tx)
    })
    assert.deepEqual(await read(), before)
  }
})

test('generated statements do not fill the memory, and push out none that is in use', async () => {
  await assert.rejects(
    runTx(db, OFFICER, (tx) => sql`select ${1} from nowhere`.execute(tx)),
    { code: '42P01' },
  )
  await runTx(db, OFFICER, async (tx) => {
    const readOwnName = async () =>
      (await sql`select name from pg_prepared_statements where statement = current_query()`.execute(tx)).rows
    const name = await readOwnName()
    for (let at = 0; at < 900; at += 1) {
      await sql`select ${at}::int as ${sql.ref(`k${at}`)}`.execute(tx)
      if (at % 100 === 0) assert.deepEqual(await readOwnName(), name)
    }
    assert.equal(name.length, 1)
    assert.ok((await kept(tx, '::int as "k')) <= 800)
    assert.deepEqual([await kept(tx, '"k0"'), await kept(tx, '"k899"')], [0, 1])
  })
})

test('an act goes on after a migration has added a column to what it reads', async () => {
  await owner.query('create table berubah as select 1 as lama; grant select on berubah to public')
  const read = () =>
    runAct(deps, OFFICER, async ({ tx }) => (await sql`select * from berubah`.execute(tx)).rows)
  await Promise.all(Array.from({ length: 6 }, read))
  await owner.query('alter table berubah add baru int')
  assert.deepEqual(await read(), [{ lama: 1, baru: null }])
})

test('after a pause the officers keep two connections, among them the one that they used last', async (t) => {
  const pool = db.pools.petugas
  t.mock.property(pool.options, 'idleTimeoutMillis', 1)
  const clients = await Promise.all(Array.from({ length: 8 }, () => pool.connect()))
  const last = clients.at(-1) ?? assert.fail()
  const { rows } = await last.query('select pg_backend_pid() as pid')
  for (const client of clients) client.release()
  while (pool.totalCount > 2) await once(pool, 'remove')
  assert.equal(pool.totalCount, 2)
  assert.equal(await readPid(), rows[0].pid)
})

test('a kept connection that the server has ended is replaced', async () => {
  const pid = await readPid()
  const lost = once(db.pools.petugas, 'error')
  await sql`select pg_terminate_backend(${pid}::int)`.execute(db.pembuat)
  await lost
  assert.notEqual(await readPid(), pid)
})

test('a connection that has filled temporary tables is not kept', async () => {
  const pool = db.pools.pekerja
  await runTx(db, actor('sistem'), (tx) => isPrepared(tx))
  const before = pool.totalCount
  await runTx(db, actor('sistem'), (tx) => sql`create temp table sebentar () on commit drop`.execute(tx))
  assert.equal(pool.totalCount, before - 1)
})

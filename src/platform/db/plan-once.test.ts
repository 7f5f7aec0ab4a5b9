import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { PLAN_ONCE } from './plan-once.ts'
import { type Actor, runTx, type Tx } from './transaction.ts'
import { isKnownCitus, keepPlans } from './citus.ts'

const CITIZEN: Actor = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }

let testDb: TestDatabase
before(async () => {
  testDb = await createTestDatabase()
})
after(() => testDb.close())

async function kept(tx: Tx, text: string): Promise<number> {
  const { rows } = await sql<{ n: string }>`
    select count(*) as n from pg_prepared_statements where statement like ${`%${text}%`}`.execute(tx)
  return Number(rows[0]?.n)
}

test('a citizen’s statement is planned once per connection, and still returns the result for its own parameters', async () => {
  for (const angka of [1, 2, 3])
    await runTx(testDb.db, CITIZEN, async (tx) => {
      const { rows } = await sql<{ dua: number }>`select ${angka}::int * 2 as dua`.execute(tx)
      assert.equal(rows[0]?.dua, angka * 2)
      assert.equal(await kept(tx, '::int * 2 as dua'), 1)
    })
})

test('an officer’s statement is planned each time, because the number of rows varies', async () => {
  await runTx(testDb.db, { ...CITIZEN, peran: 'verifikator' }, async (tx) => {
    await sql`select ${1}::int * 3 as tiga`.execute(tx)
    assert.equal(await kept(tx, '::int * 3 as tiga'), 0)
  })
})

test('an officer’s statement that is marked for it is planned once per connection', async () => {
  for (const angka of [1, 2])
    await runTx(testDb.db, { ...CITIZEN, peran: 'verifikator' }, async (tx) => {
      const { rows } = await sql<{ empat: number }>`${PLAN_ONCE} select ${angka}::int * 4 as empat`.execute(
        tx,
      )
      assert.equal(rows[0]?.empat, angka * 4)
      assert.equal(await kept(tx, '::int * 4 as empat'), 1)
    })
})

test('a transaction that keeps all its plans leaves the next one of its connection as it was', async () => {
  const officer = { ...CITIZEN, peran: 'verifikator' }
  await runTx(testDb.db, officer, async (tx) => {
    await keepPlans(tx)
    await sql`select ${1}::int * 5 as lima`.execute(tx)
    assert.equal(await kept(tx, '::int * 5 as lima'), isKnownCitus() ? 0 : 1)
  })
  await runTx(testDb.db, officer, async (tx) => {
    const { rows } = await sql`select current_setting(${'plan_cache_mode'}) as mode`.execute(tx)
    assert.deepEqual(rows, [{ mode: 'auto' }])
    assert.equal(await kept(tx, ' as mode'), 0)
  })
})

test('generated statement texts do not fill the memory', async () => {
  await runTx(testDb.db, CITIZEN, async (tx) => {
    for (let at = 0; at < 450; at += 1) await sql.raw(`select ${at} as urutan`).execute(tx)
    assert.equal(await kept(tx, ' as urutan'), 0, 'without parameters there is nothing to plan again')
    for (let at = 0; at < 850; at += 1) await sql`select ${at}::int as ${sql.ref(`k${at}`)}`.execute(tx)
    assert.ok((await kept(tx, '::int as "k')) <= 800)
  })
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { sql } from 'kysely'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { type Actor, runTx } from './transaction.ts'

let testDb: TestDatabase
before(async () => {
  testDb = await createTestDatabase()
})
after(() => testDb.close())

const officer: Actor = {
  petugas_id: null,
  peran: 'verifikator',
  tugas: [],
  kabkota: '3201,3202',
  desa: '{[3201010001,3201019999]}',
}

test('the scope applies to one transaction, and a pooled connection keeps nothing of it', async () => {
  const read = sql<{ kabkota: string | null; desa: string | null; peran: string | null }>`
    select current_setting('app.kabkota', true) as kabkota, current_setting('app.desa', true) as desa,
           peran_sesi() as peran`
  const inside = await runTx(testDb.db, officer, (tx) => read.execute(tx))
  assert.deepEqual(inside.rows[0], {
    kabkota: '3201,3202',
    desa: '{[3201010001,3201019999]}',
    peran: 'verifikator',
  })
  for (let i = 0; i < 20; i++) {
    const outside = (await read.execute(testDb.db.petugas)).rows[0]
    assert.equal(outside?.kabkota ?? '', '')
    assert.equal(outside?.peran, null)
  }
})

test('scopes: two regencies, a range of villages, the whole nation, and nothing', async () => {
  const sees = async (kabkota: string, desa: string, kode: string, peran = 'verifikator') => {
    const { rows } = await runTx(testDb.db, { ...officer, peran, kabkota, desa }, (tx) =>
      sql<{ ya: boolean }>`select dalam_lingkup(${kode.slice(0, 4)}, ${kode}) as ya`.execute(tx),
    )
    return rows[0]?.ya
  }
  assert.equal(await sees('3201,3202', '', '3202010001'), true)
  assert.equal(await sees('3201,3202', '', '3203010001'), false)
  assert.equal(await sees('*', '', '9271010001', 'pusdatin'), true)
  assert.equal(await sees('*', '', '9271010001', 'sistem'), true)
  assert.equal(await sees('*', '', '9271010001'), false, 'only officers of the ministry see the nation')
  assert.equal(await sees('3201', '{[3201010001,3201010001]}', '3201010001'), true)
  assert.equal(await sees('3201', '{[3201010001,3201010001]}', '3201010002'), false)
  assert.equal(await sees('', '', '3201010001'), false, 'an unset scope sees nothing')
})

test('each kind of actor uses its own database role', async () => {
  const who = (actor: Actor) =>
    runTx(
      testDb.db,
      actor,
      async (tx) => (await sql<{ siapa: string }>`select current_user as siapa`.execute(tx)).rows[0]?.siapa,
    )
  assert.equal(await who(officer), 'setara_petugas')
  assert.equal(await who({ ...officer, peran: 'pembuat' }), 'setara_petugas')
  for (const peran of ['pusdatin', 'menteri'])
    assert.equal(await who({ ...officer, peran }), 'setara_nasional')
  assert.equal(await who({ ...officer, peran: 'sistem' }), 'setara_pekerja')
})

test('now is the clock of the database, which only the owner can set', async () => {
  await testDb.setJam('2026-11-17T16:59:59Z')
  const now = await runTx(testDb.db, officer, async (_tx, at) => at)
  assert.equal(now.toISOString(), '2026-11-17T16:59:59.000Z')
  const replace = sql`create or replace function jam() returns timestamptz language sql return now()`
  await assert.rejects(
    runTx(testDb.db, officer, (tx) => replace.execute(tx)),
    { code: '42501' },
  )
  await testDb.setJam(null)
})

test('a date is text, a timestamp is a Date, bytea is a Buffer, int8 is text', async () => {
  const { rows } = await sql<Record<string, unknown>>`
    select date '2026-02-28' as tanggal, timestamptz '2026-02-28T00:00:00Z' as pada, '\\x00ff'::bytea as isi,
           9007199254740993 as besar, array[date '2026-02-28'] as daftar`.execute(testDb.db.petugas)
  assert.deepEqual(rows[0], {
    tanggal: '2026-02-28',
    pada: new Date('2026-02-28T00:00:00Z'),
    isi: Buffer.from([0, 255]),
    besar: '9007199254740993',
    daftar: ['2026-02-28'],
  })
})

test('a failure rolls the whole act back', async () => {
  await testDb.owner.query(
    'create table uji_gagal (n int); grant insert, select on uji_gagal to setara_petugas',
  )
  const act = runTx(testDb.db, officer, async (tx) => {
    await sql`insert into uji_gagal values (1)`.execute(tx)
    throw new Error('stop')
  })
  await assert.rejects(act, /stop/)
  assert.equal((await testDb.owner.query('select from uji_gagal')).rowCount, 0)
})

import assert from 'node:assert/strict'
import { Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { after, test } from 'node:test'
import { pino } from 'pino'
import { createTestDatabase } from '../../../test/support/database.ts'
import { openServer } from '../../../test/support/server.ts'
import { openDatabase } from '../../platform/db/pool.ts'
import { roleUrls, withClient } from '../../platform/db/prepare-database.ts'
import { createApp } from '../../platform/http/app.ts'
import { createHealthCheck } from './health.ts'
import { readConfig } from '../settings/config.ts'

const testDb = await createTestDatabase()
const config = { ...readConfig({}), data: tmpdir() }
const app = createApp({
  logger: pino({ level: 'silent' }),
  findActor: async () => null,
  checkHealth: createHealthCheck({ db: testDb.db, config }),
  routes: [],
  isDemo: false,
  proxies: 0,
})
after(async () => {
  await app.close()
  await testDb.close()
})
const ask = async () => {
  const { statusCode, body } = await app.inject('/sehat')
  const { basis_data, migrasi, ruang } = JSON.parse(body)
  return [statusCode, { basis_data, migrasi, ruang }]
}
const WELL = { basis_data: true, migrasi: true, ruang: true }

test('health says that the database does not answer instead of waiting for it, and is well again afterwards', async () => {
  assert.deepEqual(await ask(), [200, WELL])
  await testDb.owner.query('begin; lock table migrasi in access exclusive mode')
  const down = { basis_data: false, migrasi: false, ruang: false }
  assert.deepEqual(await Promise.all([ask(), ask()]), [
    [503, down],
    [503, down],
  ])
  await testDb.owner.query('rollback')
  assert.deepEqual(await ask(), [200, WELL])
})

test('health says when the database can no longer write', async () => {
  const server = await openServer()
  const { rows } = await testDb.owner.query<{ nama: string }>('select current_database() as nama')
  await withClient(server.nodes[0], (admin) =>
    admin.query(`alter role setara_publik in database ${rows[0]?.nama} set temp_file_limit = 0`),
  )
  const db = openDatabase(roleUrls(testDb.url), { petugas: 1, pekerja: 1, publik: 1 })
  const health = await createHealthCheck({ db, config })()
  await db.close()
  await server.close()
  assert.deepEqual(health, { ...WELL, ruang: false })
})

test('every pool gives up a connection that is silent while it is lent, and none that is idle', async () => {
  for (const pool of Object.values(testDb.db.pools)) {
    const client = await pool.connect()
    const socket = client.connection.stream
    assert.ok(socket instanceof Socket)
    const whileLent = socket.timeout ?? 0
    client.release()
    assert.ok(whileLent >= 10_000)
    assert.equal(socket.timeout, 0)
    socket.emit('timeout')
    assert.ok(socket.destroyed)
  }
})

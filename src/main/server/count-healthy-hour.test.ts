import assert from 'node:assert/strict'
import { tmpdir } from 'node:os'
import { after, beforeEach, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  describeOwnRilis,
  findUpgradeMoment,
  recordRilisStart,
  refuseNewerRegister,
} from '../../platform/db/installation/rilis.ts'
import { roleUrls } from '../../platform/db/prepare-database.ts'
import { createLog } from '../adapters/log.ts'
import { readOwnMigrations } from '../assembly/setara.ts'
import { readConfig } from '../settings/config.ts'
import { createMinuteCounter } from './count-healthy-hour.ts'

// server.long.test.ts has the start of a server, and the refusal by a command.
const testDb = await createTestDatabase()
const { db, owner } = testDb
after(() => testDb.close())

const own = describeOwnRilis(readOwnMigrations())
const older = { ...own, versi: '0.9.1' }
const config = readConfig({ SETARA_DATA: tmpdir() })
const count = createMinuteCounter({ config, db, log: createLog('silent'), urls: roleUrls(testDb.url) })
const readMinutes = async () => (await owner.query('select menit_sehat from rilis')).rows[0].menit_sehat

async function countNextMinute() {
  await owner.query(`update rilis set dihitung = dihitung - interval '1 minute'`)
  return count()
}

beforeEach(async () => {
  await owner.query('delete from rilis')
  await recordRilisStart(owner, own)
})

test('an older release is refused after the sixtieth healthy minute, also across a restart', async () => {
  await owner.query('update rilis set menit_sehat = 58')
  assert.equal(await countNextMinute(), false)
  await refuseNewerRegister(owner, older)
  await recordRilisStart(owner, own)
  assert.equal(await countNextMinute(), true)
  await assert.rejects(refuseNewerRegister(owner, older), /lebih baru daripada program ini, 0\.9\.1/)
  await assert.rejects(refuseNewerRegister(owner, { ...own, migrasi: '0393-umur-tertua' }))
  await refuseNewerRegister(owner, own)
  await owner.query(`update rilis set versi = versi || '-rc.1'`)
  await refuseNewerRegister(owner, own)
  await refuseNewerRegister(owner, { versi: '10.0.0', migrasi: '9000-nanti' })
})

test('an upgrade that failed long ago does not lock out the release that took over again', async () => {
  await owner.query(
    `update rilis set mulai = now() - interval '30 days', dihitung = now() - interval '30 days'`,
  )
  await refuseNewerRegister(owner, older)
})

test('a release that has been healthy starts also where nothing can be written', async (t) => {
  await countNextMinute()
  await owner.query('begin')
  t.after(() => owner.query('rollback'))
  await recordRilisStart(owner, own)
  assert.deepEqual((await owner.query('select pg_current_xact_id_if_assigned() as id')).rows, [{ id: null }])
})

test('two servers count a minute once', async () => {
  await countNextMinute()
  await count()
  assert.equal(await readMinutes(), 1)
})

test('a minute in which the site is not healthy does not count', async (t) => {
  await owner.query(`update migrasi set nama = 'hilang' where nama = $1`, [own.migrasi])
  t.after(() => owner.query(`update migrasi set nama = $1 where nama = 'hilang'`, [own.migrasi]))
  await countNextMinute()
  assert.equal(await readMinutes(), 0)
})

test('an upgrade dates from the attempt that became healthy, and a restart does not move it', async () => {
  const restartLater = async () => {
    await owner.query(`update rilis set mulai = '2020-06-01T00:00:00Z'`)
    await recordRilisStart(owner, own)
    await countNextMinute()
    return (await findUpgradeMoment(owner))?.getUTCFullYear()
  }
  assert.equal(await findUpgradeMoment(owner), null)
  assert.notEqual(await restartLater(), 2020)
  assert.equal(await restartLater(), 2020)
})

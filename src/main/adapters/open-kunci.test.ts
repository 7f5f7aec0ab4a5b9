import assert from 'node:assert/strict'
import { chmodSync, cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { actor } from '../../../test/support/regency.ts'
import { runTx } from '../../platform/db/transaction.ts'
import { addKey, dropOldKeks } from '../../platform/keys/key-file.ts'
import { type Keystore, openKeystore } from '../../platform/keys/keys.ts'
import { getInstallationKey } from '../../platform/keys/keys-store.ts'
import { refuseOldKeks, rewrapNext } from '../../platform/keys/rewrap.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { secretOf } from '../../measures/indikator/count-indikator.ts'
import { openFittingKeys } from './open-kunci.ts'

const testDb = await createTestDatabase()
const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
after(async () => {
  await testDb.close()
  rmSync(home, { recursive: true })
})
const own = join(home, 'kunci')
const refused = (pattern: RegExp) => (error: unknown) =>
  error instanceof LaunchProblem && pattern.test(error.message) && error.langkah.includes('cadangan')

test('a new database stores the fingerprints of its keys, and recognises the keys later', async () => {
  const made = await openFittingKeys(testDb.db, own)
  const again = await openFittingKeys(testDb.db, own)
  assert.deepEqual(again.fingerprints(), made.fingerprints())
})

test('after the master key was replaced, an old copy of the key folder opens no file, PIN or password', async () => {
  const before = await openFittingKeys(testDb.db, own)
  const stolen = join(home, 'curian')
  cpSync(own, stolen, { recursive: true })
  const version = addKey(own, 'kek')
  await runTx(testDb.db, actor('sistem'), (tx) => rewrapNext({ tx, keystore: openKeystore(own) }, null))
  await refuseOldKeks(testDb.owner, version)
  dropOldKeks(own, version)
  const now = await openFittingKeys(testDb.db, own)
  const secretsOf = (keystore: Keystore) => [
    keystore.blindIndex('pin', '482913'),
    keystore.sharedKey('isi berkas', 'surat').export(),
    keystore.sharedKey('sandi', '').export(),
    // with other record keys, the same people would get new noise to average
    secretOf({ keystore }).export(),
  ]
  assert.deepEqual(secretsOf(now), secretsOf(before), 'for us nothing has changed')
  for (const [n, secret] of secretsOf(openKeystore(stolen)).entries())
    assert.notDeepEqual(secret, secretsOf(now)[n], 'the folder alone is not enough')
  await assert.rejects(
    runTx(testDb.db, actor('sistem'), (tx) => getInstallationKey({ tx, keystore: openKeystore(stolen) })),
    /KEK versi 2 tidak ada/,
    'nor with a new copy of the database',
  )
})

test('a missing key folder gives an error, and no new key is created', async () => {
  const lost = mkdtempSync(join(home, 'hilang-'))
  await assert.rejects(openFittingKeys(testDb.db, lost), refused(/kosong/))
  assert.deepEqual(readdirSync(lost), [])
})

test('the keys of another database are refused', async () => {
  const other = await createTestDatabase()
  const foreign = join(home, 'lain')
  try {
    await openFittingKeys(other.db, foreign)
  } finally {
    await other.close()
  }
  await assert.rejects(openFittingKeys(testDb.db, foreign), refused(/bukan kunci basis data ini/))
})

test('key files that other users can read are refused, with what to do', async () => {
  chmodSync(join(own, 'induk'), 0o644)
  await assert.rejects(openFittingKeys(testDb.db, own), refused(/chmod 600/))
  chmodSync(join(own, 'induk'), 0o600)
  await openFittingKeys(testDb.db, own)
})

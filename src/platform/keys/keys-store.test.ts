import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { type Actor, runTx } from '../db/transaction.ts'
import { uuidFrom } from '../lib/uuid.ts'
import { type Keystore, openKeystore } from './keys.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { addKey, dropOldKeks } from './key-file.ts'
import { refuseOldKeks, rewrapNext } from './rewrap.ts'
import {
  checkKeys,
  createSubjectKeys,
  eraseSubject,
  getSubjectKey,
  type KeyAct,
  openSubjectKeys,
} from './keys-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const keystore = createKeystoreForTest()
const siti = uuidFrom('Siti Aminah')
const joko = uuidFrom('Joko Susilo')
const operator: Actor = {
  petugas_id: uuidFrom('Rina'),
  peran: 'operator_desa',
  tugas: [],
  kabkota: '3201',
  desa: '',
}
const sistem: Actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' }
const run = <T>(actor: Actor, fn: (act: KeyAct) => Promise<T>) =>
  runTx(testDb.db, actor, (tx) => fn({ tx, keystore }))

test('a key created in one transaction can be used in the next, but only within its region', async () => {
  const cell = { table: 'individu', column: 'nik_enc', id: siti }
  const sealed = await run(operator, async (act) => {
    const keys = await createSubjectKeys(act, [
      { subject_id: siti, kode_kabkota: '3201' },
      { subject_id: joko, kode_kabkota: '3201' },
    ])
    const key = keys.get(siti)
    assert.ok(key)
    return keystore.encryptField(key, cell, '3201015505900001')
  })
  const text = await run(operator, async (act) =>
    keystore.decryptField(await getSubjectKey(act, siti), cell, sealed),
  )
  assert.equal(text, '3201015505900001')
  const elsewhere = { ...operator, kabkota: '3202' }
  assert.equal((await run(elsewhere, (act) => openSubjectKeys(act, [siti, joko]))).size, 0)
  await assert.rejects(
    run(elsewhere, (act) => getSubjectKey(act, siti)),
    /no key/,
  )
})

test('nobody can create a key for another region, or a second one for the same subject', async () => {
  const foreign = [{ subject_id: uuidFrom('Made'), kode_kabkota: '5171' }]
  await assert.rejects(
    run(operator, (act) => createSubjectKeys(act, foreign)),
    { code: '42501' },
  )
  const again = [{ subject_id: siti, kode_kabkota: '3201' }]
  await assert.rejects(
    run(operator, (act) => createSubjectKeys(act, again)),
    { code: '23505' },
  )
})

test('an officer cannot destroy or change a key; the system can destroy it', async () => {
  await assert.rejects(
    run(operator, (act) => eraseSubject(act, joko)),
    { code: '42501' },
  )
  assert.equal(await run(sistem, (act) => eraseSubject(act, joko)), true)
  assert.equal((await run(sistem, (act) => openSubjectKeys(act, [joko]))).has(joko), false)
})

test('refuses key files that do not belong to the database', async () => {
  await run(sistem, checkKeys)
  await run(sistem, checkKeys)
  await assert.rejects(
    runTx(testDb.db, sistem, (tx) => checkKeys({ tx, keystore: createKeystoreForTest() })),
    /bukan kunci basis data ini/,
  )
})

test('the master key is replaced while others work; then older copies of the keys can’t be opened any more', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
  const dir = mkdtempSync(join(tmpdir(), 'setara-kunci-'))
  after(() => rmSync(dir, { recursive: true, force: true }))
  const old = openKeystore(dir)
  const sealed = new Map<string, Buffer>()
  const cellOf = (id: string) => ({ table: 'individu', column: 'fakta_enc', id })
  const write = (ks: Keystore, names: readonly string[]) =>
    runTx(testDb.db, operator, async (tx) => {
      const subjects = names.map((nama) => ({ subject_id: uuidFrom('ganti', nama), kode_kabkota: '3201' }))
      const keys = await createSubjectKeys({ tx, keystore: ks }, subjects)
      for (const { subject_id } of subjects) {
        const key = keys.get(subject_id)
        if (key) sealed.set(subject_id, ks.encryptField(key, cellOf(subject_id), `isi ${subject_id}`))
      }
    })
  // a write that runs meanwhile adds its names before it commits
  const readAll = (ks: Keystore, written = [...sealed]) =>
    runTx(testDb.db, operator, async (tx) => {
      for (const [id, text] of written)
        assert.equal(
          ks.decryptField(await getSubjectKey({ tx, keystore: ks }, id), cellOf(id), text),
          `isi ${id}`,
        )
    })
  await testDb.owner.query('delete from keys.subject_key')
  await write(old, ['Siti', 'Joko'])
  const { rows: copy } = await testDb.owner.query('select * from keys.subject_key')
  assert.equal(addKey(dir, 'kek'), 2)
  const fresh = openKeystore(dir)
  const rewrap = () => runTx(testDb.db, sistem, (tx) => rewrapNext({ tx, keystore: fresh }, null))
  const [, first] = await Promise.all([write(fresh, ['Made']), rewrap(), readAll(old)])
  assert.deepEqual(first, { last: null, jumlah: 2 })
  await readAll(old)
  await write(old, ['Ujang'])
  await assert.rejects(refuseOldKeks(testDb.owner, 2), { constraint: 'keys_kek' }, 'one key would be lost')
  assert.equal((await rewrap()).jumlah, 1, 'what the old program has written since')
  await refuseOldKeks(testDb.owner, 2)
  await assert.rejects(write(old, ['Wayan']), { constraint: 'keys_kek' }, 'no other may come')
  t.mock.timers.tick(5_000)
  await write(old, ['Wayan'])
  await Promise.all([readAll(old), readAll(fresh)])

  dropOldKeks(dir, 2)
  const now = openKeystore(dir)
  await readAll(now)
  assert.equal(copy.length, 2)
  for (const row of copy) {
    assert.ok(old.openSubjectKey(row), 'the copy was good')
    assert.throws(() => now.openSubjectKey(row), /KEK versi 1 tidak ada/)
  }
})

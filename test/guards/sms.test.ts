import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { senderIndex } from '../../src/core/kabar/sms-target.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency } from '../support/regency.ts'
import { assertGuard, DENIED, direct, policyPart, type Sql } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const warga = actor('warga')
const sistem = actor('sistem')

/** A conversation that ends at `kedaluwarsa`. */
function dialog(nomor: string, kedaluwarsa: string): Sql {
  return [
    `insert into sms_dialog (pengirim_bi, urutan, wrapped, kek_version, isi_enc, kedaluwarsa)
     values ($1, 1, $2, 1, 'x', $3)`,
    senderIndex(regency.setara.keystore, nomor),
    Buffer.alloc(40),
    kedaluwarsa,
  ]
}

const LATER = '2026-11-11T00:00:00Z'

test('only citizens can use a conversation, no other role', async () => {
  const other = { ...warga, peran: 'operator_desa' }
  await assertGuard(
    testDb,
    () => direct(testDb, other, [dialog('62800000001', LATER)]),
    DENIED,
    await policyPart(testDb, 'sms_dialog', 'warga', /\(?peran_sesi\(\) = 'pembuat'(::text)?\)?/),
  )
})

test('an officer who claims to be a citizen cannot use it either', async () => {
  const officer = { ...warga, petugas_id: regency.petugas.rina }
  await assertGuard(
    testDb,
    () => direct(testDb, officer, [dialog('62800000002', LATER)]),
    DENIED,
    await policyPart(testDb, 'sms_dialog', 'warga', /\(?num_nulls\(petugas_sesi\(\)\) = 1\)?/),
  )
})

test('the system deletes expired conversations, and no others', async () => {
  const clear: Sql = ['delete from sms_dialog']
  await direct(testDb, warga, [dialog('62800000003', '2026-11-10T01:00:00Z'), dialog('62800000004', LATER)], {
    keep: true,
  })
  assert.deepEqual(await direct(testDb, sistem, [clear]), [1])
  await testDb.owner.query('alter policy usang on sms_dialog using (true)')
  assert.deepEqual(await direct(testDb, sistem, [clear]), [2], 'without the guard all would go')
})

test('the public role cannot stop anybody’s notices', async () => {
  await assert.rejects(testDb.db.publik.query(`select berhenti_sms('x')`), DENIED)
})

test('the public role cannot change the language of anybody’s notices', async () => {
  await assert.rejects(testDb.db.publik.query(`select pilih_bahasa('x', 'en')`), DENIED)
})

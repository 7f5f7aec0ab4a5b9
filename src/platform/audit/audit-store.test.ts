import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as guard from '../../../test/guards/guard.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import type { Role } from '../db/schema/roles.ts'
import type { Actor } from '../db/transaction.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { createSubjectKeys, eraseSubject } from '../keys/keys-store.ts'
import { uuidFrom } from '../lib/uuid.ts'
import { runAct } from './act.ts'
import { commit, type AuditEntry, NASIONAL } from './entry.ts'
import { findAuditBySubject, openAudit, recordAudit, recordAuditBulk } from './audit-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
await testDb.setJam('2026-11-10T09:00:00+07:00')
const setara = { db: testDb.db, keystore: createKeystoreForTest() }
const rina: Actor = {
  petugas_id: uuidFrom('Rina'),
  peran: 'operator_desa',
  tugas: [],
  kabkota: '3201',
  desa: '',
}
const sistem: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '*',
  desa: '',
  dasar: 'SK 1/2026',
}
const siti = uuidFrom('Siti Aminah')
const entry: AuditEntry = {
  jenis: 'usulan.submit',
  kode_kabkota: '3201',
  subject_id: siti,
  isi: { catatan: 'Siti Aminah, 3201015505900001' },
}

await runAct(setara, rina, (act) => createSubjectKeys(act, [{ subject_id: siti, kode_kabkota: '3201' }]))
await runAct(setara, rina, (act) => recordAudit(act, entry))

test('an entry says who, when and what; personal content is not readable in the table', async () => {
  await runAct(setara, rina, async (act) => {
    const [row] = await findAuditBySubject(act, siti)
    assert.ok(row)
    assert.equal(row.petugas_id, rina.petugas_id)
    assert.equal(row.isi, null)
    assert.doesNotMatch(JSON.stringify(row) + row.isi_enc?.toString('latin1'), /Aminah|3201015505900001/)
    const opened = await openAudit(act, row)
    assert.ok(opened)
    assert.match(opened.payload, /"catatan":"Siti Aminah, 3201015505900001"/)
    assert.match(
      opened.payload,
      new RegExp(`"petugas":"${act.keystore.petugasPseudonym(rina.petugas_id ?? '', 2026)}"`),
    )
    assert.ok(row.komitmen.equals(commit(opened.salt, opened.payload)))
  })
})

test('an act that is about no person is stored unencrypted, with the decree that the system acts under', async () => {
  const audit_id = await runAct(setara, sistem, (act) =>
    recordAudit(act, {
      jenis: 'jendela.open',
      kode_kabkota: NASIONAL,
      subject_id: null,
      isi: { kegiatan: 'usulan' },
    }),
  )
  const { rows } = await testDb.owner.query('select isi, isi_enc from audit where audit_id = $1', [audit_id])
  assert.equal(JSON.parse(rows[0].isi).dasar, 'SK 1/2026')
  assert.equal(rows[0].isi_enc, null)
})

test('an act that fails leaves no entry', async () => {
  const count = () => testDb.owner.query('select from audit').then((result) => result.rowCount)
  const before = await count()
  await assert.rejects(
    runAct(setara, rina, async (act) => {
      await recordAudit(act, entry)
      throw new Error('the act fails after its entry')
    }),
  )
  assert.equal(await count(), before)
})

test('a thousand entries in one statement keep their order, and each has its own content', async () => {
  const many = Array.from({ length: 1000 }, (_, at) => ({ ...entry, jenis: 'uji.many', isi: { at } }))
  await runAct(setara, rina, (act) => recordAuditBulk(act, many))
  await runAct(setara, rina, async (act) => {
    const rows = (await findAuditBySubject(act, siti)).filter((row) => row.jenis === 'uji.many')
    for (const at of [0, 999]) {
      const row = rows[at]
      assert.ok(row)
      assert.match((await openAudit(act, row))?.payload ?? '', new RegExp(`"isi":{"at":${at}}`))
    }
    assert.equal(new Set(rows.map((row) => row.komitmen.toString('hex'))).size, 1000)
  })
})

test('the same id is not written twice', async () => {
  const once = { ...entry, audit_id: uuidFrom('once') }
  await runAct(setara, rina, (act) => recordAudit(act, once))
  await assert.rejects(
    runAct(setara, rina, (act) => recordAudit(act, once)),
    { code: '23505' },
  )
})

/**
 * Runs SQL directly as an application role in the scope of a session, without using the program's code. Returns the
 * number of rows.
 */
async function direct(
  role: Role,
  statement: string,
  scope: Partial<Actor> = {},
): Promise<number | undefined> {
  return (await guard.direct(testDb, { ...rina, ...scope }, [[statement]], { role }))[0]
}

const update = `update audit set jenis = 'usulan.lain'`

for (const role of ['setara_petugas', 'setara_pekerja'] as const) {
  for (const statement of [
    update,
    'delete from audit',
    'truncate audit',
    'delete from audit_2026',
    'drop table audit',
  ]) {
    test(`${role} may not: ${statement}`, async () => {
      await assert.rejects(direct(role, statement), { code: '42501' })
    })
  }
}

test('the refusals above come from grants and policies: when the owner adds both, the same statement changes rows', async () => {
  await testDb.owner.query('grant update on audit to setara_petugas')
  await testDb.owner.query('create policy bocor on audit for update using (true)')
  assert.ok(Number(await direct('setara_petugas', update)) > 0)
  await testDb.owner.query('drop policy bocor on audit')
  await testDb.owner.query('revoke update on audit from setara_petugas')
  await assert.rejects(direct('setara_petugas', update), { code: '42501' })
})

const values = {
  audit_id: `gen_random_uuid()`,
  jenis: `'usulan.submit'`,
  waktu: 'jam()',
  petugas_id: `'${rina.petugas_id}'`,
  peran: `'operator_desa'`,
  komitmen: `sha256('x')`,
  isi: `'{}'`,
  periode: `to_char(jam() at time zone 'Asia/Jakarta', 'YYYY-MM')`,
  kode_kabkota: `'3201'`,
}
const insert = (change: Partial<typeof values>) => {
  const all = { ...values, ...change }
  return `insert into audit (${Object.keys(all).join()}) values (${Object.values(all).join()})`
}

test('accepts a correct entry by direct SQL', async () => {
  assert.equal(await direct('setara_petugas', insert({})), 1)
  const nobody = { petugas_id: null, peran: 'pembuat' }
  assert.equal(await direct('setara_petugas', insert({ petugas_id: 'null', peran: `'pembuat'` }), nobody), 1)
})

const forged: [string, Partial<typeof values>][] = [
  ['in the name of another officer', { petugas_id: `'${uuidFrom('Budi')}'` }],
  ['in nobody’s name', { petugas_id: 'null' }],
  ['in another role', { peran: `'kepala_opd'` }],
  ['a quarter of an hour ago', { waktu: `jam() - interval '901 seconds'` }],
  ['in the future', { waktu: `jam() + interval '61 seconds'` }],
  ['in another region', { kode_kabkota: `'3202'` }],
  ['of the nation', { kode_kabkota: `'0000'` }],
]
for (const [name, change] of forged) {
  test(`an entry ${name} is refused`, async () => {
    await assert.rejects(direct('setara_petugas', insert(change)), { code: '42501' })
  })
}

test('refuses an entry in a month other than its own', async () => {
  const refusal = { code: '23514', constraint: 'audit_periode' }
  await assert.rejects(direct('setara_petugas', insert({ periode: `'2020-01'` })), refusal)
})

test('the refusals above come from the policy: without it the same entries are accepted', async () => {
  await testDb.owner.query('alter table audit disable row level security')
  for (const [, change] of forged) {
    assert.equal(await direct('setara_petugas', insert(change)), 1)
  }
  await testDb.owner.query('alter table audit enable row level security')
})

test('entries of another region are not visible, and without a scope none are', async () => {
  assert.equal(await direct('setara_petugas', 'select from audit', { kabkota: '3202' }), 0)
  assert.equal(await direct('setara_pekerja', 'select from audit', { kabkota: '' }), 0)
})

test('erasure: payload and commitment of a person can no longer be decrypted, the rows stay', async () => {
  const before = await testDb.owner.query('select from audit where subject_id = $1', [siti])
  await runAct(setara, sistem, (act) => eraseSubject(act, siti))
  await runAct(setara, sistem, async (act) => {
    const rows = await findAuditBySubject(act, siti)
    assert.equal(rows.length, before.rowCount)
    for (const row of rows.slice(0, 5)) assert.equal(await openAudit(act, row), null)
    await assert.rejects(recordAudit(act, entry), /no key/)
  })
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../test/support/database.ts'
import { uuidFrom } from '../lib/uuid.ts'
import { insertReturning, insertRows } from './insert-rows.ts'
import { type Actor, runTx } from './transaction.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const sistem: Actor = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' }

const text = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 12 }).filter((one) => !one.includes('\0'))
const maybe = <T>(one: fc.Arbitrary<T>) => fc.option(one, { nil: null, freq: 3 })
const bytes = fc.uint8Array({ minLength: 1, maxLength: 8 }).map((list) => Buffer.from(list))
const individu = fc.record({
  nama_lengkap: text,
  nama_norm: maybe(text),
  kunci_cari: maybe(fc.array(fc.integer(), { minLength: 1, maxLength: 3 })),
  tanggal_lahir: fc.constantFrom(null, '1961-08-17', '2026-02-28'),
  nik_bi: maybe(bytes),
  nama_ibu_kandung_bi: maybe(fc.array(bytes, { minLength: 1, maxLength: 2 })),
  versi: fc.integer({ min: 1, max: 89 }),
  fakta_enc: bytes,
  created_at: fc.constantFrom(new Date('2026-11-10T02:00:00Z'), new Date('2026-11-10T02:00:00.123Z')),
})
const COMMON = {
  kode_desa: '3201011001',
  sumber: 'warga',
  tanggal_sumber: '2026-11-01',
  kode_kabkota: '3201',
}

test('any values read back unchanged, from one row or many', async () => {
  let round = 0
  await fc.assert(
    fc.property(fc.array(individu, { minLength: 1, maxLength: 6 }), async (list) => {
      round += 1
      const rows = list.map((row, at) => ({
        individu_id: uuidFrom(String(round), String(at)),
        ...row,
        ...COMMON,
      }))
      const found = await runTx(testDb.db, sistem, async (tx) => {
        assert.equal(await insertRows(tx, 'individu', rows), rows.length)
        const names = Object.keys(rows[0] ?? {}).map((name) => sql.ref(name))
        return (
          await sql<object>`select ${sql.join(names)} from individu
          where individu_id = any (${rows.map((row) => row.individu_id)}::uuid[])`.execute(tx)
        ).rows
      })
      const byId = (all: readonly object[]) => new Map(all.map((row) => [Object.values(row)[0], row]))
      assert.deepEqual(byId(found), byId(rows))
    }),
    { numRuns: 30, seed: 5 },
  )
})

const keyRow = (name: string) => ({
  subject_id: uuidFrom(name),
  wrapped: Buffer.alloc(40),
  kek_version: 1,
  kode_kabkota: '3201',
})

test('an existing row is not changed, and only written rows are returned', async () => {
  const kabar = ['a', 'b'].map(keyRow)
  const write = (rows: readonly object[]) =>
    runTx(testDb.db, sistem, (tx) =>
      insertReturning<{ subject_id: string }>(tx, 'keys.subject_key', rows, 'subject_id', sql`do nothing`),
    )
  assert.deepEqual(await write(kabar.slice(0, 1)), [{ subject_id: uuidFrom('a') }])
  assert.deepEqual(await write(kabar), [{ subject_id: uuidFrom('b') }])
  assert.deepEqual(await write([]), [])
})

test('a value in the conflict clause stays apart from those of the rows', async () => {
  const keys = ['c', 'd'].map(keyRow)
  const conflict = sql`(subject_id, kode_kabkota) do update set kek_version = ${7}`
  const write = (rows: readonly object[]) =>
    runTx(testDb.db, sistem, (tx) => insertReturning(tx, 'keys.subject_key', rows, 'kek_version', conflict))
  assert.deepEqual(await write(keys.slice(0, 1)), [{ kek_version: 1 }])
  assert.deepEqual(await write(keys), [{ kek_version: 7 }, { kek_version: 1 }])
})

test('the error names a column that the table does not have', async () => {
  const wrong = runTx(testDb.db, sistem, (tx) =>
    insertRows(tx, 'individu', [{ nama: 'Siti' }, { nama: 'Joko' }]),
  )
  await assert.rejects(wrong, /individu has no column nama/)
})

import assert from 'node:assert/strict'
import pg from 'pg'
import type { Tx } from '../../../src/platform/db/transaction.ts'
import { openKysely } from '../../../src/platform/db/pool.ts'
import { transact } from '../../../src/platform/db/transact.ts'
import { type Answer, answerOf } from '../../../src/benefits/program/rules/answer.ts'
import { findKnown } from '../../../src/benefits/program/facts/known.ts'
import { PROGRAMS } from '../../../src/core/aturan/load-programs.ts'
import { createTestDatabase } from '../database.ts'
import { DROP_PROOFS, KEYSTORE } from '../measures/population.ts'
import { familyId, type MadeFamily, PERIODE, writeFamilies } from './families.ts'

/** A database in which made-up families exist for the length of one question. */
export async function openFamilies() {
  const testDb = await createTestDatabase()
  const pool = new pg.Pool({ connectionString: testDb.url('setara_migrasi'), max: 1 })
  // the database may be dropped before the server has seen the end of the connection
  pool.on('connect', (client) => client.on('error', () => {}))
  const owner = openKysely(pool)
  await testDb.owner.query(DROP_PROOFS)
  return {
    /** Runs a question about these families in a transaction that is rolled back. */
    async among<T>(families: readonly MadeFamily[], ask: (tx: Tx) => Promise<T>): Promise<T> {
      const answers: T[] = []
      const enough = new Error('rolled back')
      const run = transact(owner, async (tx) => {
        await writeFamilies(tx, KEYSTORE, families)
        answers.push(await ask(tx))
        throw enough
      })
      await assert.rejects(run, enough)
      const [answer] = answers
      assert.ok(answer)
      return answer
    },
    async close() {
      await owner.destroy()
      await testDb.close()
    },
  }
}

/** `PKH <id>` → the answer, as one family is asked. */
export async function askEach(tx: Tx, families: readonly MadeFamily[]): Promise<Map<string, Answer>> {
  const found = new Map<string, Answer>()
  for (const { nama } of families) {
    const known = await findKnown(
      { tx, keystore: KEYSTORE },
      { keluarga_id: familyId(nama), kode_kabkota: '3201' },
      PERIODE,
    )
    if (!known) continue
    for (const one of PROGRAMS.filter(({ berlaku }) => berlaku.dari <= PERIODE)) {
      if (!one.isPersonal)
        found.set(`${one.program} ${familyId(nama)}`, answerOf(one, known, known.kode_desa))
      else
        for (const [id, individu] of known.people)
          found.set(`${one.program} ${id}`, answerOf(one, { ...known, individu }, known.kode_desa))
    }
  }
  return found
}

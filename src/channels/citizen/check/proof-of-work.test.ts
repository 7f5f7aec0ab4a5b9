import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { SharedCounts } from '../../../platform/http/shared-count.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { createCountExchange } from '../../../platform/http/shared-count-store.ts'
import { createKeystoreForTest } from '../../../../test/support/keystore.ts'
import { LOWEST_BITS, HIGHEST_BITS, bitsOf, ProofOfWork } from './proof-of-work.ts'

const SUBJECT = ['10.0.0', '3201011001', 'sariyem', '1961-08-17']

/** Does the same work as proof-of-work.js. */
export function solve(tugas: string): string {
  const bits = Number(tugas.split('.')[1])
  for (let n = 0; ; n += 1)
    if (Math.clz32(createHash('sha256').update(`${tugas}.${n}`).digest().readUInt32BE(0)) >= bits)
      return String(n)
}

test('finished work is accepted once, by any process with the same keys, only for this question and this asker', () => {
  const keystore = createKeystoreForTest()
  const [here, there] = [
    new ProofOfWork(keystore, createSharedCountsForTest()),
    new ProofOfWork(keystore, createSharedCountsForTest()),
  ]
  const tugas = here.ask(SUBJECT, 8)
  const jawaban = solve(tugas)
  assert.ok(there.isDone(tugas, jawaban, SUBJECT))
  assert.ok(!there.isDone(tugas, jawaban, SUBJECT), 'twice')
  for (const [at, other] of ['10.0.1', '3201011002', 'wagiman', '1961-08-18'].entries())
    assert.ok(!here.isDone(tugas, jawaban, SUBJECT.with(at, other)), other)
  assert.ok(
    !new ProofOfWork(createKeystoreForTest(), createSharedCountsForTest()).isDone(tugas, jawaban, SUBJECT),
    'keys of others',
  )
})

test("work used in one process can't be used in another, after the second that they need to share counts", async () => {
  const testDb = await createTestDatabase()
  after(() => testDb.close())
  const keystore = createKeystoreForTest()
  const exchange = createCountExchange(testDb.db.publik)
  const countsList = [1, 2].map(() => new SharedCounts({ secret: 'sama', exchange, onEvent: assert.fail }))
  const [here, there] = countsList.map((sharedCounts) => new ProofOfWork(keystore, sharedCounts))
  const tugas = here?.ask(SUBJECT, 8) ?? ''
  const jawaban = solve(tugas)
  assert.ok(here?.isDone(tugas, jawaban, SUBJECT))
  for (const sharedCounts of countsList) await sharedCounts.exchange()
  assert.ok(!there?.isDone(tugas, jawaban, SUBJECT))
})

test('refused: no work, a wrong number, an easier task that the asker made, and a task that is eleven minutes old', () => {
  let now = 1_000_000
  const kerja = new ProofOfWork(
    createKeystoreForTest(),
    createSharedCountsForTest(() => now),
    () => now,
  )
  const tugas = kerja.ask(SUBJECT, 12)
  const jawaban = solve(tugas)
  const wrong = String(Number(jawaban) + 1)
  assert.ok(!kerja.isDone(tugas, '', SUBJECT))
  assert.ok(!kerja.isDone(tugas, wrong, SUBJECT))
  const [habis, , ...rest] = tugas.split('.')
  assert.ok(!kerja.isDone([habis, '0', ...rest].join('.'), '0', SUBJECT))
  for (const odd of ['', '.', '...', 'x', 'a.b.c.d']) assert.ok(!kerja.isDone(odd, '0', SUBJECT))
  now += 10 * 60_000
  assert.ok(!kerja.isDone(tugas, jawaban, SUBJECT))
  now -= 1
  assert.ok(kerja.isDone(tugas, jawaban, SUBJECT))
})

test('more questions need more work, up to a limit that an old telephone can do', () => {
  assert.deepEqual([1.01, 1.99, 2, 3.99, 4, 8, 1e9, Infinity].map(bitsOf), [16, 16, 17, 17, 18, 18, 18, 18])
  assert.ok(LOWEST_BITS < HIGHEST_BITS)
})

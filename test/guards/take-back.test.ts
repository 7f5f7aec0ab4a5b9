import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { TAKE_BACK } from '../../src/core/perkara/undo/standing.ts'
import { createCase, paraf, step } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency } from '../support/regency.ts'
import { assertGuard, attemptStep, constraint, direct, missingKey, stepOf, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

/** A withdrawal that is taken back to `layak`, where this proposal has never been. */
const { perkara_id } = await createCase(regency, 'Bu Melompat', 'ditarik')
const JUMP = {
  ...stepOf({ tindakan: 'withdrawUsulan', jalur: 'desa', dari: 'layak', peran: 'operator_desa' }),
  tindakan: TAKE_BACK,
  dari: 'ditarik',
  ke: 'layak',
  beralasan: 'kata',
} as const

test('a take-back leads only to a status that the case has had', async () => {
  const attempt = attemptStep(regency, perkara_id, JUMP, actor('rina'), { urutan_pulih: 1 })
  await assertGuard(
    testDb,
    attempt,
    missingKey('peristiwa_pulih'),
    await constraint(testDb, 'peristiwa', 'peristiwa_pulih'),
  )
})

test('a take-back names the step that it restores', async () => {
  const attempt = attemptStep(regency, perkara_id, JUMP, actor('rina'))
  await assertGuard(
    testDb,
    attempt,
    unfit('peristiwa_ditarik'),
    await constraint(testDb, 'peristiwa', 'peristiwa_ditarik'),
  )
})

test('a verifier deletes only their own initials, and none that a step has used', async () => {
  const waiting = await createCase(regency, 'Bu Tanpa NIK', 'menunggu_nik')
  await paraf(regency, waiting.perkara_id, 'sri', 'acceptWithoutNik', 'lolos')
  assert.deepEqual(await direct(testDb, actor('budi'), [['delete from paraf']]), [0])
  assert.deepEqual(await direct(testDb, actor('sri'), [['delete from paraf']]), [1])
  await assert.rejects(direct(testDb, actor('sri'), [['update paraf set tindakan = tindakan']]), {
    code: '42501',
  })
  await step(regency, waiting.perkara_id, 'hendra', 'acceptWithoutNik', 'lolos')
  await assert.rejects(direct(testDb, actor('sri'), [['delete from paraf']]), missingKey('peristiwa_paraf'))
})

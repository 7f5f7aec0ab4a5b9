import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sealIndividu } from '../../src/core/penduduk/change-individu.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createRegency, createCitizen } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { individu_id } = await createCitizen(regency, 'Melati Sari')
const budi = actor('budi')

test('a sealed person has no search keys, whoever writes them', async () => {
  await act(regency, 'budi', (a) =>
    sealIndividu(a, { individu_id, sumber: 'petugas', tanggal_sumber: '2026-11-10' }),
  )
  const attempt = () =>
    direct(testDb, budi, [["update individu set kunci_cari = '{1}' where individu_id = $1", individu_id]])
  const check = 'individu_tersegel'
  await assertGuard(testDb, attempt, unfit(check), await constraint(testDb, 'individu', check))
})

test('the search works for the session’s regencies, and refuses any other', async () => {
  const ask = (kabkota: string, who = budi) =>
    direct(testDb, who, [["select * from cari_individu('{1}', '{1}', $1, 10, 10)", kabkota]])
  assert.deepEqual(await ask('3201'), [0])
  await assert.rejects(ask('3204'), DENIED)
  await assert.rejects(ask('3201', { ...budi, kabkota: '*' }), DENIED, 'the nation is the ministry’s')
  assert.deepEqual(await ask('3204', actor('ratna')), [0])
  await assert.rejects(
    testDb.db.publik.query("select * from cari_individu('{1}', '{1}', '3201', 10, 10)"),
    DENIED,
  )
})

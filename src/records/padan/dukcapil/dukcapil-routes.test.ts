import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import { act, actor, createRegency } from '../../../../test/support/regency.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { createApp } from '../../../platform/http/app.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { dukcapilRoutes } from './dukcapil-routes.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const YOHANA = '9171015505900013'
const yohana = orang('Yohana Wenda', { nik: YOHANA, kode_desa: '9171011001' })
await act(regency, 'sistem', (a) => createIndividuBulk(a, [yohana]))
const DUKCAPIL: Actor = { ...actor('wayan'), peran: 'dukcapil', tugas: [], kabkota: '*' }
const TOKENS = new Map([
  ['token-dukcapil-0001', DUKCAPIL],
  ['token-dukcapil-3201', { ...DUKCAPIL, kabkota: '3201' }],
  ['token-verifikator-1', actor('budi')],
])
const app: FastifyInstance = createApp({
  logger: pino({ level: 'silent' }),
  findActor: async (token) => TOKENS.get(token) ?? null,
  checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
  isDemo: true,
  proxies: 0,
  routes: [dukcapilRoutes(regency.setara)],
})
after(async () => {
  await app.close()
  await testDb.close()
})

async function tell(body: string, token = 'token-dukcapil-0001') {
  const headers = {
    'content-type': 'application/json',
    ...(token ? { authorization: `Bearer ${token}` } : {}),
  }
  const answer = await app.inject({ method: 'POST', url: '/dukcapil/perubahan', headers, body })
  return { status: answer.statusCode, body: answer.body }
}

/** The keys of the waiting jobs: a job's name, and whom it checks. */
async function listJobs(): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ key: string }>('select key from graphile_worker._private_jobs')
  return rows.map(({ key }) => key)
}
const CHECK_YOHANA = `pemadanan.periksa ${yohana.individu_id}`
beforeEach(() => testDb.owner.query('delete from graphile_worker._private_jobs'))

test('the registry reports a change, with the NIK as a JSON number: the person is checked again, with all digits', async () => {
  const answer = await tell(`{"NIK":[${YOHANA}]}`)
  assert.deepEqual(answer, { status: 202, body: '{"diterima":1}' })
  assert.deepEqual(await listJobs(), [CHECK_YOHANA])
  await tell(`{"NIK":["${YOHANA}"]}`)
  assert.deepEqual(await listJobs(), [CHECK_YOHANA], 'told twice before anybody asked, it is one asking')
})

test('the registry must not learn who is in our register: the answer is the same for unknown people', async () => {
  assert.deepEqual(await tell('{"NIK":[3201010101010001]}'), { status: 202, body: '{"diterima":1}' })
  assert.deepEqual(await listJobs(), [])
})

test('an office of one regency may report changes too, also about a person who lives elsewhere now', async () => {
  assert.equal((await tell(`{"NIK":[${YOHANA}]}`, 'token-dukcapil-3201')).status, 202)
  assert.deepEqual(await listJobs(), [CHECK_YOHANA])
})

test('only with the registry’s own token, and only for a valid list of NIKs', async () => {
  assert.equal((await tell(`{"NIK":[${YOHANA}]}`, '')).status, 401)
  assert.equal((await tell(`{"NIK":[${YOHANA}]}`, 'token-verifikator-1')).status, 403)
  const crowd = JSON.stringify({ NIK: Array.from({ length: 1001 }, () => YOHANA) })
  for (const body of [
    '',
    '[]',
    '{"NIK":"x"}',
    '{"NIK":[9.171015505900013e15]}',
    '{"NIK":[1',
    '{"NIK":[{}]}',
    crowd,
  ])
    assert.equal((await tell(body)).status, 422, body.slice(0, 40))
  assert.deepEqual(await listJobs(), [])
})

test('everything in the message except the NIKs is ignored', async () => {
  await tell(`{"NIK":[${YOHANA}],"RESPON":"Data Meninggal Dunia","status":"meninggal"}`)
  assert.deepEqual(await listJobs(), [CHECK_YOHANA])
  const { rows } = await testDb.owner.query('select status_padan, status_hidup from individu')
  assert.deepEqual(rows, [{ status_padan: 'belum_dicek', status_hidup: 'hidup' }])
})

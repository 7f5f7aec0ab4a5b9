import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { pino } from 'pino'
import { actor } from '../../../test/support/regency.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { createApp } from '../../platform/http/app.ts'
import { createCases, createPengesahanTest, freeze, print } from '../../../test/support/aid/pengesahan.ts'
import { pengesahanRoutes } from './pengesahan-routes.ts'

const { regency } = await createPengesahanTest()
const actors = new Map<string, Actor>([
  ['kepala-dinas-bogor', actor('hendra')],
  ['kepala-dinas-bandung', { ...actor('hendra'), kabkota: '3204' }],
])
const app = createApp({
  logger: pino({ level: 'silent' }),
  findActor: async (token) => actors.get(token) ?? null,
  checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
  routes: [pengesahanRoutes(regency.setara)],
  isDemo: false,
  proxies: 0,
})
after(() => app.close())

test('officers of the regency can download the letter after it was printed', async () => {
  await createCases(regency, ['Bu Sariyem', 'Pak Karto'])
  const { pengesahan_id } = await freeze(regency, 'November')
  const url = `/petugas/pengesahan/${pengesahan_id}/surat.pdf`
  const get = (token: string) =>
    app.inject({
      url,
      headers: { accept: 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
    })
  assert.equal((await get('')).statusCode, 401)
  const early = await get('kepala-dinas-bogor')
  assert.deepEqual([early.statusCode, early.json().code], [409, 'pengesahan.belum_dicetak'])
  const letter = await print(regency, pengesahan_id)
  const answer = await get('kepala-dinas-bogor')
  assert.equal(answer.headers['content-type'], 'application/pdf')
  assert.ok(answer.rawPayload.equals(letter))
  assert.equal((await get('kepala-dinas-bandung')).statusCode, 404)
})

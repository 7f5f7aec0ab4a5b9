import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOfficeApp } from '../../../../test/support/office-client.ts'
import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { addDesaRoutes } from './village-routes.ts'

test('a network that has used up its time for village searches must wait; others need not', async () => {
  const desa = new CariDesa(loadWilayah())
  const app = createOfficeApp((one) => addDesaRoutes(one, desa, 1))
  const ask = async (remoteAddress: string) =>
    (await app.inject({ method: 'POST', url: '/desa', payload: { cari: 'sukamaju' }, remoteAddress }))
      .statusCode
  assert.deepEqual(
    [await ask('203.0.113.7'), await ask('203.0.113.9'), await ask('203.0.114.7')],
    [200, 429, 200],
  )
})

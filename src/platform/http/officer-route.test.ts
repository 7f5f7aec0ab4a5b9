import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { h } from 'preact'
import { Type } from 'typebox'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, tokenOf } from '../../../test/support/office-client.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { bahasaShown } from '../lib/language.ts'
import { addFeaturePage, addOfficerRoute } from './officer-route.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const { setara } = await createRegency(testDb)

const preparedFor: string[] = []
const ROLE_CHECKS = {
  list: ['verifikator'],
  test: ({ actor }: { actor: { peran: string } }) => actor.peran === 'verifikator',
}

const app = createOfficeApp((scope) => {
  for (const [name, peran] of Object.entries(ROLE_CHECKS))
    addOfficerRoute(scope, setara, {
      path: `/petugas/${name}`,
      peran,
      query: Type.Object({ nomor: Type.Integer() }),
      async prepare({ request, query }) {
        preparedFor.push(request.actor?.peran ?? '')
        return query.nomor + 1
      },
      answer: async (_, { prepared }) => ({ name: 'a.csv', type: 'text/csv', body: String(prepared) }),
    })
  for (const [name, language] of Object.entries({ both: {}, one: { isIndonesian: true } } as const))
    addFeaturePage(scope, setara, {
      ...language,
      path: `/petugas/${name}`,
      peran: ['verifikator'],
      show: async (_, { context }) => h('p', null, `${context.bahasa} ${bahasaShown()}`),
    })
})
const ask = clientOf(app)

for (const name of Object.keys(ROLE_CHECKS))
  test(`a ${name} of roles refuses before anything is prepared, and a file is not cached`, async () => {
    preparedFor.length = 0
    assert.equal((await ask('', 'GET', `/petugas/${name}?nomor=1`)).statusCode, 401)
    assert.equal((await ask('hendra', 'GET', `/petugas/${name}?nomor=1`)).statusCode, 403)
    const { body, headers } = await ask('budi', 'GET', `/petugas/${name}?nomor=1`)
    assert.deepEqual([body, headers['cache-control'], preparedFor], ['2', 'no-store', ['verifikator']])
  })

test('a feature’s page is in the chosen language, unless it exists only in Indonesian', async () => {
  const headers = { cookie: `petugas=${tokenOf('budi')}; bahasa=en` }
  assert.match((await app.inject({ url: '/petugas/both', headers })).body, /<p>en en</)
  assert.match((await app.inject({ url: '/petugas/one', headers })).body, /<p>id id</)
})

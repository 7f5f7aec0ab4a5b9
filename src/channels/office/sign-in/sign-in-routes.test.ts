import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { Reader } from '../../../../test/support/browser.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { doorsOf } from '../../../../test/support/office-client.ts'
import { act, createRegency, type OfficerName, type Regency } from '../../../../test/support/regency.ts'
import { createApp } from '../../../platform/http/app.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { findSignedIn } from '../../../core/petugas/session-store.ts'
import { createToken, revokeToken } from '../../../core/petugas/token-store.ts'
import { invitationRoutes } from './invitation-routes.tsx'
import { signInRoutes } from './sign-in-routes.tsx'
import { tokenRoutes } from './token-routes.tsx'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
const tokenOf = (nama: OfficerName) =>
  act(regency, 'sistem', (a) => createToken(a, { petugas_id: regency.petugas[nama], hari: 1 }))
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  const asal = { origin: 'http://localhost', rpID: 'localhost' }
  const signIn = { ...regency.setara, asal, sharedCounts: createSharedCountsForTest() }
  app = createApp({
    logger: pino({ level: 'silent' }),
    findActor: (text, peran) => findSignedIn(testDb.db, text, peran),
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: false,
    proxies: 0,
    routes: [
      signInRoutes(signIn),
      tokenRoutes(signIn),
      invitationRoutes(signIn),
      doorsOf(regency),
      (server) => {
        server.get('/petugas/siapa', (request) => Promise.resolve(requireActor(request).peran))
        server.post('/petugas/siapa', (request) => Promise.resolve(requireActor(request).peran))
        server.get('/siapa', (request) => Promise.resolve(request.actor?.peran ?? 'publik'))
      },
    ],
  })
})
after(async () => {
  await app.close()
  await testDb.close()
})

test('a token opens a session in the browser, only for the officers’ pages; signing out ends it', async () => {
  const token = await tokenOf('rina')
  const rina = new Reader(app)
  assert.equal((await rina.get('/petugas/siapa')).statusCode, 401)
  assert.equal((await rina.post('/petugas/masuk/token', { token: `${token.slice(1)}x` })).statusCode, 422)
  assert.match((await rina.post('/petugas/masuk/token', { token: ` ${token} ` })).body, /Menunggu Anda/)
  assert.equal((await rina.get('/petugas/siapa')).body, 'operator_desa')
  assert.equal((await rina.get('/siapa')).body, 'publik')
  const cookie = rina.cookieHeader()
  assert.ok(!cookie.includes(token), 'the token itself is not in the browser')
  await rina.post('/petugas/keluar')
  assert.equal((await rina.get('/petugas/siapa')).statusCode, 401)
  const stolen = await app.inject({ url: '/petugas/siapa', headers: { cookie } })
  assert.equal(stolen.statusCode, 401, 'nor does the cookie work any more')
})

test('signing in again ends the browser’s earlier session, whoever had it, and no other browser’s', async () => {
  const token = await tokenOf('rina')
  const [shared, other] = [new Reader(app), new Reader(app)]
  for (const one of [shared, other]) await one.post('/petugas/masuk/token', { token })
  for (const next of [token, await tokenOf('budi')]) {
    const cookie = shared.cookieHeader()
    await shared.post('/petugas/masuk/token', { token: next })
    assert.equal((await app.inject({ url: '/petugas/siapa', headers: { cookie } })).statusCode, 401)
    for (const one of [shared, other]) assert.equal((await one.get('/petugas/siapa')).statusCode, 200)
  }
})

test('a request from another site is not signed in, whatever cookie it has, and it can’t send a form', async () => {
  const rina = new Reader(app)
  await rina.post('/petugas/masuk/token', { token: await tokenOf('rina') })
  const ask = async (method: 'GET' | 'POST', headers: Record<string, string>) => {
    const answer = await app.inject({
      method,
      url: '/petugas/siapa',
      headers: { cookie: rina.cookieHeader(), ...headers },
    })
    return answer.statusCode
  }
  assert.equal(await ask('GET', { 'sec-fetch-site': 'same-origin' }), 200)
  assert.equal(await ask('GET', { 'sec-fetch-site': 'none' }), 200)
  assert.equal(await ask('GET', { 'sec-fetch-site': 'cross-site' }), 401)
  assert.equal(await ask('GET', { 'sec-fetch-site': 'same-site' }), 401)
  assert.equal(await ask('POST', { 'sec-fetch-site': 'same-origin' }), 200)
  for (const from of ['same-site', 'cross-site', 'none'])
    assert.equal(await ask('POST', { 'sec-fetch-site': from }), 403, from)
  assert.equal(await ask('POST', { origin: 'http://localhost:80' }), 200, 'an older browser')
  for (const origin of ['https://contoh.id', 'http://localhost:81', 'null', ''])
    assert.equal(await ask('POST', { origin }), 403, origin)
  assert.equal(await ask('POST', {}), 403)
})

test('when a token is revoked, its sessions end at the next request', async () => {
  const rina = new Reader(app)
  await rina.post('/petugas/masuk/token', { token: await tokenOf('rina') })
  assert.equal((await rina.get('/petugas/siapa')).statusCode, 200)
  await act(regency, 'sistem', (a) => revokeToken(a, regency.petugas.rina))
  assert.equal((await rina.get('/petugas/siapa')).statusCode, 401)
})

test('an officer with several roles chooses one after signing in, and can change it at the top of any page', async () => {
  const yanto = new Reader(app)
  const { body } = await yanto.post('/petugas/masuk/token', { token: await tokenOf('yanto') })
  assert.equal(yanto.path, '/petugas/peran')
  assert.match(body, /value="operator_desa"[\s\S]*value="verifikator"/)
  await yanto.post('/petugas/peran', { peran: 'verifikator' })
  assert.equal(yanto.path, '/petugas')
  assert.equal((await yanto.get('/petugas/siapa')).body, 'verifikator')
  const home = (await yanto.get('/petugas')).body
  assert.match(home, /<strong>yanto<\/strong> verifikator/)
  assert.match(home, /<button name="peran" value="kepala_opd">/)
  await yanto.post('/petugas/peran', { peran: 'kepala_opd' })
  assert.equal((await yanto.get('/petugas/siapa')).body, 'kepala_opd')
  await yanto.post('/petugas/peran', { peran: 'menteri' })
  assert.equal((await yanto.get('/petugas/siapa')).body, 'kepala_opd', 'not one of his')
})

test('a program must say in which role it acts', async () => {
  const authorization = `Bearer ${await tokenOf('yanto')}`
  const ask = (headers: object) => app.inject({ url: '/siapa', headers: { authorization, ...headers } })
  assert.equal((await ask({})).json().code, 'sesi.peran_ganda')
  assert.equal((await ask({ 'setara-peran': 'petugas_lapangan' })).body, 'petugas_lapangan')
  assert.equal((await ask({ 'setara-peran': 'menteri' })).json().code, 'sesi.peran_salah')
})

test('after signing in on any path, the officer comes to the start page', async () => {
  const rina = new Reader(app)
  assert.equal((await rina.get('/petugas')).statusCode, 200)
  assert.equal(rina.path, '/petugas/masuk', 'who has not signed in is led there')
  await rina.post('/petugas/masuk/token', { token: await tokenOf('rina') })
  assert.equal(rina.path, '/petugas')
  for (const path of ['/petugas/masuk', '/su/petugas']) {
    await rina.get(path)
    assert.equal(rina.path, '/petugas', path)
  }
})

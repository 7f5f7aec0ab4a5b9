import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { Agency, type AgencyLogin } from '../../../../test/support/outside/agency.ts'
import { Reader } from '../../../../test/support/browser.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type OfficerName, type Regency } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { BACK_PATH } from '../../../core/petugas/akun-instansi.ts'
import { inviteOfficer, undanganPath } from '../../../core/petugas/undangan-store.ts'

let testDb: TestDatabase
let regency: Regency
let agency: Agency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await testDb.setJam(null)
  agency = await Agency.open(`http://localhost:8080${BACK_PATH}`)
  app = openWith({})
  await app.ready()
})
after(async () => {
  await app?.close()
  agency?.close()
  await testDb?.close()
})

function openWith(settings: Readonly<Record<string, string>>): FastifyInstance {
  return createWholeApp(regency, 'nyata', {
    ...{
      SETARA_OIDC_PENERBIT: agency.issuer,
      SETARA_OIDC_RAHASIA: 'rahasia-uji',
      SETARA_OIDC_NAMA: 'Kemensos',
    },
    ...settings,
  }).app
}

const MFA = ['pwd', 'otp', 'mfa']
const pathOf = ({ pathname, search }: URL) => pathname + search

async function invite(nama: OfficerName): Promise<string> {
  const { [nama]: petugas_id } = regency.petugas
  return undanganPath(await act(regency, 'sistem', (a) => inviteOfficer(a, { petugas_id })))
}

/** The officer presses the button on this page and signs in at the agency. Returns the address to which they come back. */
async function goThere(officer: Reader, action: string, login: AgencyLogin): Promise<string> {
  const away = await officer.post(action)
  const [, address = ''] = /^0; url=(.+)$/.exec(String(away.headers['refresh'])) ?? []
  return pathOf(await agency.signIn(address, login))
}

test('an invited officer links their agency account once, and signs in with it from then on', async () => {
  const path = await invite('budi')
  const budi = new Reader(app)
  assert.match((await budi.get(path)).body, /Masuk dengan akun Kemensos/)
  const login = { akun: 'nip-1987', amr: MFA }
  const back = await budi.get(await goThere(budi, `${path}/instansi`, login))
  assert.equal(back.headers['refresh'], '0; url=/petugas')
  assert.match((await budi.get('/petugas')).body, /<strong>budi<\/strong> verifikator/)
  assert.equal((await new Reader(app).get(path)).statusCode, 404, 'the invitation works once')
  assert.match((await budi.get('/petugas/akun')).body, /Akun instansi/)

  const laptop = new Reader(app)
  await laptop.get(await goThere(laptop, '/petugas/masuk/instansi', login))
  assert.match((await laptop.get('/petugas')).body, /<strong>budi<\/strong>/)
  const { rows } = await testDb.owner.query('select * from petugas_kunci')
  assert.ok(!JSON.stringify(rows).includes(Buffer.from('nip-1987').toString('hex')), 'kept as a keyed hash')
})

test('an account that was never linked lets nobody in, and makes no officer', async () => {
  const count = async () => (await testDb.owner.query('select count(*)::int as n from petugas')).rows[0].n
  const before = await count()
  const stranger = new Reader(app)
  const back = await stranger.get(
    await goThere(stranger, '/petugas/masuk/instansi', { akun: 'siapa', amr: MFA }),
  )
  assert.equal(back.statusCode, 401)
  assert.match(back.body, /belum terhubung/)
  assert.equal((await stranger.get('/petugas/akun')).statusCode, 401)
  assert.equal(await count(), before)
})

test('one account belongs to one officer', async () => {
  const rina = new Reader(app)
  const path = await invite('rina')
  const back = await rina.get(await goThere(rina, `${path}/instansi`, { akun: 'nip-1987', amr: MFA }))
  assert.equal(back.statusCode, 409)
  assert.equal((await rina.get(path)).statusCode, 200, 'the invitation can still be used')
})

test('a password alone is not enough: the agency must say that there were two factors', async () => {
  const budi = new Reader(app)
  const enter = async (login: Partial<AgencyLogin>, on = budi) =>
    (await on.get(await goThere(on, '/petugas/masuk/instansi', { akun: 'nip-1987', ...login }))).statusCode
  assert.equal(await enter({ amr: ['pwd'] }), 403)
  assert.equal(await enter({}), 403)
  assert.equal(await enter({ amr: MFA }), 200)
  assert.equal(await enter({ amr: ['pwd', 'otp'] }), 200, 'as Keycloak names a password and a code')
  assert.equal(await enter({ amr: ['pwd', 'pin'] }), 403, 'both are only known')
  const strict = openWith({ SETARA_OIDC_ACR: 'tinggi' })
  assert.equal(await enter({ amr: MFA }, new Reader(strict)), 403, 'another value was agreed on')
  assert.equal(await enter({ acr: 'tinggi' }, new Reader(strict)), 200)
  await strict.close()
})

test('an answer is taken once, only by the browser that asked, and only from the right service', async () => {
  const login = { akun: 'nip-1987', amr: MFA }
  const budi = new Reader(app)
  const back = await goThere(budi, '/petugas/masuk/instansi', login)
  const thief = new Reader(app)
  assert.equal((await thief.get(back)).statusCode, 401, 'without the cookie')
  await thief.post('/petugas/masuk/instansi')
  assert.equal((await thief.get(back)).statusCode, 401, 'with another one: state')
  const cookies = budi.cookieHeader()
  const wrongIssuer = back.replace(/iss=[^&]+/, `iss=${encodeURIComponent('https://lain.example')}`)
  assert.notEqual(wrongIssuer, back)
  const ask = async (url: string) => (await app.inject({ url, headers: { cookie: cookies } })).statusCode
  assert.equal(await ask(wrongIssuer), 401)
  assert.equal(await ask(back), 200)
  assert.equal(await ask(back), 401, 'the code works once')
})

test('a service that does not answer stops nobody else from signing in', async () => {
  const alone = openWith({ SETARA_OIDC_PENERBIT: 'http://127.0.0.1:1' })
  const budi = new Reader(alone)
  const answer = await budi.post('/petugas/masuk/instansi')
  assert.equal(answer.statusCode, 401)
  assert.match(answer.body, /Kunci sandi dan sandi Anda tetap bisa dipakai/)
  await alone.close()
})

test('a service without encryption is refused at the start, unless it is on this machine', () => {
  for (const SETARA_OIDC_PENERBIT of ['http://akun.example.go.id', 'akun', 'ftp://127.0.0.1'])
    assert.throws(() => openWith({ SETARA_OIDC_PENERBIT }), /SETARA_OIDC_PENERBIT/)
  assert.throws(() => openWith({ SETARA_OIDC_RAHASIA: '' }), /SETARA_OIDC_RAHASIA/)
})

for (const [nama, methods] of [
  ['sri', ['client_secret_basic']],
  ['tuti', ['client_secret_jwt', 'client_secret_basic', 'client_secret_post']],
] as const)
  test(`a service that holds us to ${methods[0]} lets officers in, with the right secret only`, async (t) => {
    agency.close()
    agency = await Agency.open(`http://localhost:8080${BACK_PATH}`, methods)
    const path = `${await invite(nama)}/instansi`
    for (const [secret, refresh] of [
      ['salah', undefined],
      ['rahasia-uji', '0; url=/petugas'],
    ] as const) {
      const site = openWith({ SETARA_OIDC_RAHASIA: secret })
      t.after(() => site.close())
      const officer = new Reader(site)
      const back = await officer.get(await goThere(officer, path, { akun: nama, amr: MFA }))
      assert.equal(back.headers['refresh'], refresh)
    }
  })

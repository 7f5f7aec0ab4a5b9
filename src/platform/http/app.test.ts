import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect } from 'node:net'
import { after, before, test } from 'node:test'
import { type TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { sql } from 'kysely'
import { pino } from 'pino'
import { Type } from 'typebox'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { type Actor, runTx, type Tx } from '../db/transaction.ts'
import { Problem } from '../lib/problem.ts'
import { type AppDeps, createApp } from './app.ts'
import { jsonAnswer, sendAnswer } from './answer.ts'
import { readCookie, setCookie } from './cookie.ts'
import { FOR_MITRA, requireActor } from './session.ts'

const TOKEN = 'token-bu-ratna-1234567890'
const RATNA: Actor = { petugas_id: null, peran: 'verifikator', tugas: [], kabkota: '3201', desa: '' }

let testDb: TestDatabase
before(async () => {
  testDb = await createTestDatabase()
  await testDb.owner.query(
    'create table catatan_uji (teks text); grant select, insert on catatan_uji to setara_petugas',
  )
})
after(() => testDb.close())

function createTestApp(deps: Partial<AppDeps> = {}) {
  return createApp({
    logger: pino({ level: 'silent' }),
    findActor: async (token) => (token === TOKEN ? RATNA : null),
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    routes: [],
    isDemo: false,
    proxies: 0,
    ...deps,
  })
}

/** A route that writes one row in the request's transaction and then calls `then`. */
function writing(then: (tx: Tx) => Promise<void>): AppDeps['routes'][number] {
  return (app) => {
    app.post('/catatan', async (request, reply) => {
      const answer = await runTx(testDb.db, requireActor(request), async (tx) => {
        await sql`insert into catatan_uji values ('x')`.execute(tx)
        await then(tx)
        return jsonAnswer({ jumlah: await countNotes() })
      })
      return sendAnswer(reply, answer)
    })
  }
}

async function countNotes(): Promise<number> {
  const { rows } = await testDb.owner.query<{ jumlah: number }>(
    'select count(*)::int as jumlah from catatan_uji',
  )
  return rows[0]?.jumlah ?? -1
}

const asRatna = { authorization: `Bearer ${TOKEN}` }

test('the response is sent after the commit, and a failure rolls everything back', async () => {
  const good = createTestApp({ routes: [writing(async () => {})] })
  const answer = await good.inject({ method: 'POST', url: '/catatan', headers: asRatna })
  assert.equal(answer.statusCode, 200)
  assert.deepEqual(answer.json(), { jumlah: 0 }, 'nobody else sees the row while the request runs')
  assert.equal(await countNotes(), 1, 'and everybody when it is answered')

  const bad = createTestApp({
    routes: [
      writing(async () => {
        throw new Problem('perkara.langkah_salah')
      }),
    ],
  })
  const refused = await bad.inject({ method: 'POST', url: '/catatan', headers: asRatna })
  assert.equal(refused.statusCode, 409)
  assert.equal(refused.json().code, 'perkara.langkah_salah')
  assert.equal(await countNotes(), 1)
})

test('a full disk is named to people and programs, also when the database only stops', async () => {
  const raise = (code: string) => async (tx: Tx) =>
    void (await sql.raw(`do $$ begin raise sqlstate '${code}'; end $$`).execute(tx))
  for (const [fail, isFull, code] of [
    [raise('53100'), false, 'disk_penuh'],
    [() => Promise.reject(Object.assign(new Error('full'), { code: 'ENOSPC' })), false, 'disk_penuh'],
    [raise('57P02'), true, 'disk_penuh'],
    [raise('57P02'), false, 'gangguan'],
    [raise('53300'), false, 'gangguan'],
  ] as const) {
    const app = createTestApp({ routes: [writing(fail)], hasFullDisk: () => isFull })
    const send = (accept: string) =>
      app.inject({ method: 'POST', url: '/catatan', headers: { ...asRatna, accept } })
    const answer = await send('application/json')
    assert.deepEqual([answer.statusCode, answer.json().code], [503, code])
    assert.equal(/Disk .* penuh/.test((await send('text/html')).body), code === 'disk_penuh')
  }
})

test('a failed commit is never reported as success', async () => {
  await testDb.owner.query(`create table induk_uji (n int primary key);
    create table anak_uji (n int references induk_uji deferrable initially deferred);
    grant select, insert on anak_uji to setara_petugas`)
  const app = createTestApp({
    routes: [writing((tx) => sql`insert into anak_uji values (1)`.execute(tx).then(() => {}))],
  })
  const earlier = await countNotes()
  const answer = await app.inject({ method: 'POST', url: '/catatan', headers: asRatna })
  assert.equal(answer.statusCode, 503)
  assert.equal(await countNotes(), earlier)
})

test('a route that needs a session answers 401 without one; a wrong token is never treated as anonymous', async () => {
  const app = createTestApp({ routes: [writing(async () => {})] })
  assert.equal((await app.inject({ method: 'POST', url: '/catatan' })).statusCode, 401)
  for (const authorization of ['Bearer salah-salah-salah-salah', 'Basic cmF0bmE6eA==', 'Bearer pendek']) {
    assert.equal((await app.inject({ url: '/sehat', headers: { authorization } })).statusCode, 401)
  }
})

test('the log says which officer was refused, under a pseudonym, and of nobody else who it was', async () => {
  const lines: string[] = []
  const logger = pino({ level: 'info' }, { write: (line) => void lines.push(line) })
  const app = createTestApp({
    logger,
    findActor: async () => ({ ...RATNA, samaran: 'K7Q2M9XA' }),
    routes: [
      (server) => {
        server.get('/boleh', async () => 'ya')
        server.get('/tidak', async () => {
          throw new Problem('sesi.di_luar_wilayah')
        })
      },
    ],
  })
  for (const url of ['/boleh', '/tidak']) await app.inject({ url, headers: asRatna })
  const told = lines
    .map((line) => JSON.parse(line))
    .map(({ rute, status, petugas }) => ({ rute, status, petugas }))
  assert.deepEqual(told, [
    { rute: 'GET /boleh', status: 200, petugas: undefined },
    { rute: 'GET /tidak', status: 403, petugas: 'K7Q2M9XA' },
  ])
})

test('on an encrypted connection no other host can set our cookies; scripts can’t read them', async () => {
  const app = createTestApp({
    proxies: 1,
    routes: [
      (server) => {
        server.get('/kue', async (request, reply) => {
          setCookie(request, reply, ['isian_usul', 'KODE'], { site: 'Lax' })
          return readCookie(request, 'isian_usul')
        })
      },
    ],
  })
  const ask = (proto: string, cookie = '') =>
    app.inject({ url: '/kue', headers: { cookie, 'x-forwarded-proto': proto } })
  assert.equal(
    (await ask('https')).headers['set-cookie'],
    '__Host-isian_usul=KODE; Path=/; HttpOnly; SameSite=Lax; Secure',
  )
  assert.equal((await ask('http')).headers['set-cookie'], 'isian_usul=KODE; Path=/; HttpOnly; SameSite=Lax')
  assert.equal((await ask('https', '__Host-isian_usul=A')).body, 'A')
  assert.equal((await ask('https', 'isian_usul=A')).body, '', 'another host could have set this one')
})

test('a problem is a page for people and problem+json for programs, also for unknown addresses', async () => {
  const app = createTestApp()
  const page = await app.inject({ url: '/tidak/ada', headers: { accept: 'text/html' } })
  assert.equal(page.statusCode, 404)
  assert.match(page.body, /<html lang="id"/)
  assert.match(page.body, /Halaman tidak ditemukan/)
  assert.ok(page.body.includes(String(page.headers['x-request-id'])))
  assert.match((await app.inject({ url: '/jv/x', headers: { accept: 'text/html' } })).body, /<html lang="jv"/)
  const sundanese = await app.inject({ url: '/su/x', headers: { accept: 'text/html' } })
  assert.match(sundanese.body, /<p class="govuk-body">Ieu kaca tacan kapendak/)
  const json = await app.inject({ url: '/tidak/ada' })
  assert.match(String(json.headers['content-type']), /^application\/problem\+json/)
  assert.equal(json.json().code, 'halaman.tidak_ada')
})

test('an address that is invalid or too long is answered with 404, and the page does not repeat it', async () => {
  const app = createTestApp({ routes: [(server) => server.get('/bulan/:periode', async () => 'ya')] })
  for (const url of ['/%ff%zzSariyem', `/bulan/${'Sariyem'.repeat(30)}`]) {
    const answer = await app.inject({ url, headers: { accept: 'text/html' } })
    assert.equal(answer.statusCode, 404)
    assert.match(answer.body, /Halaman tidak ditemukan/)
    assert.doesNotMatch(answer.body, /Sariyem/)
    assert.match(String(answer.headers['content-security-policy']), /default-src 'none'/)
  }
})

test('the answer to invalid input names the fields, but repeats no value', async () => {
  const app = createTestApp({
    routes: [
      (server) => {
        const body = Type.Object({ nik: Type.String({ maxLength: 16 }), umur: Type.Integer() })
        server.withTypeProvider<TypeBoxTypeProvider>().post('/isian', { schema: { body } }, async () => 'ya')
      },
    ],
  })
  const post = (payload: string, type: string) =>
    app.inject({ method: 'POST', url: '/isian', payload, headers: { 'content-type': type } })
  const wrong = await post('{"nik":"32010101010100019999","umur":3}', 'application/json')
  assert.equal(wrong.statusCode, 422)
  assert.deepEqual(wrong.json().data, { isian: 'nik' })
  assert.doesNotMatch(wrong.body, /320101/)
  assert.equal((await post('{"nik":', 'application/json')).statusCode, 422)
  assert.equal((await post('<nik/>', 'text/xml')).statusCode, 422)
  assert.equal((await post(`nik=${'9'.repeat(20_000)}`, 'application/x-www-form-urlencoded')).statusCode, 413)
})

test('the answer to an unexpected error has no details, and the log only its kind and place', async () => {
  const lines: string[] = []
  const logger = pino({ level: 'info' }, { write: (line) => void lines.push(line) })
  const app = createTestApp({
    logger,
    routes: [
      (server) => {
        server.get('/rusak/:nik', async () => {
          throw new TypeError('Key (nik)=(3201010101010001) already exists')
        })
      },
    ],
  })
  const answer = await app.inject({
    url: '/rusak/3201010101010001?nama=Sariyem',
    headers: { accept: 'text/html' },
  })
  assert.equal(answer.statusCode, 503)
  const said = answer.body + lines.join('')
  assert.doesNotMatch(said, /3201010101010001|Sariyem|already exists/)
  assert.match(lines.join(''), /"rute":"GET \/rusak\/:nik"/)
  assert.match(lines.join(''), /"galat":"TypeError"/)
  assert.doesNotMatch(lines.join(''), /127\.0\.0\.1/)
})

test('every answer forbids foreign and inline scripts, frames, and referrers to other sites; proxy headers are trusted only when configured', async () => {
  const app = createTestApp()
  for (const url of ['/sehat', '/tidak/ada']) {
    const { headers } = await app.inject({ url })
    const csp = String(headers['content-security-policy'])
    assert.match(csp, /default-src 'none'/)
    assert.match(csp, /frame-ancestors 'none'/)
    assert.match(csp, /script-src 'self';/)
    assert.doesNotMatch(csp, /unsafe-inline|unsafe-eval|https?:/)
    assert.equal(headers['x-content-type-options'], 'nosniff')
    assert.equal(headers['access-control-allow-origin'], undefined)
    assert.equal(headers['referrer-policy'], 'same-origin')
    assert.equal(headers['cache-control'], 'no-store')
    assert.equal(headers['strict-transport-security'], undefined)
  }
  const forwarded = { 'x-forwarded-proto': 'https' }
  assert.equal(
    (await app.inject({ url: '/sehat', headers: forwarded })).headers['strict-transport-security'],
    undefined,
  )
  const behind = createTestApp({ proxies: 1 })
  assert.ok((await behind.inject({ url: '/sehat', headers: forwarded })).headers['strict-transport-security'])
})

test('a network with too many requests must wait; the health check is always answered', async () => {
  const app = createTestApp({ perMinute: 3 })
  const codes: number[] = []
  for (let i = 0; i < 5; i++)
    codes.push((await app.inject({ url: '/x', remoteAddress: '203.0.113.7' })).statusCode)
  assert.deepEqual(codes, [404, 404, 404, 429, 429])
  const refused = await app.inject({ url: '/x', remoteAddress: '203.0.113.200' })
  assert.equal(refused.statusCode, 429)
  assert.ok(Number(refused.headers['retry-after']) > 0)
  assert.equal((await app.inject({ url: '/x', remoteAddress: '203.0.114.7' })).statusCode, 404)
  assert.equal((await app.inject({ url: '/sehat', remoteAddress: '203.0.113.7' })).statusCode, 200)
})

test('what a partner’s key opens has a limit of its own, but wrong keys count for their network', async () => {
  const open = (app: FastifyInstance) =>
    app.get('/mitra', FOR_MITRA, async ({ headers }, reply) =>
      reply.code(headers.authorization ? 200 : 401).send(),
    )
  const app = createTestApp({ perMinute: 3, routes: [open] })
  const codes: number[] = []
  for (const authorization of ['kunci', 'kunci', 'kunci', 'kunci', '', '', '', '', 'kunci'])
    codes.push((await app.inject({ url: '/mitra', headers: { authorization } })).statusCode)
  assert.deepEqual(codes, [200, 200, 200, 200, 401, 401, 401, 429, 429])
})

test('behind one or two proxies a client cannot choose the network that it is counted as', async () => {
  for (const [proxies, outer] of [
    [1, ''],
    [2, ', 192.0.2.1'],
  ] as const) {
    const app = createTestApp({ proxies, perMinute: 1 })
    const ask = (forged: string, real: string) =>
      app
        .inject({ url: '/x', headers: { 'x-forwarded-for': `${forged}, ${real}${outer}` } })
        .then((answer) => answer.statusCode)
    assert.equal(await ask('198.51.100.1', '203.0.113.7'), 404)
    assert.equal(await ask('198.51.101.1', '203.0.113.7'), 429)
    assert.equal(await ask('198.51.100.1', '203.0.114.7'), 404)
    assert.equal(await ask('198.51.100.1', '2001:db8:7::1'), 404)
    assert.equal(await ask('198.51.100.1', '2001:db8:7:9::1'), 429)
  }
})

test('health is 503 when the database is unreachable or lacks a migration', async () => {
  const gone = createTestApp({ checkHealth: () => Promise.reject(new Error('ECONNREFUSED')) })
  assert.equal((await gone.inject('/sehat')).statusCode, 503)
  const late = createTestApp({ checkHealth: async () => ({ basis_data: true, migrasi: false, ruang: true }) })
  const answer = await late.inject('/sehat')
  assert.equal(answer.statusCode, 503)
  assert.equal(answer.json().migrasi, false)
})

test('uploads that break off are no longer counted; a silent sender is cut off; others are told to try again', async () => {
  const uploads = { most: 5, mostOfNetwork: 2, idle_ms: 200 }
  const form: AppDeps['routes'][number] = (one) => one.post('/foto', { bodyLimit: 1e6 }, async () => 'ok')
  const app = createTestApp({ uploads, proxies: 1, routes: [form] })
  after(() => app.close())
  const port = Number(new URL(await app.listen({ port: 0, host: '127.0.0.1' })).port)
  /** Sends the head of a large form and a part of its body, then nothing. */
  const begin = (network: string) => {
    const socket = connect(port, '127.0.0.1')
    socket.on('error', () => {})
    const head = [
      `POST /foto HTTP/1.1`,
      'host: x',
      `x-forwarded-for: 203.0.${network}.7`,
      'content-length: 99999',
    ]
    socket.write(`${head.join('\r\n')}\r\ncontent-type: application/x-www-form-urlencoded\r\n\r\nnama=Siti`)
    return socket
  }
  const answerOf = async (network: string) => {
    const socket = begin(network)
    const [chunk] = (await Promise.race([once(socket, 'data'), once(socket, 'close')])) as [Buffer | boolean]
    socket.destroy()
    return Buffer.isBuffer(chunk) ? chunk.toString().slice(9, 12) : 'closed'
  }
  for (let round = 0; round < 3; round += 1) {
    const first = [begin('1'), begin('1')]
    const closed = Promise.all(first.map((socket) => once(socket, 'close')))
    assert.equal(await answerOf('1'), '503', 'the third of one network')
    await closed
  }
  assert.equal(await answerOf('1'), 'closed', 'the silent ones are gone, and no longer count')
})

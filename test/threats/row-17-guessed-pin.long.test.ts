import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import pg from 'pg'
import { SharedCounts } from '../../src/platform/http/shared-count.ts'
import { createCountExchange } from '../../src/platform/http/shared-count-store.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { openTicket } from '../../src/administration/akses/ticket/holder.ts'
import { TICKET_LIMITS, TicketLock } from '../../src/channels/citizen/case/access/ticket-lock.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import { createTestDatabase } from '../support/database.ts'
import { createCase } from '../support/cases.ts'
import { createRegency } from '../support/regency.ts'
import { IS_FULL } from '../support/pairwise.ts'

// A threat of SECURITY.md: guessing a ticket's PIN, or reading a paper over somebody's shoulder.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

/** A new server without any counts in memory. */
function openDoor() {
  const app = createSampleApp({ cases: caseWeb(regency.setara, TICKET_LIMITS) })
  after(() => app.close())
  return (tiket: string, pin: string, ip = '203.0.113.9') =>
    app.inject({
      ...{ method: 'POST', url: '/kasus', remoteAddress: ip },
      payload: new URLSearchParams({ tiket, pin }).toString(),
      headers: { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' },
    })
}

const wrong = (pin: string, at: number) => String((Number(pin) + 1 + at) % 1_000_000).padStart(6, '0')

test('threat 17: after five wrong PINs the right one gets the same answer as a wrong one, byte for byte', async () => {
  const ask = openDoor()
  const { tiket, pin } = await createCase(regency, 'Bu Sariyem', 'diajukan')
  for (let at = 0; at < 4; at++) assert.equal((await ask(tiket, wrong(pin, at))).statusCode, 422)
  assert.equal((await ask(tiket, pin)).statusCode, 200, 'four are not five')
  const other = await createCase(regency, 'Pak Made', 'diajukan')
  const tries = []
  for (let at = 0; at < 5; at++) tries.push(await ask(other.tiket, wrong(other.pin, at)))
  const locked = await ask(other.tiket, other.pin)
  assert.equal(locked.statusCode, 422)
  for (const answer of tries) assert.equal(locked.body, answer.body)
  assert.deepEqual(Object.keys(locked.headers), Object.keys(tries[0]?.headers ?? {}))
  const elsewhere = await ask(other.tiket, other.pin, '198.51.100.7')
  assert.equal(elsewhere.statusCode, 422, 'from wherever it is tried')
})

test('threat 17: who knows the PIN is not slowed down, because a whole village may share one network', async () => {
  const ask = openDoor()
  const { tiket, pin } = await createCase(regency, 'Pak Slamet', 'diajukan')
  for (let at = 0; at <= TICKET_LIMITS.triesPerNetwork; at++)
    assert.equal((await ask(tiket, pin)).statusCode, 200, String(at))
})

test('threat 17: many parallel guesses open nothing, and the network is slowed down', async () => {
  const ask = openDoor()
  const { tiket, pin } = await createCase(regency, 'Mama Yohana', 'diajukan')
  const length = IS_FULL ? 1_000 : 4 * TICKET_LIMITS.triesPerNetwork
  const answers = await Promise.all(
    Array.from({ length }, (_, at) => ask(tiket, at === length - 1 ? pin : wrong(pin, at))),
  )
  const status = new Set(answers.map(({ statusCode }) => statusCode))
  // a busy database turns some away too
  status.delete(503)
  assert.deepEqual([...status].toSorted(), [422, 429])
})

test('threat 17: the database also locks a ticket for callers that bypass the page; after an hour it opens again', async () => {
  const { tiket, pin } = await createCase(regency, 'Oma Ruth', 'diajukan')
  const open = (typed: string) => openTicket(regency.setara, tiket, typed)
  for (let at = 0; at < 5; at++) assert.equal(await open(wrong(pin, at)), null)
  assert.equal(await open(pin), null)
  await testDb.setJam('2026-11-10T09:59:59+07:00')
  assert.equal(await open(pin), null, 'not before the hour is over')
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  assert.ok(await open(pin))
})

test('threat 17: with any number of processes no sixth PIN is compared, and all processes know it within a second', async () => {
  const { tiket, pin } = await createCase(regency, 'Pak Wagiman', 'diajukan')
  const pools = Array.from(
    { length: 4 },
    () => new pg.Pool({ connectionString: testDb.url('setara_publik'), max: 8 }),
  )
  // the database may be dropped before the server has seen the end of the connections
  for (const pool of pools) pool.on('connect', (client) => client.on('error', () => {}))
  after(() => Promise.all(pools.map((pool) => pool.end())))
  const prosesList = pools.map((publik) => {
    const exchange = createCountExchange(publik)
    const sharedCounts = new SharedCounts({ secret: 'sama', exchange, onEvent: assert.fail })
    const setara = { ...regency.setara, db: { ...regency.setara.db, publik } }
    return {
      sharedCounts,
      lock: new TicketLock(
        (typed, secret) => openTicket(setara, typed, secret),
        { ...TICKET_LIMITS, wrongPerTicket: 50 },
        sharedCounts,
      ),
    }
  })
  await Promise.all(
    prosesList.flatMap(({ lock }, proses) =>
      Array.from({ length: 40 }, (_, at) => lock.open('10.0.0', tiket, wrong(pin, proses * 40 + at))),
    ),
  )
  const { rows } = await testDb.owner.query('select jumlah from tiket_gagal where tiket = $1', [tiket])
  assert.deepEqual(rows, [{ jumlah: 5 }])
  await testDb.setJam('2026-11-10T12:00:00+07:00')
  for (const { sharedCounts } of prosesList) await sharedCounts.exchange()
  for (const { sharedCounts } of prosesList) await sharedCounts.exchange()
  for (const { lock } of prosesList)
    assert.equal(await lock.open('10.9.9', tiket, pin), null, 'when the hour of the database is over')
})

test('threat 17: the page opened with ticket and PIN shows no NIK, name, address or birth date', async () => {
  const { tiket, pin } = await createCase(regency, 'Siti Sariyem', 'diajukan')
  const { body, statusCode } = await openDoor()(tiket, pin)
  assert.equal(statusCode, 200)
  assert.doesNotMatch(body, /\d{16}|Sariyem|1961|Pondok Rajeg/)
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import * as fc from 'fast-check'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { type CountExchange, SharedCounts } from './shared-count.ts'
import { createCountExchange } from './shared-count-store.ts'

let testDb: TestDatabase
before(async () => {
  testDb = await createTestDatabase()
})
after(() => testDb.close())

const HOUR_MS = 3_600_000
const SECRET_OF_THIS = 'milik instalasi ini'

interface Process {
  sharedCounts: SharedCounts
  events: string[]
}

/** Simulates one process: its own memory, the secret of the installation, and the shared database. */
function createProses(
  options: { secret?: string; exchange?: CountExchange; now?: () => number } = {},
): Process {
  const events: string[] = []
  const sharedCounts = new SharedCounts({
    secret: options.secret ?? SECRET_OF_THIS,
    exchange: options.exchange ?? createCountExchange(testDb.db.publik),
    onEvent: (event) => events.push(event),
    ...(options.now && { now: options.now }),
  })
  return { sharedCounts, events }
}

const limitOf = ({ sharedCounts }: Process, jumlah: number, nama = 'uji') =>
  sharedCounts.createLimit(nama, { most: jumlah, window_ms: HOUR_MS })
const takeTimes = (batas: { take(key: string): boolean }, key: string, times: number) =>
  Array.from({ length: times }, () => batas.take(key))

test('two processes count together after an exchange, and a process that never counted a key learns when it is full', async () => {
  const [one, two, three] = [createProses(), createProses(), createProses()]
  const [here, there, third] = [limitOf(one, 3), limitOf(two, 3), limitOf(three, 3)]
  assert.deepEqual([here.take('10.0.1'), there.take('10.0.1')], [true, true])
  await one.sharedCounts.exchange()
  await two.sharedCounts.exchange()
  assert.deepEqual([here.count('10.0.1'), there.count('10.0.1')], [1, 2])
  assert.equal(there.take('10.0.1'), true)
  await two.sharedCounts.exchange()
  await three.sharedCounts.exchange()
  await one.sharedCounts.exchange()
  assert.equal(third.count('10.0.1'), 3)
  assert.deepEqual([here.take('10.0.1'), there.take('10.0.1'), third.take('10.0.1')], [false, false, false])
  assert.equal(third.take('10.0.2'), true, 'another key')
  assert.equal(limitOf(three, 3, 'lain').take('10.0.1'), true, 'another limit')
})

test('a count that was given back is given back in all processes, also in one that was told that the key was full', async () => {
  const [one, two] = [createProses(), createProses()]
  const [here, there] = [limitOf(one, 2), limitOf(two, 2)]
  takeTimes(here, '7K2M9QXZ4A', 2)
  await one.sharedCounts.exchange()
  await two.sharedCounts.exchange()
  assert.equal(there.count('7K2M9QXZ4A'), 2)
  here.giveBack('7K2M9QXZ4A')
  await one.sharedCounts.exchange()
  await two.sharedCounts.exchange()
  assert.equal(there.count('7K2M9QXZ4A'), 1)
  assert.deepEqual(takeTimes(there, '7K2M9QXZ4A', 2), [true, false])
})

test('a restarted process knows the earlier counts, for as long as their window lasts', async () => {
  const old = createProses()
  takeTimes(limitOf(old, 5), '7K2M9QXZ4B', 5)
  await old.sharedCounts.start()
  await old.sharedCounts.stop()
  const fresh = createProses()
  const batas = limitOf(fresh, 5)
  await fresh.sharedCounts.exchange()
  assert.equal(batas.take('7K2M9QXZ4B'), false)
  const left = batas.waitS('7K2M9QXZ4B')
  assert.ok(left > 3590 && left <= 3600, `${left} s`)
  await testDb.owner.query(`update rate_count set ends = now() - interval '1 ms'`)
  const next = createProses()
  await next.sharedCounts.exchange()
  assert.equal(limitOf(next, 5).take('7K2M9QXZ4B'), true, 'its window is over')
})

let run = 0
test('in whatever order the processes work, together they allow exactly the limit', async () => {
  const langkah = fc.record({ proses: fc.nat(3), key: fc.constantFrom('sariyem', 'made', 'yohana') })
  const check = async (limit: number, banyak: number, stepList: { proses: number; key: string }[]) => {
    const prosesList = Array.from({ length: banyak }, () => createProses())
    const nama = `sifat ${++run}`
    const limitList = prosesList.map((proses) => limitOf(proses, limit, nama))
    const admitted = new Map<string, number>()
    const asked = new Map<string, number>()
    for (const { proses, key } of stepList) {
      const at = proses % banyak
      asked.set(key, (asked.get(key) ?? 0) + 1)
      if (limitList[at]?.take(key)) admitted.set(key, (admitted.get(key) ?? 0) + 1)
      await prosesList[at]?.sharedCounts.exchange()
      for (const { sharedCounts } of prosesList) await sharedCounts.exchange()
    }
    for (const [key, times] of asked) assert.equal(admitted.get(key) ?? 0, Math.min(times, limit), key)
  }
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 5 }),
      fc.integer({ min: 1, max: 4 }),
      fc.array(langkah, { maxLength: 25 }),
      check,
    ),
    { numRuns: 25 },
  )
})

test('processes that send the same keys at the same time lose no count and cause no deadlock', async () => {
  const keys = Array.from({ length: 400 }, (_, at) => `orang ${at}`)
  const prosesList = Array.from({ length: 6 }, () => createProses())
  for (const [at, proses] of prosesList.entries()) {
    const batas = limitOf(proses, 1_000, 'serentak')
    for (const key of at % 2 === 0 ? keys : keys.toReversed()) takeTimes(batas, key, 2)
  }
  await Promise.all(prosesList.map(({ sharedCounts }) => sharedCounts.exchange()))
  assert.deepEqual(
    prosesList.flatMap(({ events }) => events),
    [],
  )
  const last = createProses()
  const batas = limitOf(last, 1_000, 'serentak')
  for (const key of keys) batas.take(key)
  await last.sharedCounts.exchange()
  assert.ok(keys.every((key) => batas.count(key) === 13))
})

test('without the database each process counts alone and reports it once; its counts are sent when the database is back', async () => {
  let isAway = true
  const countExchange = createCountExchange(testDb.db.publik)
  const exchange: CountExchange = async (...told) => {
    if (isAway) throw new Error('away')
    return countExchange(...told)
  }
  const [one, two] = [createProses({ exchange }), createProses()]
  const [here, there] = [limitOf(one, 4, 'putus'), limitOf(two, 4, 'putus')]
  there.take('10.0.3')
  await two.sharedCounts.exchange()
  assert.deepEqual(takeTimes(here, '10.0.3', 3), [true, true, true])
  await one.sharedCounts.exchange()
  await one.sharedCounts.exchange()
  assert.deepEqual(one.events, ['counts.offline'])
  assert.equal(here.count('10.0.3'), 3)
  isAway = false
  await one.sharedCounts.exchange()
  assert.deepEqual(one.events, ['counts.offline', 'counts.online'])
  assert.equal(here.count('10.0.3'), 4)
  await two.sharedCounts.exchange()
  assert.equal(there.take('10.0.3'), false)
})

test('the table does not reveal the keys, and another installation has other hashes for them', async () => {
  const SECRET = 'siti aminah'
  const [one, other] = [createProses(), createProses({ secret: 'milik instalasi lain' })]
  for (const proses of [one, other]) {
    limitOf(proses, 1, 'sidik').take(`3201011001\0${SECRET}\x001961-08-17`)
    await proses.sharedCounts.exchange()
  }
  const { rows } = await testDb.owner.query<{ key_hash: Buffer; jumlah: number }>('select * from rate_count')
  assert.doesNotMatch(JSON.stringify(rows), /aminah|3201011001|1961/)
  assert.ok(rows.every(({ key_hash }) => key_hash.length === 16))
  assert.equal(rows.filter(({ key_hash }) => key_hash.includes('aminah')).length, 0)
  const again = createProses({ secret: 'milik instalasi ketiga' })
  const batas = limitOf(again, 1, 'sidik')
  await again.sharedCounts.exchange()
  assert.equal(batas.take(`3201011001\0${SECRET}\x001961-08-17`), true, 'who has another secret finds no row')
})

async function countRows(): Promise<number> {
  const { rows } = await testDb.owner.query<{ n: number }>('select count(*)::int as n from rate_count')
  return rows[0]?.n ?? -1
}

test('the exchange deletes expired counts, and when there are too many keys, those that end first', async () => {
  const proses = createProses()
  await testDb.owner.query(`update rate_count set ends = now() - interval '1 second'`)
  await proses.sharedCounts.exchange()
  assert.equal(await countRows(), 0)
  await testDb.owner.query(
    `insert into rate_count (key_hash, total, most, ends)
     select decode(md5(n::text), 'hex'), 1, 5, now() + n * interval '1 second' from generate_series(1, 3000) n`,
  )
  await testDb.owner.query('analyze rate_count')
  await proses.sharedCounts.exchange()
  assert.equal(await countRows(), 3000, 'not too many')
  const keep = (most: number) =>
    testDb.owner.query(
      `create or replace function most_counts() returns integer language sql immutable return ${most}`,
    )
  await keep(2999)
  await proses.sharedCounts.exchange()
  await keep(1_000_000)
  assert.equal(await countRows(), 2000)
  const { rows } = await testDb.owner.query<{ sisa: number }>(
    'select extract(epoch from min(ends) - now())::int as sisa from rate_count',
  )
  assert.ok((rows[0]?.sisa ?? 0) > 990)
})

test('more keys than fit in one statement are sent in several', async () => {
  const proses = createProses()
  const batas = limitOf(proses, 9, 'banyak')
  for (let at = 0; at < 12_001; at += 1) batas.take(`${at}`)
  await proses.sharedCounts.exchange()
  const fresh = createProses()
  const other = limitOf(fresh, 9, 'banyak')
  for (const key of ['0', '999', '1000', '12000']) other.take(key)
  await fresh.sharedCounts.exchange()
  assert.deepEqual(
    ['0', '999', '1000', '12000'].map((key) => other.count(key)),
    [2, 2, 2, 2],
  )
})

test('refuses a second limit with the same name, because they would share their counts', () => {
  const proses = createProses()
  limitOf(proses, 1)
  assert.throws(() => limitOf(proses, 1), /uji/)
})

test('a running server exchanges its counts every second', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const exchange = t.mock.fn(async () => [])
  const counts = new SharedCounts({ secret: 'rahasia', exchange, onEvent: () => assert.fail() })
  await counts.start()
  for (const expected of [2, 3]) {
    t.mock.timers.tick(1_000)
    await new Promise(setImmediate)
    assert.equal(exchange.mock.callCount(), expected)
  }
  await counts.stop()
})

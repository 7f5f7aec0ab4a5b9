import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../test/support/database.ts'
import { act, createCitizen, createRegency } from '../../../test/support/regency.ts'
import type { Act } from '../audit/act.ts'
import { withPlan, withTimeout } from './plans.ts'
import { enterScope, SCOPE, withScope } from './scopes.ts'
import { readTogether } from './read-together.ts'
import { withSavepoint } from './session-connection.ts'

const testDb = await createTestDatabase({ hasRealPlans: true })
after(() => testDb.close())
const regency = await createRegency(testDb)
await createCitizen(regency, 'Pak Slamet')
const hidden = await createCitizen(regency, 'Bu Sariyem')
await testDb.owner.query(
  `update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
    lahir_nama_bi = null where individu_id = $1`,
  [hidden.individu_id],
)

async function countPeople({ tx }: Act) {
  return (await sql`select individu_id from individu`.execute(tx)).rows.length
}

const NAMES = [
  'app.segel',
  'app.peran',
  'app.kabkota',
  'app.desa',
  'app.individu',
  'enable_nestloop',
  'enable_seqscan',
  'max_parallel_workers_per_gather',
  'plan_cache_mode',
  'statement_timeout',
  'work_mem',
]

async function readSettings({ tx }: Act) {
  const columns = NAMES.map((name) => sql`current_setting(${name}) as ${sql.id(name)}`)
  return (await sql<Record<string, string>>`select ${sql.join(columns)}`.execute(tx)).rows[0] ?? {}
}

for (const [who, own] of [
  ['budi', 2],
  ['agus', 1],
  ['rina', 1],
] as const)
  test(`a public list of ${who} has no protected person after a scope inside it has ended`, () =>
    act(regency, who, async (a) => {
      await withScope(a, SCOPE.publicList, async () => {
        assert.equal(await withScope(a, SCOPE.publicList, () => countPeople(a)), 1)
        assert.equal(await countPeople(a), 1)
        assert.equal(await withScope(a, SCOPE.protected, () => countPeople(a)), 2)
        assert.equal(await countPeople(a), 1)
      })
      assert.equal(await countPeople(a), own)
    }))

const LAYERS: readonly ((a: Act, fn: () => Promise<void>) => Promise<void>)[] = [
  (a, fn) => withScope(a, SCOPE.protected, fn),
  (a, fn) => withScope(a, SCOPE.publicList, fn),
  (a, fn) => withScope(a, SCOPE.allCases, fn),
  (a, fn) => withScope(a, SCOPE.outsideCases(['3202']), fn),
  (a, fn) => withScope(a, SCOPE.alsoPeople([hidden.individu_id]), fn),
  (a, fn) => withPlan(a, 'byKeys', fn),
  (a, fn) => withPlan(a, 'listParallel', fn),
  (a, fn) => withPlan(a, 'bulk', fn),
  (a, fn) => withTimeout(a, '9min', fn),
]

test('any nesting leaves the values that it found, after a result, a refusal or an error of the database', async () => {
  const step = fc.tuple(fc.constantFrom(...LAYERS), fc.constantFrom('result', 'refusal', 'database'))
  const property = fc.property(fc.array(step, { minLength: 2, maxLength: 5 }), (steps) =>
    act(regency, 'rina', async function nest(a, depth: number = 0): Promise<void> {
      const [layer, end] = steps[depth] ?? []
      if (!layer) return
      const before = await readSettings(a)
      const run = () =>
        layer(a, async () => {
          await nest(a, depth + 1)
          if (end === 'refusal') throw new RangeError('refused')
          if (end === 'database') await sql`select 1 / 0`.execute(a.tx)
        })
      if (end === 'result') await run()
      else if (end === 'refusal') await assert.rejects(run, RangeError)
      else await assert.rejects(withSavepoint(a.tx, run), { code: '22012' })
      assert.deepEqual(await readSettings(a), before)
    }),
  )
  await fc.assert(property, { numRuns: 60, seed: 1 })
})

test('a planner profile has the same settings inside another as alone', () =>
  act(regency, 'budi', async (a) => {
    const read = () => withPlan(a, 'hashJoins', () => readSettings(a))
    const alone = await read()
    assert.equal(alone['enable_nestloop'], 'off')
    assert.deepEqual(await withPlan(a, 'byKeys', read), alone)
    assert.deepEqual(await withPlan(a, 'listParallel', read), alone)
  }))

test('an entered scope outlasts the call around it, but not a savepoint that is rolled back', () =>
  act(regency, 'rina', async (a) => {
    const enter = async () => enterScope(a, SCOPE.alsoPeople([hidden.individu_id]))
    const refused = withSavepoint(a.tx, () => enter().then(() => Promise.reject(new RangeError('refused'))))
    await assert.rejects(refused, RangeError)
    assert.equal((await readSettings(a))['app.individu'], '')
    await withScope(a, SCOPE.protected, enter)
    assert.equal((await readSettings(a))['app.individu'], hidden.individu_id)
  }))

test('a part that is read beside a wider one sees no more than alone, and leaves nothing behind', () =>
  act(regency, 'rina', async (a) => {
    const before = await readSettings(a)
    const countTwice = async () => [await countPeople(a), await countPeople(a)]
    const counts = await readTogether(a, {
      wide: () => withScope(a, SCOPE.protected, countTwice),
      own: countTwice,
      entered: () => {
        enterScope(a, SCOPE.alsoPeople([hidden.individu_id]))
        return countTwice()
      },
      nested: () =>
        withScope(a, SCOPE.protected, () =>
          readTogether(a, [() => withScope(a, SCOPE.publicList, () => countPeople(a)), () => countPeople(a)]),
        ),
    })
    assert.deepEqual(counts, { wide: [2, 2], own: [1, 1], entered: [2, 2], nested: [1, 2] })
    assert.deepEqual(await readSettings(a), before)
  }))

test('parts that are read together have the settings that each has alone', async () => {
  const part = fc.array(fc.constantFrom(...LAYERS), { maxLength: 3 })
  const property = fc.property(fc.array(part, { minLength: 2, maxLength: 4 }), (parts) =>
    act(regency, 'rina', async (a) => {
      const reads = parts.map((layers) => async () => {
        const seen: unknown[] = []
        const nest = async (depth: number): Promise<void> => {
          await layers[depth]?.(a, () => nest(depth + 1))
          seen.push(await readSettings(a))
        }
        await nest(0)
        return seen
      })
      const together = await readTogether(a, reads)
      for (const [at, read] of reads.entries()) assert.deepEqual(together[at], await read())
    }),
  )
  await fc.assert(property, { numRuns: 40, seed: 1 })
})

test('a part that fails is the error of all, and nothing of the transaction stays', async () => {
  await testDb.owner.query('create table bersama (n int); grant insert on bersama to public')
  const run = act(regency, 'rina', (a) =>
    readTogether(a, [
      () => sql`insert into bersama values (1)`.execute(a.tx),
      () => sql`select 1 / ${0}::int`.execute(a.tx),
      () => sql`select 1; select 2`.execute(a.tx),
    ]),
  )
  await assert.rejects(run, { code: '22012' })
  assert.equal((await testDb.owner.query('select from bersama')).rowCount, 0)
  assert.equal(await act(regency, 'rina', countPeople), 1)
})

test('a transaction that has ended runs no statement, and one whose error was swallowed does not commit', async () => {
  const ended = await act(regency, 'rina', async (a) => a)
  await assert.rejects(countPeople(ended), /has ended/)
  await assert.rejects(
    act(regency, 'rina', (a) => sql`select 1 / 0`.execute(a.tx).catch(() => null)),
    /abort/i,
  )
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { withPlan } from '../../src/platform/db/plans.ts'
import { firstIdSql } from '../../src/platform/db/statements/by-ids.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, createRegency } from '../support/regency.ts'
import { listFiles, readSource } from '../support/repository/source.ts'

const testDb = await createTestDatabase({ hasRealPlans: true })
after(() => testDb.close())
const regency = await createRegency(testDb)
const { owner } = testDb

/** Their policies do select few rows: one officer's, partner's or companion's, or those of the last hour. */
const SELECTIVE = ['bukaan_darurat', 'dampingan_perubahan', 'mitra_kabar', 'pengesahan_dilihat']

const expected = ({ rows }: { rows: unknown[] }) => Number(/rows=(\d+)/.exec(JSON.stringify(rows[0]))?.[1])

test('under its row policies the planner expects nearly as many rows of a table as its owner has', async () => {
  const { rows: tables } = await owner.query<{ name: string }>(`
    select c.oid::regclass::text as name from pg_class c join pg_attribute on attrelid = c.oid
    where attname = 'kode_kabkota' and relrowsecurity and has_any_column_privilege('setara_petugas', c.oid, 'select')`)
  const misjudged: string[] = []
  let compared = 0
  await act(regency, 'budi', async ({ tx }) => {
    for (const { name } of tables.filter((one) => !SELECTIVE.includes(one.name))) {
      // a table that was never analysed is taken to have ten pages
      const all = expected(await owner.query(`explain select from ${name}`))
      const own = expected(await sql.raw(`explain select from ${name}`).execute(tx))
      if (all > 100) compared += 1
      if (!(own >= 0.8 * all)) misjudged.push(`${name}: ${own} of ${all}`)
    }
  })
  assert.ok(compared > 100, `${compared} tables`)
  assert.deepEqual(misjudged, [], 'wrap the condition in likely()')
})

test('under its row policies a person is found in the index by the first of two ids', async () => {
  const query = sql`explain select (select i.kode_desa from individu i
    where i.individu_id = ${firstIdSql('r.digabung_ke', 'r.individu_id')} and i.kode_kabkota = '3201')
    from individu r where r.kode_kabkota = '3201'`
  const { rows } = await act(regency, 'budi', (own) =>
    withPlan(own, 'indexOrder', () => query.execute(own.tx)),
  )
  assert.match(JSON.stringify(rows), /Index Cond: \(+individu_id = [^"]*digabung_ke/)
})

test('no query joins two arrays inside `= any`, which takes no index under a row policy', () => {
  const joinsArrays = /= any \((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\|\|/
  assert.match('id = any (array(select f(a) from t) || b)', joinsArrays)
  const sources = listFiles().filter((path) => /^src\/.*(?<!\.test)\.tsx?$/.test(path))
  const found = sources.filter((path) => joinsArrays.test(readSource(path).text))
  assert.deepEqual(found, [], 'write array(select unnest(a) union all …)')
})

test('a session has no region and no companion until it names one', async () => {
  const ask = async () =>
    (
      await owner.query(
        `select dalam_lingkup('3201', '3201011001') as region, oleh_pendamping() as pendamping`,
      )
    ).rows
  assert.deepEqual(await ask(), [{ region: false, pendamping: false }])
  await owner.query(`set app.kabkota = ''; set app.pendamping = ''`)
  assert.deepEqual(await ask(), [{ region: false, pendamping: false }])
  await owner.query(`set app.kabkota = '3202,3201'; set app.pendamping = 'x'`)
  assert.deepEqual(await ask(), [{ region: true, pendamping: true }])
})

// A lane keeps its databases from file to file, with their connections and plans.
import pg from 'pg'
import { createSequenceClock } from './clock.ts'
import type { TestDatabase } from './database.ts'
import { atLaneEnd } from './lane.ts'

const CATALOGUES = ['class', 'attribute', 'constraint', 'policy', 'proc', 'statistic', 'trigger'].map(
  (name) => `pg_${name}`,
)
/** Small tables of the template that many tests change. Their rows are put back. */
const RESTORED: readonly string[] = ['hari_libur', 'installation', 'jendela_hari', 'layanan']
const FILLED = `select oid::regclass::text as name, pg_relation_size(oid)::float8 as bytes from pg_class
  where relkind = 'r' and relpersistence <> 't' and oid >= 16384 and pg_relation_size(oid) > 0`
/** Deleted rows keep their room, because `vacuum` and `truncate` would drop plans. */
const MOST_BYTES = 16 * 2 ** 20

/** Twins need two registers. Each further one would hold its connections for little use. */
const MOST_SPARES = 2

/** The last was closed last, and has the most plans. */
const spares: (() => TestDatabase)[] = []

/** A database that an earlier file of this lane has left empty. */
export function takeKeptDatabase(): TestDatabase | undefined {
  return spares.pop()?.()
}

/** Closing the returned database empties it for the next file. If that would not make it as new, it is dropped, and the log says why. */
export async function keepDatabase(testDb: TestDatabase, adminUrl: string): Promise<TestDatabase> {
  const setJam = await createSequenceClock(testDb.owner)
  // passes the triggers that forbid deleting
  const admin = new pg.Client({ connectionString: adminUrl, options: '-c session_replication_role=replica' })
  admin.on('error', () => {})
  await admin.connect()
  const empty = await prepareEmptying(testDb, admin)
  let dropping: Promise<void> | undefined
  const drop = () => (dropping ??= admin.end().then(() => testDb.close()))
  atLaneEnd(drop)
  const lend = (): TestDatabase => {
    let closing: Promise<void> | undefined
    const close = async () => {
      const obstacle = await empty().catch(String)
      if (obstacle === undefined && spares.length < MOST_SPARES) spares.push(lend)
      else {
        console.log(`The database is not kept: ${obstacle ?? 'the lane has enough'}.`)
        await drop()
      }
    }
    // a new `db`, because the program remembers things by it
    return { ...testDb, db: { ...testDb.db }, setJam, close: () => (closing ??= close()) }
  }
  return lend()
}

/** Returns what brings back the template's rows, or else names the obstacle. */
async function prepareEmptying(
  { db, owner }: TestDatabase,
  admin: pg.Client,
): Promise<() => Promise<string | undefined>> {
  const listFilled = async () => (await admin.query<{ name: string; bytes: number }>(FILLED)).rows
  const seeded = (await listFilled()).map(({ name }) => name)
  // a statement that changes a row gives it a new xmin
  const stamps = [...CATALOGUES, ...seeded].map(
    (name) => `select '${name}' as name, sum(xmin::text::int8) as stamp from ${name}`,
  )
  stamps.push(`select 'a setting', sum(xmin::text::int8) from pg_db_role_setting
    where setdatabase = (select oid from pg_database where datname = current_database())`)
  const readStamps = async () =>
    (await admin.query<{ name: string; stamp: string }>(stamps.join(' union all '))).rows
  for (const name of RESTORED) await admin.query(`create temp table first_${name} as table ${name}`)
  let clean = await readStamps()
  return async () => {
    if (Object.values(db.pools).some((pool) => pool.ending || pool.idleCount < pool.totalCount))
      return 'a connection is closed or in use'
    await owner.query('discard all')
    const changed = (await readStamps())
      .filter(({ name, stamp }) => clean.find((one) => one.name === name)?.stamp !== stamp)
      .map(({ name }) => name)
    if (changed.some((name) => !RESTORED.includes(name))) return `${changed.join(', ')} changed`
    const filled = (await listFilled()).filter(({ name }) => !seeded.includes(name))
    const large = filled.find(({ bytes }) => bytes > MOST_BYTES)
    if (large) return `${large.name} has grown`
    await admin.query(`${filled.map(({ name }) => `delete from ${name};`).join('')}
      ${changed.map((name) => `delete from ${name}; insert into ${name} table first_${name};`).join('')}
      select setval(seqrelid, seqstart, false) from pg_sequence; select pg_stat_reset()`)
    if (changed.length > 0) clean = await readStamps()
    return undefined
  }
}

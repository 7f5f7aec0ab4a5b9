import pg from 'pg'
import { type Database, openDatabase } from '../../src/platform/db/pool.ts'
import { prepareDatabase, roleUrl, roleUrls, withClient } from '../../src/platform/db/prepare-database.ts'
import { type Role, readRolePasswords } from '../../src/platform/db/schema/roles.ts'
import { createEmpty, dropDatabase, onDatabase, openServer, type TestServer, within } from './server.ts'
import { ensureTemplate } from './template.ts'
import type { Migration } from '../../src/platform/db/schema/migrate.ts'
import type { PlanOptions } from '../../src/platform/db/statements/plan-once.ts'
import { setTestClock } from './clock.ts'
import { keepDatabase, takeKeptDatabase } from './kept-database.ts'
import { isLane } from './lane.ts'
import { IS_FULL } from './pairwise.ts'

export interface TestDatabase {
  db: Database
  /** Connection as setara_migrasi, the owner of the tables. Row-level security does not apply to it. */
  owner: pg.Client
  url(role: Role): string
  /** Sets the demo clock that `jam()` reads; null for real time. */
  setJam(iso: string | null): Promise<void>
  close(): Promise<void>
}

interface Wishes {
  /** For a test of plans, of work done, of the schema or of many rows: a new database, as a real register has it. */
  hasRealPlans?: boolean
}

/** A database for this test file: migrated, with regions, without people. Close it in `after`. */
export async function createTestDatabase({ hasRealPlans = IS_FULL }: Wishes = {}): Promise<TestDatabase> {
  const kept = hasRealPlans ? undefined : takeKeptDatabase()
  if (kept) return kept
  const server = await openServer()
  try {
    return await clone(server, hasRealPlans)
  } catch (error) {
    await server.close()
    throw error
  }
}

/** The template's name: a lane asks for it once. */
let template: Promise<string> | undefined

async function clone(server: TestServer, hasRealPlans: boolean): Promise<TestDatabase> {
  template ??= ensureTemplate(server, async (owner) => {
    // imported here, because only the process that creates the template needs all kinds of case
    const { loadReference } = await import('../../src/main/assembly/load-reference.ts')
    await loadReference(owner)
  })
  const from = await template
  const name = `uji_${process.pid}_${Date.now().toString(36)}`
  await onDatabase(server, from, `create database ${name} template ${from} strategy file_copy`)
  if (hasRealPlans || !isLane() || server.isCitus) return connect(server, name)
  await keepFirstPlans(server, name)
  return keepDatabase(await connect(server, name, { hasFewRows: true }), within(server.nodes[0], name))
}

const SERVING: readonly Role[] = ['setara_petugas', 'setara_nasional', 'setara_publik', 'setara_pekerja']

/**
 * Planning is two fifths of the server's work in tests, whose few rows need no better plan. So the program's roles
 * keep a prepared statement's first plan, where PostgreSQL would make at least five more.
 */
async function keepFirstPlans({ nodes }: TestServer, database: string): Promise<void> {
  const statements = SERVING.map(
    (role) => `alter role ${role} in database ${database} set plan_cache_mode = force_generic_plan`,
  )
  await withClient(nodes[0], (admin) => admin.query(statements.join(';')))
}

/** A database with only these migrations, for a test of an upgrade. Building it takes some seconds. */
export async function createEarlierDatabase(migrations: readonly Migration[]): Promise<TestDatabase> {
  const server = await openServer()
  const database = `uji_${process.pid}_${Date.now().toString(36)}`
  await createEmpty(server, database)
  const { loadReference } = await import('../../src/main/assembly/load-reference.ts')
  await prepareDatabase({
    adminUrl: within(server.nodes[0], database),
    database,
    keyDir: server.keyDir,
    prefix: 'setara',
    migrations,
    purpose: 'contoh',
    loadReference,
  })
  return connect(server, database)
}

async function connect(server: TestServer, name: string, planning?: PlanOptions): Promise<TestDatabase> {
  const passwords = readRolePasswords(server.keyDir)
  const url = (role: Role) => roleUrl(server.nodes[0], role, passwords[role], name, 'setara')
  const owner = new pg.Client({ connectionString: url('setara_migrasi') })
  owner.on('error', () => {})
  await owner.connect()
  // only the tests themselves join tables without the region
  if (server.isCitus) await owner.query('set citus.enable_repartition_joins = on')
  const db = openDatabase(roleUrls(url), { petugas: 8, pekerja: 8, publik: 4 }, undefined, planning)
  const close = async () => {
    await db.close()
    await owner.end()
    await dropDatabase(server, name)
    await server.close()
  }
  return { db, owner, url, setJam: (iso) => setTestClock(owner, iso), close }
}

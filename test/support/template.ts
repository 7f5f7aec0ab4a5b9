import { createHash } from 'node:crypto'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type pg from 'pg'
import { readMigrations } from '../../src/platform/db/schema/migrate.ts'
import { prepareDatabase, withClient } from '../../src/platform/db/prepare-database.ts'
import { root } from './cluster.ts'
import { createEmpty, dropDatabase, onDatabase, SHARDS, type TestServer, within } from './server.ts'

const TEMPLATE_LOCK = 5_374_104
const migrations = readMigrations(join(root, 'migrations'))

/** Loads the regions into the template once; null when there are none to load. */
type LoadReference = (owner: pg.Client) => Promise<void>

/**
 * Returns the name of the migrated template database. It is created if this server has none for the current
 * migrations and region data. Processes that ask at the same time wait for the first one.
 */
export async function ensureTemplate(server: TestServer, load: LoadReference): Promise<string> {
  const name = `templat_${fingerprint()}`
  await withClient(server.nodes[0], async (admin) => {
    await admin.query('select pg_advisory_lock($1)', [TEMPLATE_LOCK])
    if ((await admin.query('select from pg_database where datname = $1', [name])).rowCount) return
    await dropLeftovers(server, admin)
    const draft = `${name}_baru`
    await dropDatabase(server, draft)
    await createEmpty(server, draft)
    await prepareDatabase({
      adminUrl: within(server.nodes[0], draft),
      database: draft,
      keyDir: server.keyDir,
      prefix: 'setara',
      migrations,
      purpose: 'contoh', // officers need no passkeys to act
      loadReference: load,
    })
    await onDatabase(server, draft, `alter database ${draft} rename to ${name}`)
  })
  return name
}

// Deletes test databases of killed runs, and all templates except the newest ones.
async function dropLeftovers(server: TestServer, admin: pg.Client): Promise<void> {
  const { rows } = await admin.query<{ datname: string }>(
    `select datname from pg_database where datname ~ '^(uji|templat)_' order by oid desc`,
  )
  const clones = rows.filter(({ datname }) => datname.startsWith('uji_') && !isRunning(datname))
  const templates = rows.filter(({ datname }) => datname.startsWith('templat_')).slice(4)
  for (const { datname } of [...clones, ...templates]) await dropDatabase(server, datname).catch(() => {})
}

function isRunning(clone: string): boolean {
  try {
    return process.kill(Number(clone.split('_')[1]), 0)
  } catch {
    return false
  }
}

function fingerprint(): string {
  const hash = createHash('sha256').update(String(SHARDS))
  for (const migration of migrations) hash.update(migration.sidik)
  const stepTables = globSync(['src/*/*/steps.ts', 'src/*/*/feature.ts'], { cwd: root }).toSorted()
  for (const file of [
    ...stepTables,
    'src/records/individu/akses.ts',
    'src/main/assembly/features.ts',
    'src/main/assembly/kinds.ts',
    'data/wilayah-riwayat.csv',
    'src/core/wilayah/wilayah-store.ts',
    'src/platform/db/jobs/install-jobs.ts',
    'src/core/periode/rezim.ts',
    'package.json',
  ]) {
    hash.update(readFileSync(join(root, file)))
  }
  // the steps that take others back follow from the acts' declarations
  for (const line of readCorrections()) hash.update(line)
  return hash.digest('hex').slice(0, 16)
}

function readCorrections(): string[] {
  const files = globSync('src/{intake,records,benefits,oversight}/**/*.ts', { cwd: root }).toSorted()
  return files.flatMap((file) => readFileSync(join(root, file), 'utf8').match(/^.*'takeBack'.*$/gm) ?? [])
}

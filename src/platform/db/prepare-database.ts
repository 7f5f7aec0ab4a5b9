import pg from 'pg'
import { explainPooler, requireOwnSessions } from './installation/check-pooler.ts'
import {
  hasCitus,
  knowsLogins,
  listWorkers,
  storeLogins,
  urlInDatabase,
  urlOnNode,
} from './cluster/cluster-nodes.ts'
import { describeOwnRilis, refuseNewerRegister } from './installation/rilis.ts'
import { LaunchProblem } from './launch-problem.ts'
import { installJobs } from './jobs/install-jobs.ts'
import { type Migration, migrate } from './schema/migrate.ts'
import { refuseFormat1 } from './schema/old-format.ts'
import { ensureRoles, nameRoles, type Role, type RolePasswords, rolePrefix, ROLES } from './schema/roles.ts'
import { withStartLock } from './session-lock.ts'

export interface PrepareOptions {
  /** URL of a role that may create roles and databases, or of the database's owner when the roles already exist. */
  adminUrl: string
  /** Name of the database. It is created if missing. */
  database: string
  keyDir: string
  /** Prefix of the database's roles. Default: derived from the name of the database. */
  prefix?: string
  migrations: readonly Migration[]
  /** The purpose of a new register. An existing register keeps its purpose. */
  purpose?: Purpose
  /** Loads reference data (regions) as the owner, after the migrations. It must be fast when nothing is new. */
  loadReference?: (owner: pg.Client) => Promise<unknown>
}

/** Real people, practice, or demo. */
export type Purpose = 'nyata' | 'latihan' | 'contoh'

export type RoleUrls = Record<Role, string>

const PREPARE_LOCK = 5_374_102
const OLDEST = 150_000
const NEWEST = 189_999

/**
 * Checks the version, then prepares roles, database, migrations, job queue and reference data, in that order. It is
 * safe to run at each start.
 */
export async function prepareDatabase(options: PrepareOptions): Promise<RoleUrls> {
  const { prefix = rolePrefix(options.database) } = options
  const urls = await prepareEmpty(options)
  await withClient(urls.setara_migrasi, async (owner) => {
    await refuseNewerRegister(owner, describeOwnRilis(options.migrations))
    await migrate(owner, options.migrations, prefix)
    await notePurpose(owner, options.purpose ?? 'nyata')
    await installJobs(owner, urls.setara_migrasi, prefix)
    await options.loadReference?.(owner)
  })
  return urls
}

export type EmptyOptions = Pick<PrepareOptions, 'adminUrl' | 'database' | 'keyDir' | 'prefix'>

/** The roles, and the database without any table if there is none yet. */
export async function prepareEmpty(options: EmptyOptions): Promise<RoleUrls> {
  const { prefix = rolePrefix(options.database) } = options
  const admin = await connectAdmin(options.adminUrl)
  try {
    await checkVersion(admin)
    const other = await connectAdmin(options.adminUrl)
    try {
      await requireOwnSessions(admin, other)
    } finally {
      await other.end()
    }
    await requireToday(admin, options)
    // Processes that start at the same time take turns: in PostgreSQL, concurrent grants on one object fail.
    return await withStartLock(admin, PREPARE_LOCK, async () => {
      const passwords = await ensureRoles(admin, options.keyDir, prefix)
      await ensureDatabase(admin, options.adminUrl, options.database, prefix)
      await prepareCluster(urlInDatabase(options.adminUrl, options.database), passwords, prefix)
      return roleUrls((role) => roleUrl(options.adminUrl, role, passwords[role], options.database, prefix))
    })
  } finally {
    await admin.end()
  }
}

/** Looks at a database that is there already, before its roles are touched. */
async function requireToday(
  admin: pg.Client,
  { adminUrl, database }: Pick<PrepareOptions, 'adminUrl' | 'database'>,
): Promise<void> {
  if (admin.database === database) return refuseFormat1(admin)
  const { rowCount } = await admin.query(
    `select from pg_database where datname = $1 and has_database_privilege(oid, 'connect')`,
    [database],
  )
  const inside = new URL(adminUrl)
  inside.pathname = `/${database}`
  if (rowCount) await withClient(inside.href, refuseFormat1)
}

async function notePurpose(owner: pg.Client, purpose: Purpose): Promise<void> {
  await owner.query('insert into installation (jenis) values ($1) on conflict do nothing', [purpose])
}

/** Opens one connection, runs `fn`, and closes it. */
export async function withClient<T>(
  connectionString: string,
  fn: (client: pg.Client) => Promise<T>,
): Promise<T> {
  const client = new pg.Client({ connectionString, application_name: 'setara' })
  client.on('error', () => {})
  await client.connect().catch((error: unknown) => {
    throw explainPooler(error) ?? error
  })
  try {
    return await fn(client)
  } finally {
    await client.end()
  }
}

/** One URL for each role. */
export function roleUrls(url: (role: Role) => string): RoleUrls {
  return {
    setara_migrasi: url('setara_migrasi'),
    setara_petugas: url('setara_petugas'),
    setara_nasional: url('setara_nasional'),
    setara_pekerja: url('setara_pekerja'),
    setara_publik: url('setara_publik'),
  }
}

/** The same server and database, as another role. */
export function roleUrl(url: string, role: Role, password: string, database: string, prefix: string): string {
  const changed = new URL(url)
  changed.username = nameRoles(role, prefix)
  changed.password = password
  changed.pathname = `/${database}`
  return changed.href
}

async function connectAdmin(connectionString: string): Promise<pg.Client> {
  const admin = new pg.Client({
    connectionString,
    connectionTimeoutMillis: 10_000,
    application_name: 'setara',
  })
  admin.on('error', () => {})
  try {
    await admin.connect()
    return admin
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'tidak dikenal'
    const beside = new URL(connectionString)
    beside.pathname = '/postgres'
    // The database does not exist yet, so connect to `postgres`, which always exists, to create it.
    const isMissing = code === '3D000' || /^database ".*" does not exist/.test(Object(error).message)
    if (isMissing && beside.href !== new URL(connectionString).href) return connectAdmin(beside.href)
    throw (
      explainPooler(error) ??
      new LaunchProblem(
        ['terminal.galat.tidakTerhubung', { kode: code }],
        ['terminal.galat.tidakTerhubungLangkah'],
        error,
      )
    )
  }
}

async function checkVersion(admin: pg.Client): Promise<void> {
  const { rows } = await admin.query<{ nomor: number; versi: string }>(
    `select current_setting('server_version_num')::int as nomor, current_setting('server_version') as versi`,
  )
  const row = rows[0]
  if (row && row.nomor >= OLDEST && row.nomor <= NEWEST) return
  throw new LaunchProblem(
    ['terminal.galat.versi', { versi: row?.versi ?? '?' }],
    ['terminal.galat.versiLangkah'],
  )
}

export async function ensureDatabase(
  admin: pg.Client,
  adminUrl: string,
  database: string,
  prefix: string,
): Promise<void> {
  const owner = nameRoles('setara_migrasi', prefix)
  const { rowCount } = await admin.query('select from pg_database where datname = $1', [database])
  try {
    if (!rowCount) await createDatabase(admin, database)
    const inside = new URL(adminUrl)
    inside.pathname = `/${database}`
    await withClient(inside.href, (client) => giveToOwner(client, prefix))
  } catch (error) {
    throw new LaunchProblem(
      `Basis data ${database} tidak bisa disiapkan oleh pengguna pada DATABASE_URL.`,
      `Minta pengelola server menjalankan, lalu ulangi: create database ${pg.escapeIdentifier(database)} template template0; \\c ${database} ; alter schema public owner to ${owner}; grant create, temporary, connect on database ${pg.escapeIdentifier(database)} to ${owner};`,
      error,
    )
  }
}

async function createDatabase(admin: pg.Client, database: string): Promise<void> {
  try {
    await admin.query(`create database ${pg.escapeIdentifier(database)} template template0 encoding 'UTF8'`)
  } catch (error) {
    // Another process has just created it.
    if (!(error instanceof pg.DatabaseError && (error.code === '42P04' || error.code === '23505')))
      throw error
  }
}

/** Lets the owner create tables, and lets only the roles of this database connect to it. */
async function giveToOwner(inside: pg.Client, prefix: string): Promise<void> {
  const [owner = '', ...serving] = ROLES.map((role) => nameRoles(role, prefix))
  const { rows } = await inside.query<{ beres: boolean }>(
    `select pg_get_userbyid(nspowner) = $1 and has_database_privilege($1, current_database(), 'create') as beres
     from pg_namespace where nspname = 'public'`,
    [owner],
  )
  if (rows[0]?.beres) return
  const { rows: who } = await inside.query<{ nama: string; punya: boolean }>(
    `select quote_ident(current_user) as nama, pg_has_role(current_user, $1, 'usage') as punya`,
    [owner],
  )
  // Since PostgreSQL 16, the right to create a role does not include the right to act as it.
  if (who[0] && !who[0].punya) await inside.query(`grant ${owner} to ${who[0].nama}`)
  const { rows: here } = await inside.query<{ nama: string }>(
    'select quote_ident(current_database()) as nama',
  )
  await inside.query(`grant create, temporary, connect on database ${here[0]?.nama} to ${owner}`)
  await inside.query(`revoke connect on database ${here[0]?.nama} from public`)
  await inside.query(`grant connect on database ${here[0]?.nama} to ${serving.join()}`)
  await inside.query(`alter schema public owner to ${owner}`)
  if (await hasCitus(inside)) await giveToOwnerOnWorkers(inside, owner)
}

async function giveToOwnerOnWorkers(inside: pg.Client, owner: string): Promise<void> {
  // Citus copies grants to each machine, but not the owner of a schema.
  const { rows } = await inside.query<{ success: boolean; result: string }>(
    'select success, result from run_command_on_workers($1)',
    [`alter schema public owner to ${owner}`],
  )
  for (const { success, result } of rows) if (!success) throw new Error(result)
}

/** Additional settings for a Citus cluster. When they are in place, no worker is asked: one may be down. */
async function prepareCluster(adminUrl: string, passwords: RolePasswords, prefix: string): Promise<void> {
  await withClient(adminUrl, async (inside) => {
    if (!(await hasCitus(inside))) return
    // By default, updating a reference table locks the whole table, which needs more rights than these roles have. Row
    // locks are enough.
    const { rows } = await inside.query<{ rolname: string }>(
      `select rolname from pg_roles where rolname = any ($1)
         and 'citus.all_modifications_commutative=on' <> all (coalesce(rolconfig, '{}'))`,
      [ROLES.slice(1).map((role) => nameRoles(role, prefix))],
    )
    for (const { rolname } of rows)
      await inside.query(`alter role ${rolname} set citus.all_modifications_commutative = on`)
    if (!inside.password) return // the machines trust each other
    const logins = Object.fromEntries(ROLES.map((role) => [nameRoles(role, prefix), passwords[role]]))
    logins[inside.user ?? ''] = inside.password
    if (await knowsLogins(inside, logins)) return
    for (const node of await listWorkers(inside))
      await withClient(urlOnNode(adminUrl, node), (worker) => storeLogins(worker, logins))
    await storeLogins(inside, logins)
  })
}

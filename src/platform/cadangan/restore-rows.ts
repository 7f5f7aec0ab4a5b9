import { Readable } from 'node:stream'
import { finished } from 'node:stream/promises'
import type pg from 'pg'
import { urlInDatabase } from '../db/cluster/cluster-nodes.ts'
import { installJobs } from '../db/jobs/install-jobs.ts'
import { LaunchProblem } from '../db/launch-problem.ts'
import { type Migration, migrate } from '../db/schema/migrate.ts'
import { withClient } from '../db/prepare-database.ts'
import { rolePrefix } from '../db/schema/roles.ts'
import { refuseOldKeks } from '../keys/rewrap.ts'
import type { Entry } from './bundle.ts'
import { joinParts } from './join-parts.ts'
import { startTool } from './pg-tool.ts'
import { feedTool, type Pair, readSealed } from './sealed-file.ts'
import { readDumps } from './side-by-side.ts'

/** Where rows are restored to. A backup of one server that goes to one server needs only `ownerUrl`. */
export interface RowTarget {
  ownerUrl: string
  /** Connects as the superuser, who may load rows before those that they refer to. */
  adminUrl?: string
  migrations?: readonly Migration[]
  /** Of the roles; the default comes from the name of the database. */
  prefix?: string
}

/**
 * Restores from a cluster or to one, whatever the number of machines on either side: makes the tables by the
 * migrations that the backup had, and fills them from all machines' dumps at once. Other entries go to `onOther`.
 */
export async function restoreRows(
  { data, kunci }: Pair,
  owner: pg.Client,
  target: RowTarget,
  onOther: (entry: Entry) => Promise<void>,
): Promise<void> {
  const database = owner.database ?? ''
  const { ownerUrl, migrations = [], prefix = rolePrefix(database) } = target
  const applied = data.about.jumlah['migrasi'] ?? 0
  if (applied > migrations.length)
    throw new LaunchProblem(
      `Berkas ${data.path} dibuat oleh Setara yang lebih baru.`,
      'Pasang versi itu atau yang lebih baru. Belum ada yang diubah.',
    )
  // Making the tables takes minutes, so a broken file is found first.
  for (const { path, fileKey } of [data, kunci])
    await finished(Readable.from(readSealed(path, fileKey)).resume())
  await migrate(owner, migrations.slice(0, applied), prefix)
  await installJobs(owner, ownerUrl, prefix)
  const adminUrl = urlInDatabase(target.adminUrl || ownerUrl, database)
  const { before, after } = await withClient(adminUrl, frameRows)
  await runScript(adminUrl, before.map(endStatement))
  const others: Entry[] = []
  // The keys' fingerprints come first and the key file last, so that a restore that was killed can't be started.
  for (const { path, fileKey } of [kunci, data])
    await readDumps(
      readSealed(path, fileKey),
      (dump) => runScript(adminUrl, printRows(dump)),
      (entry) => void others.unshift(entry),
    )
  await runScript(adminUrl, after.map(endStatement))
  await refuseReplacedKeks(owner)
  for (const entry of others) await onOther(entry)
}

const endStatement = (statement: string): string => `${statement};\n`

/** In one transaction, without the checks of foreign keys. */
async function runScript(adminUrl: string, body: Iterable<string> | AsyncIterable<Buffer>): Promise<void> {
  async function* script() {
    yield* BEGIN.map(endStatement)
    yield* body
    yield endStatement('commit')
  }
  const { child, ended } = await startTool('psql', adminUrl, [
    '--no-psqlrc',
    '--quiet',
    '--set=ON_ERROR_STOP=1',
  ])
  child.stdout.resume()
  await feedTool(script(), child.stdin, ended)
}

/** The one check that no migration makes: `kunci ganti` does. */
async function refuseReplacedKeks(owner: pg.Client): Promise<void> {
  const { rows } = await owner.query<{ oldest: number | null }>(
    `select min(substr(name, 5)::int) as oldest from keys.fingerprint where name ~ '^kek-'`,
  )
  const oldest = rows[0]?.oldest ?? 1
  if (oldest > 1) await refuseOldKeks(owner, oldest)
}

const BEGIN = [
  'set client_min_messages = error',
  'begin',
  // Citus refuses COPY into a table that this transaction has already used locally on the coordinator.
  'set local citus.enable_local_execution = off',
  `set local citus.propagate_set_commands = 'local'`,
  `set local citus.multi_shard_modify_mode = 'sequential'`,
  'set local session_replication_role = replica',
]

/**
 * What to do before and after the rows: delete those that the migrations wrote, and lift the checks that hold for new
 * rows only.
 */
async function frameRows(admin: pg.Client): Promise<{ before: string[]; after: string[] }> {
  await admin.query(`set search_path = ''`) // as in a dump, so that names are printed whole
  const { rows: tables } = await admin.query<{ nama: string }>(
    `select oid::regclass::text as nama from pg_class
     where relkind = 'r' and relnamespace::regnamespace::text in ('public', 'keys', 'graphile_worker')`,
  )
  const before: string[] = []
  for (const { nama } of tables)
    if ((await admin.query(`select 1 from ${nama} limit 1`)).rowCount) before.push(`delete from ${nama}`)
  const { rows: checks } = await admin.query<{ lift: string; again: string }>(
    `select format('alter table %s drop constraint %I', conrelid::regclass, conname) as lift,
       format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as again
     from pg_constraint where contype = 'c' and not convalidated and conislocal
       and conrelid::regclass::text = any ($1)`,
    [tables.map(({ nama }) => nama)],
  )
  return { before: [...checks.map(({ lift }) => lift), ...before], after: checks.map(({ again }) => again) }
}

/** The rows of a dump as statements for psql. */
async function* printRows(dump: AsyncIterable<Entry>): AsyncGenerator<Buffer> {
  const { child, ended } = await startTool('pg_restore', null, ['--data-only', '--file=-'])
  async function* bytes() {
    for await (const { isi } of dump) yield isi
  }
  const fed = feedTool(bytes(), child.stdin, ended)
  fed.catch(() => {}) // awaited below
  try {
    yield* joinParts(child.stdout)
    await fed
  } finally {
    child.stdout.destroy()
    child.kill()
  }
}

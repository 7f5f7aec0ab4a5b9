import pg from 'pg'
import { hasCitus, listWorkers, nameNode, type Node, urlInDatabase, urlOnNode } from './cluster-nodes.ts'
import { LaunchProblem } from '../launch-problem.ts'
import { type EmptyOptions, ensureDatabase, prepareEmpty, withClient } from '../prepare-database.ts'
import { ensureRoles, rolePrefix } from '../schema/roles.ts'

const UNCHANGED = 'Belum ada yang diubah.'
const LOOPBACK = /^(localhost|127\.[\d.]+|\[::1\])$/

/**
 * Makes the server of `adminUrl` the coordinator of these workers, and gives each of them the database, the roles and
 * their passwords. All machines have the superuser of `adminUrl`, with the same password. It moves no rows, and can be
 * repeated. Throws LaunchProblem; what is wrong with a machine is said before anything is changed.
 */
export async function addWorkers(options: EmptyOptions, workers: readonly Node[]): Promise<void> {
  const { adminUrl, database } = options
  const { hostname, port } = new URL(adminUrl)
  const own = { host: hostname, port: Number(port || 5432) }
  const inside = urlInDatabase(adminUrl, database)
  const known = await inspectCoordinator(options, own)
  const fresh = workers.filter((node) => !known.workers.includes(nameNode(node)))
  const seen = [known.identity]
  for (const node of fresh) seen.push(await inspectWorker(options, node, own, seen))
  await createWithCitus(options, own)
  await prepareEmpty(options)
  await withClient(inside, (coordinator) => nameCoordinator(coordinator, own))
  for (const node of fresh) {
    await createWithCitus(options, node)
    await prepareEmpty({ ...options, adminUrl: urlOnNode(inside, node) })
    await withClient(inside, async (coordinator) => {
      await withClient(urlOnNode(inside, node), (worker) => declareFunctions(coordinator, worker))
      await join(coordinator, node)
    })
  }
}

async function inspectCoordinator(options: EmptyOptions, own: Node) {
  const { identity, hasDatabase } = await inspect(options, own)
  if (!hasDatabase) return { identity, workers: [] }
  return withClient(urlInDatabase(options.adminUrl, options.database), async (coordinator) => {
    const isSpread = await hasCitus(coordinator)
    if (!isSpread && (await hasTables(coordinator)))
      throw new LaunchProblem(
        'Register ini dibuat tanpa Citus, jadi tabelnya tidak bisa disebar di tempat.',
        `Cadangkan, lalu pulihkan ke klaster yang masih kosong: docs/operasi/klaster.md. ${UNCHANGED}`,
      )
    return { identity, workers: (await listWorkers(coordinator)).map(nameNode) }
  })
}

/** Returns what tells this server from all others. */
async function inspectWorker(
  options: EmptyOptions,
  node: Node,
  own: Node,
  seen: readonly string[],
): Promise<string> {
  if (LOOPBACK.test(own.host) && !LOOPBACK.test(node.host))
    throw new LaunchProblem(
      `Simpul ${nameNode(node)} tidak bisa menghubungi koordinator dengan nama ${own.host}.`,
      `Tulis pada DATABASE_URL nama yang dikenal semua mesin. ${UNCHANGED}`,
    )
  const { identity, hasDatabase } = await inspect(options, node)
  const url = urlOnNode(urlInDatabase(options.adminUrl, options.database), node)
  if (seen.includes(identity) || (hasDatabase && (await withClient(url, hasTables))))
    throw new LaunchProblem(
      `Simpul ${nameNode(node)} sudah dipakai: ia koordinatornya, disebut dua kali, atau sudah berisi register.`,
      `Sebut server yang masih kosong. ${UNCHANGED}`,
    )
  return identity
}

async function hasTables(client: pg.Client): Promise<boolean> {
  const { rowCount } = await client.query(
    `select from pg_class where relkind = 'r' and relnamespace = 'public'::regnamespace limit 1`,
  )
  return rowCount !== 0
}

/** What a machine lacks, each as the operator would set it. */
const LACKS = `array_remove(array[
  case when current_setting('is_superuser') <> 'on' then 'pengguna pada DATABASE_URL sebagai superuser' end,
  case when current_setting('citus.version', true) is null then 'shared_preload_libraries=citus' end,
  case when current_setting('wal_level') <> 'logical' then 'wal_level=logical' end,
  case when current_setting('max_locks_per_transaction')::int < 1024 then 'max_locks_per_transaction=1024' end
], null)`

async function inspect({ adminUrl, database }: EmptyOptions, node: Node) {
  const { rows } = await withClient(urlOnNode(urlInDatabase(adminUrl, 'postgres'), node), (admin) =>
    admin.query<{ lacks: string[]; identity: string; hasDatabase: boolean }>(
      `select ${LACKS} as lacks, system_identifier || ' ' || pg_postmaster_start_time() as identity,
         exists (select from pg_database where datname = $1) as "hasDatabase" from pg_control_system()`,
      [database],
    ),
  ).catch((error: unknown) => {
    throw explainSilence(node, error)
  })
  const [row] = rows
  if (!row) throw new Error('a server that says nothing of itself')
  if (row.lacks.length === 0) return row
  throw new LaunchProblem(
    `Server ${nameNode(node)} belum siap untuk klaster. Yang kurang: ${row.lacks.join(', ')}.`,
    `Atur, mulai ulang server itu, lalu ulangi. ${UNCHANGED}`,
  )
}

export function explainSilence(node: Node, error: unknown): LaunchProblem {
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'tidak dikenal'
  return new LaunchProblem(
    `Server ${nameNode(node)} dalam klaster tidak bisa dihubungi (${code}).`,
    'Periksa apakah ia menyala, dan menerima pengguna dan sandi pada DATABASE_URL, lalu ulangi.',
    error,
  )
}

/** Citus copies neither a database nor itself to another machine. */
async function createWithCitus(options: EmptyOptions, node: Node): Promise<void> {
  const { database, keyDir, prefix = rolePrefix(database) } = options
  const url = urlOnNode(urlInDatabase(options.adminUrl, 'postgres'), node)
  await withClient(url, async (admin) => {
    await ensureRoles(admin, keyDir, prefix)
    await ensureDatabase(admin, url, database, prefix)
  })
  await withClient(urlInDatabase(url, database), (admin) =>
    admin.query('create extension if not exists citus'),
  )
}

async function nameCoordinator(coordinator: pg.Client, { host, port }: Node): Promise<void> {
  if ((await listWorkers(coordinator)).length > 0) return
  await coordinator.query('select citus_set_coordinator_host($1, $2)', [host, port])
  // A table of a later migration must have as many parts as the others, whatever the server's setting is by then.
  const database = pg.escapeIdentifier(coordinator.database ?? '')
  const { rows } = await coordinator.query<{ parts: number }>(
    `select current_setting('citus.shard_count')::int as parts`,
  )
  await coordinator.query(`alter database ${database} set citus.shard_count = ${rows[0]?.parts}`)
}

/**
 * Citus would make a table on the new worker before a function that its check or policy calls. So each of them is
 * declared first, with a body that refuses; Citus then replaces the body.
 */
async function declareFunctions(coordinator: pg.Client, worker: pg.Client): Promise<void> {
  const { rows } = await coordinator.query<{ statement: string }>(
    `select format('create or replace function public.%I(%s) returns %s language plpgsql %s as %L',
       p.proname, pg_get_function_arguments(p.oid), pg_get_function_result(p.oid),
       case when p.provolatile = 'i' then 'immutable' else 'stable' end,
       'begin raise undefined_function; end') as statement
     from pg_proc p join pg_dist_object o on o.classid = 'pg_proc'::regclass and o.objid = p.oid
     where p.pronamespace = 'public'::regnamespace and p.oid in (
       select refobjid from pg_depend where refclassid = 'pg_proc'::regclass
         and classid = any ('{pg_constraint,pg_policy,pg_attrdef,pg_class}'::regclass[]))`,
  )
  await worker.query('set citus.enable_ddl_propagation = off')
  for (const { statement } of rows) await worker.query(statement)
}

async function join(coordinator: pg.Client, node: Node): Promise<void> {
  try {
    await coordinator.query('select citus_add_node($1, $2)', [node.host, node.port])
    // The coordinator serves all regencies, so it keeps none.
    await coordinator.query(
      `select citus_set_node_property(nodename, nodeport, 'shouldhaveshards', false)
       from pg_dist_node where groupid = 0 and noderole = 'primary' and shouldhaveshards`,
    )
  } catch (error) {
    if (!(error instanceof pg.DatabaseError)) throw error
    throw new LaunchProblem(
      `Koordinator tidak bisa menambahkan simpul ${nameNode(node)}: ${error.message}`,
      'Semua mesin harus menyala dan saling menghubungi dengan nama ini, dengan versi Citus yang sama. Lalu ulangi.',
      error,
    )
  }
}

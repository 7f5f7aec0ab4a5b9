import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { explainSilence } from '../db/cluster/add-workers.ts'
import { listWorkers, nameNode, type Node, urlOnNode } from '../db/cluster/cluster-nodes.ts'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'
import { countTable } from './count-rows.ts'
import type { Keterangan } from './keterangan.ts'
import { type Dump, type Moment, type Snapshot, takeSnapshot } from './snapshot.ts'

/** A machine, and the connection that holds its snapshot. The coordinator's name is ''. */
interface Machine {
  name: string
  url: string
  client: pg.Client
}
type Held = Machine & Snapshot

/** A table or sequence of the coordinator, or one part of a spread table. */
interface Part {
  machine: string
  schema: string
  table: string
  /** As its machine calls it. */
  stored: string
  isTable: boolean
}

const TRIES = 60
const AGAIN_MS = 1_000

/**
 * Runs `fn` while each machine of a cluster can be read as it was at one restore point of Citus. The machines' files
 * are not copied, because they hold people and their keys together: an erased person would stay readable in them.
 */
export async function holdClusterMoment<T>(adminUrl: string, fn: (moment: Moment) => Promise<T>): Promise<T> {
  const workers = await withClient(adminUrl, listWorkers)
  const machines: Machine[] = []
  try {
    machines.push(await connect(adminUrl, null))
    for (const node of workers) machines.push(await connect(adminUrl, node))
    for (let left = TRIES; left > 0; left--) {
      const taken = await withClient(adminUrl, (gate) => takeAll(gate, machines))
      if (taken) return await fn(await describe(taken.held, taken.titik_pulih))
      for (const { client } of machines) await client.query('rollback')
      await sleep(AGAIN_MS)
    }
    throw new LaunchProblem(
      'Klaster tidak mencapai satu saat yang sama di semua simpul: ada transaksi yang lama atau tergantung.',
      'Periksa dengan: npm run setara -- klaster keadaan. Lalu ulangi. Data tidak diubah.',
    )
  } finally {
    await Promise.all(machines.map(({ client }) => client.end()))
  }
}

async function connect(adminUrl: string, node: Node | null): Promise<Machine> {
  const url = node ? urlOnNode(adminUrl, node) : adminUrl
  const client = new pg.Client({ connectionString: url, application_name: 'setara', keepAlive: true })
  client.on('error', () => {})
  await client.connect().catch((error: unknown) => {
    throw node ? explainSilence(node, error) : error
  })
  return { name: node ? nameNode(node) : '', url, client }
}

/**
 * A restore point waits for commits that span machines, and holds back new ones until its transaction ends. So the
 * snapshots that are taken meanwhile have each such commit wholly or not at all. Null when it has to be tried again.
 */
async function takeAll(gate: pg.Client, machines: readonly Machine[]) {
  const titik_pulih = `setara-${new Date().toISOString()}`
  try {
    await gate.query(`set lock_timeout = '1s'; set idle_in_transaction_session_timeout = '5s'`)
    await gate.query('select recover_prepared_transactions()')
    await gate.query('begin')
    // A job and its case are committed one after the other.
    await gate.query('lock table graphile_worker._private_jobs in share mode')
    await gate.query('select citus_create_restore_point($1)', [titik_pulih])
    // The coordinator first: the receipt in a form is committed after its case.
    const held: Held[] = []
    for (const machine of machines) held.push({ ...machine, ...(await takeSnapshot(machine.client)) })
    if (await isInDoubt(gate, machines)) return null
    await gate.query('commit')
    return { held, titik_pulih }
  } catch (error) {
    if (error instanceof pg.DatabaseError && ['55P03', '40P01'].includes(error.code ?? '')) return null
    throw error
  }
}

/** After a failure, a worker may still wait for the second half of a commit that the coordinator has made. */
async function isInDoubt(gate: pg.Client, machines: readonly Machine[]): Promise<boolean> {
  const waiting: string[] = []
  for (const { client } of machines) {
    const { rows } = await client.query<{ gid: string }>('select gid from pg_prepared_xacts')
    waiting.push(...rows.map(({ gid }) => gid))
  }
  return (await gate.query('select from pg_dist_transaction where gid = any ($1)', [waiting])).rowCount !== 0
}

/** Of a table that each machine has, the coordinator's copy is taken. Leftovers of a move are in no placement. */
const PARTS = `
  select distinct on (c.oid, s.shardid) c.relnamespace::regnamespace::text as schema, c.relname as table,
    concat_ws('_', c.relname, s.shardid) as stored, c.relkind = 'r' as "isTable",
    case when n.groupid <> 0 then n.nodename || ':' || n.nodeport else '' end as machine
  from pg_class c left join pg_dist_shard s on s.logicalrelid = c.oid
  left join pg_dist_placement p using (shardid)
  left join pg_dist_node n on n.groupid = p.groupid and n.noderole = 'primary'
  where c.relnamespace::regnamespace::text in ('public', 'keys', 'graphile_worker') and c.relkind in ('r', 'S')
    and c.relpersistence = 'p' and not relation_is_a_known_shard(c.oid)
  order by c.oid, s.shardid, p.groupid`

async function describe(held: readonly Held[], titik_pulih: string): Promise<Moment> {
  const [coordinator] = held
  if (!coordinator) throw new Error('a cluster without a coordinator')
  const { rows: parts } = await coordinator.client.query<Part>(PARTS)
  if (parts.some(({ machine }) => !held.some(({ name }) => name === machine)))
    throw new LaunchProblem('Susunan klaster berubah selagi dicadangkan.', 'Ulangi. Data tidak diubah.')
  const partsOf = (isi: Keterangan['isi'], { name }: Held) =>
    parts.filter(({ machine, schema }) => machine === name && (schema === 'keys') === (isi === 'kunci'))
  return {
    about: { versi: 3, per: coordinator.per, basis_data: coordinator.basis_data, titik_pulih },
    count: async (isi) => {
      const jumlah: Record<string, number> = {}
      await Promise.all(held.map((machine) => countParts(machine, partsOf(isi, machine), jumlah)))
      return jumlah
    },
    dumps: (isi) => held.flatMap((machine, n) => dumpOf(machine, partsOf(isi, machine), n)),
  }
}

async function countParts({ client }: Held, parts: readonly Part[], sums: Record<string, number>) {
  for (const { schema, table, stored, isTable } of parts) {
    const jumlah = isTable && schema !== 'graphile_worker' ? await countTable(client, schema, stored) : 0
    if (jumlah > 0) sums[table] = (sums[table] ?? 0) + jumlah
  }
}

/** Citus hides the parts of its tables from other programs, and takes pg_dump's lock on one for a change. */
const OPEN_PARTS =
  '-ccitus.show_shards_for_app_name_prefixes=pg_dump -ccitus.enable_manual_changes_to_shards=on'

function dumpOf({ url, snapshot }: Held, parts: readonly Part[], n: number): Dump[] {
  if (parts.length === 0) return []
  const open = `${url}${url.includes('?') ? '&' : '?'}options=${encodeURIComponent(OPEN_PARTS)}`
  const tables = [...Map.groupBy(parts, ({ schema, table }) => `${schema}.${table}`).values()].map(
    (same) => `--table=${same[0]?.schema}.(${same.map(({ stored }) => stored).join('|')})`,
  )
  const args = [`--snapshot=${snapshot}`, '--data-only', '--strict-names', ...tables]
  return [{ url: open, args, folder: `${n}/` }]
}

import { join } from 'node:path'
import { startEmbedded } from '../../src/platform/db/embedded/embedded.ts'
import { withClient } from '../../src/platform/db/prepare-database.ts'
import { clusterHome } from './cluster.ts'

/** The server for test databases: our own temporary one, or the Citus cluster of SETARA_CITUS_URL. */
export interface TestServer {
  /** One URL for each machine, with a role that may create databases. The first one is the coordinator. */
  nodes: readonly [string, ...string[]]
  isCitus: boolean
  keyDir: string
  close(): Promise<void>
}

/** Parts of each table on a cluster. Few, because each test file copies them all. */
export const SHARDS = Number(process.env['SETARA_UJI_SHARDS'] ?? 4)

export async function openServer(): Promise<TestServer> {
  const home = clusterHome()
  const keyDir = join(home, 'kunci')
  const [coordinator, ...workers] = (process.env['SETARA_CITUS_URL'] ?? '').split(/\s+/).filter(Boolean)
  if (coordinator) return { nodes: [coordinator, ...workers], isCitus: true, keyDir, close: async () => {} }
  const running = process.env['SETARA_UJI_URL']
  if (running) return { nodes: [running], isCitus: false, keyDir, close: async () => {} }
  // Benchmarks need a server that writes to disk like a real one.
  const durable = process.env['SETARA_UJI_TAHAN'] === 'ya'
  const { adminUrl, close } = await startEmbedded({ home, durable })
  return { nodes: [adminUrl], isCitus: false, keyDir, close }
}

/** The URL of another database on the same server. */
export function within(node: string, database: string): string {
  const url = new URL(node)
  url.pathname = `/${database}`
  return url.href
}

/** Creates an empty database on each machine and connects them. */
export async function createEmpty({ nodes, isCitus }: TestServer, name: string): Promise<void> {
  if (!isCitus) return // prepareDatabase creates it
  for (const node of nodes) {
    await withClient(node, (admin) =>
      admin.query(`create database ${name} template template0 encoding 'UTF8'`),
    )
    await withClient(within(node, name), (admin) => admin.query('create extension citus'))
  }
  await withClient(within(nodes[0], name), async (admin) => {
    const [own, ...others] = nodes.map((node) => new URL(node))
    await admin.query(`alter database ${name} set citus.shard_count = ${SHARDS}`)
    await admin.query('select citus_set_coordinator_host($1, $2)', [own?.hostname, own?.port])
    for (const { hostname, port } of others)
      await admin.query('select citus_add_node($1, $2)', [hostname, port])
  })
}

/**
 * Copies or renames a database on each machine. Existing connections are closed first, because Citus keeps one open
 * to each database.
 */
export async function onDatabase({ nodes }: TestServer, name: string, statement: string): Promise<void> {
  for (const node of nodes.toReversed())
    await withClient(node, async (admin) => {
      await admin.query('select pg_terminate_backend(pid) from pg_stat_activity where datname = $1', [name])
      await admin.query(statement)
    })
}

export async function dropDatabase({ nodes }: TestServer, name: string): Promise<void> {
  const drop = `drop database if exists ${name} with (force)`
  // Citus's own process may connect again just then.
  for (const node of nodes)
    await withClient(node, (admin) => admin.query(drop).catch(() => admin.query(drop)))
}

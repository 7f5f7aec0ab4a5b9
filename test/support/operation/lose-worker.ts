import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { outageOf } from '../../../src/platform/db/outage.ts'
import { withClient } from '../../../src/platform/db/prepare-database.ts'
import type { TestDatabase } from '../database.ts'

const NODES = (process.env['SETARA_CITUS_URL'] ?? '').split(/\s+/).filter(Boolean)

/** Two workers put Bogor and Cilacap apart, with two shards or four. */
const HAS_WORKERS = NODES.length === 3

/** Runs `fn` while a regency's worker refuses this test's database. Without a cluster, the program is only told so. */
export async function withoutWorker(
  testDb: TestDatabase,
  kode: string,
  fn: () => Promise<void>,
): Promise<void> {
  const outage = outageOf(testDb.db.publik)
  if (!HAS_WORKERS) {
    const { rows } = await testDb.owner.query('select kode from wilayah where tingkat = 2 and kode <> $1', [
      kode,
    ])
    outage.reachable = ['0000', ...rows.map((row) => row.kode)]
    return fn().finally(() => (outage.reachable = null))
  }
  const { rows } = await testDb.owner.query(
    `select current_database() as name, nodename || ':' || nodeport as host from pg_dist_shard_placement
     where shardid = get_shard_id_for_distribution_column('individu', $1::text)`,
    [kode],
  )
  const [{ name, host }] = rows
  const node = NODES.find((url) => new URL(url).host === host)
  assert.ok(node)
  await withClient(node, async (admin) => {
    await admin.query(`alter database ${name} allow_connections false`)
    try {
      await admin.query('select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = $1', [
        name,
      ])
      await fn()
    } finally {
      await admin.query(`alter database ${name} allow_connections true`)
    }
  })
  while (outage.down > 0) await sleep(100)
}

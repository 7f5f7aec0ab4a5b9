import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { remove, root } from '../test/support/cluster.ts'
import type { Measured, Path } from './klaster-child.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const LEAST_RATIO = 0.5
const HOOK = pathToFileURL(join(root, 'bin', 'tsx-hook.mjs')).href

const PATHS: readonly { path: Path; nama: string; unit: string; counted: string }[] = [
  { path: 'check', nama: 'public check', unit: '/s', counted: 'one' },
  { path: 'usulan', nama: 'sending a proposal', unit: '/s', counted: 'one' },
  { path: 'alone', nama: 'one proposal at a time', unit: '/s', counted: 'one' },
  { path: 'queue', nama: "a verifier's queue", unit: '/s', counted: 'one' },
  { path: 'act', nama: "a verifier's decision", unit: '/s', counted: 'one' },
  { path: 'import', nama: 'storing an import', unit: ' rows/s', counted: '1,000 rows' },
]

/** The paths that most people use: on PostgreSQL, and on the Citus cluster of SETARA_CITUS_URL. */
export async function bench(jumlah = 100_000): Promise<BenchRow[]> {
  const [coordinator] = (process.env['SETARA_CITUS_URL'] ?? '').split(/\s+/).filter(Boolean)
  if (coordinator === undefined) {
    console.log('Nothing is measured: SETARA_CITUS_URL names no cluster (docs/manual/database.md).')
    return []
  }
  const plain = await measurePlain(jumlah, coordinator)
  const cluster = await measureIn(process.env, jumlah)
  return PATHS.map(({ path, nama, unit, counted }) => {
    const ratio = cluster.rates[path] / plain.rates[path]
    const trips = cluster.trips?.[path]
    if (!trips) throw new Error('the cluster counted nothing')
    const counts = `${trips.statements} from the program, ${trips.toWorkers} to workers, ${trips.multiShard} multi-shard, ${trips.twoPhase} two-phase`
    return {
      nama: `On Citus: ${nama}, ${printCount(jumlah)} people`,
      hasil: `${printCount(cluster.rates[path])}${unit}; statements for ${counted}: ${counts}`,
      lantai: `PostgreSQL: ${printCount(plain.rates[path])}${unit}`,
      ratio,
      allowance: printTarget(`ratio ≥ ${LEAST_RATIO}`, ratio >= LEAST_RATIO),
    }
  })
}

/** On a server that waits for the disk only if the cluster does. */
async function measurePlain(jumlah: number, coordinator: string): Promise<Measured> {
  const { rows } = await withClient(coordinator, (client) => client.query<{ fsync: string }>('show fsync'))
  const home = mkdtempSync(join(root, '.setara', 'banding-'))
  const { SETARA_CITUS_URL: _cluster, SETARA_UJI_URL: _running, ...env } = process.env
  const isDurable = rows[0]?.fsync === 'on'
  try {
    return await measureIn({ ...env, SETARA_UJI: home, SETARA_UJI_TAHAN: isDurable ? 'ya' : '' }, jumlah)
  } finally {
    await remove(home)
  }
}

/** In a process of its own, because a process knows one kind of server. */
async function measureIn(env: NodeJS.ProcessEnv, jumlah: number): Promise<Measured> {
  const child = fork(join(import.meta.dirname, 'klaster-child.ts'), [String(jumlah)], {
    env,
    execArgv: ['--import', HOOK],
  })
  const said: Measured[] = []
  child.on('message', (measured: Measured) => said.push(measured))
  const [code] = await once(child, 'close')
  if (code !== 0 || !said[0]) throw new Error('a measuring process failed')
  return said[0]
}

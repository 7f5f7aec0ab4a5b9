import { fork } from 'node:child_process'
import { on } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { remove, root } from '../test/support/cluster.ts'
import type { Path, Said } from './klaster-child.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const LEAST_RATIO = 0.5
/** Citus's default. */
const SHARDS = '32'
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
    console.log('Nothing is measured: SETARA_CITUS_URL names no cluster (docs/manual/cluster.md).')
    return []
  }
  const { plain, cluster } = await measureInTurns(jumlah, coordinator)
  const allTrips = cluster.findLast((said) => 'trips' in said)?.trips
  return PATHS.map(({ path, nama, unit, counted }) => {
    const [floors, rates] = [ratesOf(plain, path), ratesOf(cluster, path)]
    const ratios = rates.map((rate, round) => rate / (floors[round] ?? Number.NaN))
    const ratio = medianOf(ratios)
    const range = `; ratios of ${ratios.length} rounds: ${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`
    const trips = allTrips?.[path]
    if (!trips) throw new Error('the cluster counted nothing')
    const counts = `${trips.statements} from the program, ${trips.toWorkers} to workers, ${trips.multiShard} multi-shard, ${trips.twoPhase} two-phase`
    return {
      nama: `On Citus: ${nama}, ${printCount(jumlah)} people`,
      hasil: `${printCount(medianOf(rates))}${unit}; statements for ${counted}: ${counts}`,
      lantai: `PostgreSQL: ${printCount(medianOf(floors))}${unit}${ratios.length > 1 ? range : ''}`,
      ratio,
      allowance: printTarget(`ratio ≥ ${LEAST_RATIO}`, ratio >= LEAST_RATIO),
    }
  })
}

/** The two take turns round by round, so that a slow minute of the machine meets both. */
async function measureInTurns(
  jumlah: number,
  coordinator: string,
): Promise<Record<'plain' | 'cluster', Said[]>> {
  const { rows } = await withClient(coordinator, (client) => client.query<{ fsync: string }>('show fsync'))
  const home = mkdtempSync(join(root, '.setara', 'banding-'))
  const { SETARA_CITUS_URL: _cluster, SETARA_UJI_URL: _running, ...env } = process.env
  // PostgreSQL waits for the disk only if the cluster does.
  const SETARA_UJI_TAHAN = rows[0]?.fsync === 'on' ? 'ya' : ''
  const onPlain = measureIn({ ...env, SETARA_UJI: home, SETARA_UJI_TAHAN }, jumlah)
  const [plain, cluster]: [Said[], Said[]] = [[], []]
  try {
    for await (const said of measureIn({ ...process.env, SETARA_UJI_SHARDS: SHARDS }, jumlah)) {
      cluster.push(said)
      const { value } = await onPlain.next()
      if (value) plain.push(value)
    }
    await onPlain.next()
    return { plain, cluster }
  } finally {
    await onPlain.return()
    await remove(home)
  }
}

/** In a process of its own, because a process knows one kind of server. It works only while it is asked. */
async function* measureIn(env: NodeJS.ProcessEnv, jumlah: number): AsyncGenerator<Said, void> {
  const child = fork(join(import.meta.dirname, 'klaster-child.ts'), [String(jumlah)], {
    env,
    execArgv: ['--import', HOOK],
  })
  try {
    for await (const [said] of on(child, 'message', { close: ['close'] })) {
      yield said
      child.send('next')
    }
    if (child.exitCode !== 0) throw new Error('a measuring process failed')
  } finally {
    child.kill()
  }
}

function ratesOf(all: readonly Said[], path: Path): number[] {
  return all.flatMap((said) => ('path' in said && said.path === path ? said.rate : []))
}

function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN
}

import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findPostgres } from '../src/platform/db/embedded/find-postgres.mjs'

const CLIENTS = 8
/** pgbench makes this many rows for each unit of its scale. */
const ROWS_PER_SCALE = 100_000

/**
 * Reads by primary key in a second, among about `jumlah` rows. Table and statement are pgbench's own, so no change of
 * ours moves this floor. Null when PostgreSQL came without pgbench.
 */
export async function measureFloor(url: string, jumlah: number, seconds: number): Promise<number | null> {
  const pgbench = join(findPostgres()?.bin ?? '', 'pgbench')
  if (!existsSync(pgbench)) return null
  const run = (options: string) => promisify(execFile)(pgbench, [...options.split(' '), url])
  await run(`--initialize --quiet --scale=${Math.ceil(jumlah / ROWS_PER_SCALE)}`)
  const { stdout } = await run(
    `--select-only --no-vacuum --protocol=prepared --client=${CLIENTS} --jobs=2 --time=${seconds}`,
  )
  const tps = /tps = ([\d.]+)/.exec(stdout)?.[1]
  if (tps === undefined) throw new Error('pgbench gave no tps')
  return Number(tps)
}

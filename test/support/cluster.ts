import { existsSync, mkdirSync, readdirSync, rmSync, statfsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { startEmbedded } from '../../src/platform/db/embedded/embedded.ts'
import { findPlace } from '../../src/platform/db/embedded/embedded-place.ts'
import { stopPostmaster } from '../../src/platform/db/embedded/embedded-process.ts'
import { withClient } from '../../src/platform/db/prepare-database.ts'
import { findRunUser } from '../../src/platform/db/embedded/embedded-user.ts'

/** The project folder. */
export const root = join(import.meta.dirname, '..', '..')

// Tests read the commands' words, whatever the locale of the machine. What they start inherits this.
process.env['SETARA_BAHASA'] = 'id'

const PREFIX = 'uji-'
const state = join(root, '.setara')

const MEMORY = '/dev/shm'
/** What the databases of all lanes and the server's log of changes may take at once. */
const NEEDED_BYTES = 6 * 2 ** 30
/** Planning takes and frees memory all the time, and glibc would hand it back to the kernel each time. */
const KEEP_MEMORY = `glibc.malloc.trim_threshold=${2 ** 26}:glibc.malloc.mmap_threshold=${2 ** 24}`

/**
 * Starts one temporary cluster for the whole run, and returns what removes it. Test files find it
 * through SETARA_UJI and SETARA_UJI_URL. A file that runs alone starts or joins the cluster in .setara/uji.
 */
export async function startCluster(): Promise<() => Promise<void>> {
  mkdirSync(state, { recursive: true })
  const folder = chooseFolder()
  for (const name of readdirSync(folder)) {
    if (name.startsWith(PREFIX) && !isRunning(Number(name.slice(PREFIX.length))))
      await remove(join(folder, name))
  }
  const home = join(folder, `${PREFIX}${process.pid}`)
  process.env['SETARA_UJI'] = home
  // the programmes of somebody's own register here are none of the tests'
  process.env['SETARA_DATA'] = home
  process.env['GLIBC_TUNABLES'] = KEEP_MEMORY
  const cluster = await startEmbedded({ home, durable: false })
  // only for the server: some tests measure the program's memory
  delete process.env['GLIBC_TUNABLES']
  process.env['SETARA_UJI_URL'] = cluster.adminUrl
  // it would read the catalogue of each short-lived database, and replace a test's plans at a time of its own
  await withClient(cluster.adminUrl, async (admin) => {
    await admin.query('alter system set autovacuum = off')
    await admin.query('select pg_reload_conf()')
  })
  return async () => {
    await cluster.close()
    await remove(home)
  }
}

/** In memory where there is room, because each test file copies and deletes a database of 2,000 files. */
function chooseFolder(): string {
  if (!existsSync(MEMORY)) return state
  const { bavail, bsize } = statfsSync(MEMORY)
  if (bavail * bsize < NEEDED_BYTES) return state
  const folder = join(MEMORY, `setara-${process.getuid?.()}`)
  mkdirSync(folder, { recursive: true })
  return folder
}

export function clusterHome(): string {
  return process.env['SETARA_UJI'] ?? join(state, 'uji')
}

/** Stops the server that uses this home folder, and deletes the folder. */
export async function remove(home: string): Promise<void> {
  const near = join(home, 'pg', 'data')
  const data = existsSync(near) ? near : findPlace(home, findRunUser()).data
  await stopPostmaster(data)
  rmSync(dirname(data), { recursive: true, force: true })
  rmSync(home, { recursive: true, force: true })
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM'
  }
}

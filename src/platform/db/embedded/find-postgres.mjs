// Plain JavaScript, because bin/setup.mjs needs it before Node 26 is there.
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** The oldest PostgreSQL that knows all that the migrations use. */
export const OLDEST = 15

const PROGRAM = process.platform === 'win32' ? 'postgres.exe' : 'postgres'
/** Folders with one subfolder for each installed version: Debian, Homebrew on both kinds of Mac, Windows. */
const PACKAGED = [
  '/usr/lib/postgresql',
  '/opt/homebrew/opt',
  '/usr/local/opt',
  'C:\\Program Files\\PostgreSQL',
]

/**
 * Finds the programs of PostgreSQL (`postgres`, `initdb`, `pgbench`) on this machine: beside the running Node, as in a
 * conda environment, then on the search path (`bin` is empty), then where the systems' packages put them. It takes the
 * version `wanted`, which made some data, and without one the newest.
 *
 * @param {string} [wanted]
 * @returns {{ bin: string, major: string } | null}
 */
export function findPostgres(wanted) {
  let newest = null
  for (const folder of [dirname(process.execPath), '', ...packaged()]) {
    const { stdout } = spawnSync(join(folder, PROGRAM), ['--version'], { encoding: 'utf8', cwd: '/' })
    const major = /\) (\d+)/.exec(stdout ?? '')?.[1]
    if (major === undefined || Number(major) < OLDEST) continue
    // a folder such as /usr/local/bin may have links to some of the programs only
    const bin = folder && dirname(realpathSync(join(folder, PROGRAM)))
    if (major === wanted) return { bin, major }
    if (newest === null || Number(major) > Number(newest.major)) newest = { bin, major }
  }
  return newest
}

/**
 * The version that made a data folder; undefined when there is none yet.
 *
 * @param {string} data
 * @returns {string | undefined}
 */
export function readDataVersion(data) {
  const file = join(data, 'PG_VERSION')
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined
}

function packaged() {
  return PACKAGED.filter((folder) => existsSync(folder)).flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => /^(postgresql@)?\d+$/.test(name))
      .map((name) => join(folder, name, 'bin')),
  )
}

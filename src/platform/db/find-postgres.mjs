// Plain JavaScript, because bin/setup.mjs needs it before Node 24 is there.
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** The oldest PostgreSQL that we start ourselves: older ones don't know the locale provider `builtin`. */
export const OLDEST = 17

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
 * conda environment, then on the search path (`bin` is empty), then where the systems' packages put them, newest first.
 *
 * @returns {{ bin: string, major: string } | null}
 */
export function findPostgres() {
  for (const bin of [dirname(process.execPath), '', ...packaged()]) {
    const { stdout } = spawnSync(join(bin, PROGRAM), ['--version'], { encoding: 'utf8', cwd: '/' })
    const major = /\) (\d+)/.exec(stdout ?? '')?.[1]
    if (major !== undefined && Number(major) >= OLDEST) return { bin, major }
  }
  return null
}

function packaged() {
  const found = PACKAGED.filter((folder) => existsSync(folder)).flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => /^(postgresql@)?\d+$/.test(name))
      .map((name) => ({ bin: join(folder, name, 'bin'), major: Number(name.replace('postgresql@', '')) })),
  )
  return found.toSorted((a, b) => b.major - a.major).map(({ bin }) => bin)
}

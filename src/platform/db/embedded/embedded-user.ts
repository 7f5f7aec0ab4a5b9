import { spawnSync } from 'node:child_process'
import { chownSync } from 'node:fs'
import { LaunchProblem } from '../launch-problem.ts'

/**
 * The system user that the database server runs as; null means the current user. PostgreSQL refuses to run as root.
 */
export type RunUser = { name: string; uid: number; gid: number } | null

/**
 * For root: an unprivileged user that exists in passwd (initdb refuses a bare number). Otherwise null, the current
 * user.
 */
export function findRunUser(): RunUser {
  if (process.getuid?.() !== 0) return null
  for (const name of ['postgres', '_postgres', 'nobody']) {
    const uid = readId('-u', name)
    const gid = readId('-g', name)
    if (uid !== null && gid !== null && uid > 0) return { name, uid, gid }
  }
  throw new LaunchProblem(['terminal.galat.root'], ['terminal.galat.rootLangkah'])
}

/** Options for spawn that drop root rights. */
export function spawnAs(user: RunUser): { uid?: number; gid?: number } {
  return user ? { uid: user.uid, gid: user.gid } : {}
}

export function giveTo(user: RunUser, path: string): void {
  if (user) chownSync(path, user.uid, user.gid)
}

/** Whether the user can write in this folder. A parent folder may be closed to other users. */
export function canWorkIn(user: RunUser, dir: string): boolean {
  if (!user) return true
  const probe = spawnSync('/bin/sh', ['-c', 'cd -- "$1" && test -w .', 'sh', dir], {
    cwd: '/',
    ...spawnAs(user),
  })
  return probe.status === 0
}

function readId(flag: string, name: string): number | null {
  const { status, stdout } = spawnSync('id', [flag, name], { encoding: 'utf8' })
  return status === 0 ? Number(stdout.trim()) : null
}

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { LaunchProblem } from '../db/launch-problem.ts'
import { HOUR_MS } from '../lib/duration.ts'

/** A silent destination is given up after minutes, and a slow one after hours. */
const FLAGS = [
  '--contimeout=30s',
  '--timeout=5m',
  '--retries=2',
  '--low-level-retries=3',
  '--ask-password=false',
]
const LONGEST_MS = 6 * HOUR_MS
const DIRECTORY_NOT_FOUND = 3
const LONGEST_REASON = 200

/** A key in a trash would undo an erasure. As variables, because an older rclone refuses flags that it does not know. */
const BYPASS_TRASH = {
  RCLONE_DRIVE_USE_TRASH: 'false',
  RCLONE_B2_HARD_DELETE: 'true',
  RCLONE_JOTTACLOUD_HARD_DELETE: 'true',
  RCLONE_SUGARSYNC_HARD_DELETE: 'true',
  RCLONE_YANDEX_HARD_DELETE: 'true',
  RCLONE_MEGA_HARD_DELETE: 'true',
  RCLONE_ONEDRIVE_HARD_DELETE: 'true',
  RCLONE_QUATRIX_HARD_DELETE: 'true',
  RCLONE_DRIME_HARD_DELETE: 'true',
  RCLONE_PIKPAK_USE_TRASH: 'false',
}

/** The service can read no home folder, so the remotes' logins may lie beside the register. */
export function rcloneConfigIn(home: string): string {
  return join(home, 'rclone.conf')
}

/** Runs a command of rclone, and returns what `read` makes of its output. Throws LaunchProblem. */
export async function runRclone<T>(
  home: string,
  [command = '', ...flags]: readonly string[],
  paths: readonly string[],
  read: (output: Readable) => Promise<T>,
): Promise<T> {
  const config = existsSync(rcloneConfigIn(home)) && { RCLONE_CONFIG: rcloneConfigIn(home) }
  const child = spawn('rclone', [command, ...FLAGS, ...flags, '--', ...paths], {
    env: { ...process.env, ...BYPASS_TRASH, ...config },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: LONGEST_MS,
  })
  const stop = (): void => void child.kill()
  process.once('exit', stop)
  try {
    const [result, said, [code]] = await Promise.all([
      read(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ])
    if (code === 0 || (command === 'lsf' && code === DIRECTORY_NOT_FOUND)) return result
    throw new LaunchProblem(
      `Tujuan cadangan tidak bisa dipakai${nameRemote(paths)}: ${findReason(said) || 'terlalu lama'}`,
      'Periksa sambungan, sisa ruang, dan cara masuknya (docs/operasi/cadangan.md). Cadangan di mesin ini tidak tersentuh.',
    )
  } catch (error) {
    if (Object(error).code !== 'ENOENT') throw error
    throw new LaunchProblem(
      'Program rclone belum terpasang.',
      'Pasang dengan: sudo apt install rclone',
      error,
    )
  } finally {
    process.off('exit', stop)
  }
}

/** Only a remote with a name: one that is spelt out may hold a password. */
function nameRemote(paths: readonly string[]): string {
  const name = paths.map((path) => /^[\w.-]+(?=:)/.exec(path)?.[0]).find(Boolean)
  return name ? ` (${name})` : ''
}

/** Its last line, without the time, and without a destination's parameters, among which may be a password. */
function findReason(said: string): string {
  const last = said.trim().split('\n').at(-1) ?? ''
  return last
    .replace(/^[\d/]+ [\d:]+ /, '')
    .replaceAll(/"[^"]*=[^"]*"|\S*=\S*/g, '…')
    .slice(0, LONGEST_REASON)
}

/** The files in a folder and below it, by their paths within it. None if it does not exist. */
export async function listRemoteFiles(home: string, folder: string, depth: number): Promise<string[]> {
  const listed = await runRclone(home, ['lsf', '--files-only', '-R', `--max-depth=${depth}`], [folder], text)
  return listed.split('\n').filter(Boolean).toSorted()
}

export function joinRemote(destination: string, ...names: string[]): string {
  return destination + (/[:/]$/.test(destination) ? '' : '/') + names.join('/')
}

/** Is it a path of this machine, such as a USB stick, and no remote of rclone? */
export function isLocalDestination(destination: string): boolean {
  return !/^[^/]*:/.test(destination)
}

import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync, utimesSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../cluster.ts'

const git = (...argv: string[]) => spawnSync('git', argv, { cwd: root, encoding: 'utf8' }).stdout

export interface Release {
  commit: string
  /** Of its register: 1 needs `setara konversi`, 2 is migrated. */
  format: number
  name: string
}

/** The released commits, oldest first. */
export const RELEASES: readonly Release[] = readFileSync(join(root, 'deploy', 'releases.txt'), 'utf8')
  .split('\n')
  .filter((line) => /^[0-9a-f]{40} /.test(line))
  .map((line) => {
    const [commit = '', format = '', name = ''] = line.split(' ')
    return { commit, format: Number(format), name }
  })

/** Why a test that reads released commits can't run here; false when it can. */
export const NO_HISTORY: string | false = RELEASES.every(
  ({ commit }) => git('cat-file', '-t', commit) === 'commit\n',
)
  ? false
  : 'this copy does not have the git history with the commits of deploy/releases.txt'

/** A file as it was in a commit. */
export function readReleased(commit: string, path: string): string {
  return git('show', `${commit}:${path}`)
}

/** The names of the migrations that a commit had, without `.sql`. */
export function listMigrations(commit: string): string[] {
  const paths = git('ls-tree', '--name-only', commit, 'migrations/').split('\n').filter(Boolean)
  return paths.map((path) => basename(path, '.sql'))
}

/** Writes a commit of this project into a new folder, ready to run with the packages that are installed here. */
export function unpackVersion(commit: string, folder: string): void {
  mkdirSync(folder)
  const archive = spawnSync('git', ['archive', commit], { cwd: root, maxBuffer: 1e9 })
  if (spawnSync('tar', ['x', '-C', folder], { input: archive.stdout }).status !== 0)
    throw new Error(`${commit} could not be unpacked`)
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))
  // older than the packages, so that the program does not install its own
  utimesSync(join(folder, 'package-lock.json'), 0, 0)
}

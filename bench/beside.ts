import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, unlinkSync } from 'node:fs'
import { join } from 'node:path'
import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { root } from '../test/support/cluster.ts'
import { unpackVersion } from '../test/support/repository/release.ts'
import { type BenchRow, printCount } from './row.ts'

/** Results of earlier commits had Indonesian names. Each pair: how today's name begins, and the earlier name. */
const FORMER_NAMES: readonly (readonly [RegExp, RegExp])[] = [
  [/^Public check,/, /^cek status publik/],
  [/^Sending a .*, \S+ people$/, /^kirim usulan lewat web.* proses$/],
  [/^Import: checking/, /^impor: periksa/],
  [/^Import: storing .* 1 importer/, /^impor: simpan \S+ baris, (1|satu) /],
  [/^Import: storing .* 2 importers/, /^impor: simpan \S+ baris, (2|dua) /],
  [/^Monthly decision,/, /^penetapan,/],
]

/** The short name of a commit of this clone. */
export function findCommit(name: string): string {
  const argv = ['rev-parse', '--quiet', '--verify', '--short=7', '--end-of-options', `${name}^{commit}`]
  const { status, stdout } = spawnSync('git', argv, { cwd: root, encoding: 'utf8' })
  if (status !== 0)
    throw new LaunchProblem(`Klon ini tidak punya commit ${name}.`, 'Lihat yang ada: git log --oneline')
  return stdout.trim()
}

/** Runs a commit's own bench of this name, with its own packages. Returns what it printed. */
export function runAt(commit: string, name: string, jumlah?: number): Promise<string> {
  return withCommit(commit, (cwd) => {
    const size = jumlah === undefined ? [] : ['--jumlah', String(jumlah)]
    const { SETARA_UJI: _ours, ...env } = process.env
    const { status, stdout } = spawnSync(process.execPath, ['bin/setara.mjs', 'bench', name, ...size], {
      cwd,
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    if (status !== 0)
      throw new LaunchProblem(
        `Ukuran ${name} tidak selesai di commit ${commit}.`,
        'Sebabnya tertulis di atas.',
      )
    return stdout
  })
}

/** Gives `work` a temporary folder with a commit's files, and a link to our packages. */
export async function withCommit<T>(commit: string, work: (folder: string) => T | Promise<T>): Promise<T> {
  mkdirSync(join(root, '.setara'), { recursive: true })
  const home = mkdtempSync(join(root, '.setara', 'banding-'))
  try {
    const folder = join(home, commit)
    unpackVersion(commit, folder)
    if (readLock(folder) !== readLock(root)) installOwn(folder)
    return await work(folder)
  } finally {
    rmSync(home, { recursive: true, force: true })
  }
}

function installOwn(cwd: string): void {
  unlinkSync(join(cwd, 'node_modules'))
  execFileSync('npm', ['ci', '--no-audit', '--no-fund', '--ignore-scripts', '--prefer-offline'], { cwd })
}

function readLock(folder: string): string {
  return readFileSync(join(folder, 'package-lock.json'), 'utf8')
}

/** For each of today's results that is a rate and that the commit printed too: both rates, and their ratio. */
export function compareRows(rows: readonly BenchRow[], printed: string, commit: string): BenchRow[] {
  const theirs = printed.split('\n').map((line) => line.split('|').map((cell) => cell.trim()))
  return rows.flatMap(({ nama, hasil }) => {
    const former = FORMER_NAMES.find(([today]) => today.test(nama))?.[1]
    const [, , before = ''] = theirs.find(([, name = '']) => name === nama || former?.test(name)) ?? []
    const [now, then] = [readRate(hasil), readRate(before)]
    if (now === null || then === null) return []
    return {
      nama: `${nama}, beside ${commit}`,
      hasil: `${printCount(now)}/s`,
      lantai: `${commit}: ${printCount(then)}/s`,
      ratio: now / then,
    }
  })
}

/** The first whole number per second in a result, with thousands marked in either way. */
function readRate(result: string): number | null {
  const digits = /(?<![\d.,])(\d{1,3}(?:[.,]\d{3})+|\d+)(?: \p{L}+)?\/s/u.exec(result)?.[1]
  return digits === undefined ? null : Number(digits.replace(/\D/g, ''))
}

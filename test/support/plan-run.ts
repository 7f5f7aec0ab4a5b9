import { globSync } from 'node:fs'
import { relative, resolve, sep } from 'node:path'
import { root } from './cluster.ts'
import { sortLongestFirst } from './durations.ts'
import { HOW_TO_GET, type Machine, provideChromium } from './find-chromium.ts'

export interface RunPlan {
  /** In the order in which they start. */
  files: string[]
  /** A sentence for each file that is no part of this run, with what would run it. */
  elsewhere: string[]
  /** Which files are left out and why, to be said before and after the run. */
  warning?: string
  /** Whether what is left out fails the run. */
  fails: boolean
}

/** A benchmark: it fills registers of 24,000 people to compare the cost of every page. Only `--full` runs it. */
export const ONLY_FULL: readonly string[] = ['bench/halaman.long.test.ts']

/** These need Citus, which neither Debian nor conda-forge has. They run when their setting says where it is. */
export const ONLY_CITUS: Readonly<Record<string, string>> = {
  'test/klaster.long.test.ts': 'SETARA_CITUS_BIN',
  'test/flow/cluster-paths.long.test.ts': 'SETARA_CITUS_URL',
}

const FLAGS: readonly string[] = ['--long', '--full', '--record']

export function isCi(env: NodeJS.ProcessEnv): boolean {
  return ['true', '1'].includes(env['CI'] ?? '')
}

export function isLong(file: string): boolean {
  return /\.long\.test\.tsx?$/.test(file)
}

export function needsBrowser(file: string): boolean {
  return file.startsWith('test/browser/')
}

/** What runs for these arguments: the named files, else the long ones for `--long`, else all the others. */
export function planRun(args: readonly string[], machine: Machine, say: (line: string) => void): RunPlan {
  const named = args.filter((arg) => !FLAGS.includes(arg) && !SHARD.test(arg))
  const wanted =
    named.length > 0
      ? named.flatMap(findFiles)
      : findFiles('{src,test,bench}/**/*.test.{ts,tsx}').filter(
          (file) => isLong(file) === args.includes('--long'),
        )
  const lacks = (file: string) => (named.length > 0 ? undefined : findLack(file, args, machine.env))
  const elsewhere = wanted.filter(lacks).map((file) => `${file} runs only with ${lacks(file)}.`)
  const runnable = new Set(wanted.filter((file) => !lacks(file)))
  const files = takeShard(sortLongestFirst([...runnable]), args)
  const inBrowser = files.filter(needsBrowser)
  if (inBrowser.length === 0 || provideChromium(machine, say) !== undefined)
    return { files, elsewhere, fails: false }
  const rule = '!'.repeat(100)
  const lines = ['NOT RUN, because this machine has no Chromium:', ...inBrowser.map((file) => `  ${file}`)]
  return {
    files: files.filter((file) => !needsBrowser(file)),
    elsewhere,
    warning: [rule, ...lines, HOW_TO_GET, rule].join('\n'),
    fails: named.length > 0 || isCi(machine.env),
  }
}

/** The flag or setting that this file needs, and that the run does not have. */
function findLack(file: string, args: readonly string[], env: NodeJS.ProcessEnv): string | undefined {
  if (ONLY_FULL.includes(file) && !args.includes('--full')) return '--full'
  const setting = ONLY_CITUS[file]
  return setting !== undefined && !env[setting] ? setting : undefined
}

const SHARD = /^--shard=(\d+)\/(\d+)$/

/** With `--shard=2/4`: the second of every four files, so that several machines share a run. */
function takeShard(files: readonly string[], args: readonly string[]): string[] {
  const [, part = 1, parts = 1] = args.flatMap((arg) => SHARD.exec(arg) ?? []).map(Number)
  if (part < 1 || part > parts)
    throw new Error(`There is no shard ${part} of ${parts}. The first is --shard=1/${parts}.`)
  return files.filter((_, at) => at % parts === part - 1)
}

function findFiles(pattern: string): string[] {
  const found = globSync(pattern, { cwd: root })
  if (found.length === 0)
    throw new Error(`No file matches ${pattern}. Give its path from the project folder.`)
  return found.map((file) => relative(root, resolve(root, file)).replaceAll(sep, '/'))
}

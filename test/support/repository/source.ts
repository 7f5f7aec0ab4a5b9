import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../cluster.ts'

export interface SourceFile {
  path: string
  text: string
  /** The source text without comments and without the contents of strings and templates. */
  code: string
}

/** Files that git tracks or would track. Outside a git clone (in a release archive) the list is empty. */
export function listFiles(): string[] {
  const { stdout, status } = spawnSync(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    {
      cwd: root,
      encoding: 'utf8',
      maxBuffer: 64 << 20,
    },
  )
  if (status !== 0) throw new Error('git ls-files failed')
  return [...new Set(stdout.split('\0'))].filter((path) => path !== '' && existsSync(join(root, path)))
}

export function readSource(path: string): SourceFile {
  const text = readFileSync(join(root, path), 'utf8')
  return { path, text, code: codeOf(text) }
}

// Accurate enough for a formatted file. If it misreads a part, that part is not checked.
function codeOf(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/(^|[\s;{(])\/\/.*$/gm, '$1')
    .replace(/'(?:[^'\\\n]|\\.)*'/g, "''")
    .replace(/"(?:[^"\\\n]|\\.)*"/g, '""')
    .replace(/`(?:[^`\\]|\\.)*`/g, '``')
    .replace(/>[^<>{}=;]*<\//g, '></')
}

export interface FunctionSize {
  name: string
  line: number
  lines: number
}

const START =
  /^(\s*)(?:export )?(?:default )?(?:async )?(?:function\*? (\w+)|(?:const|let) (\w+) = (?:async )?\(.*=> [{(]$|(?:static |private )?(?:async )?(\w+)\(.*\)(?:: .+)? \{$)/
const KEYWORDS = new Set(['if', 'for', 'while', 'switch', 'catch', 'with'])

/**
 * Named functions in a formatted file. A function ends at the closing line with the same indentation as its first
 * line.
 */
export function functionsOf(text: string): FunctionSize[] {
  const lines = text.split('\n')
  const found: FunctionSize[] = []
  lines.forEach((line, index) => {
    const match = START.exec(line)
    const name = match?.[2] ?? match?.[3] ?? match?.[4]
    if (!match || name === undefined || KEYWORDS.has(name)) return
    const close = new RegExp(`^${match[1] ?? ''}[})]`)
    const body = lines.findIndex((candidate, at) => at >= index && candidate.endsWith('{') && at - index < 12)
    const end = lines.findIndex((candidate, at) => at > Math.max(index, body) && close.test(candidate))
    if (end > index) found.push({ name, line: index + 1, lines: end - index + 1 })
  })
  return found
}

/** Our own modules that a file imports, as paths relative to the project folder. */
export function importsOf(file: SourceFile): string[] {
  const folder = join(file.path, '..')
  const found = file.text.matchAll(/(?:from|import\()\s*'(\.[^']+)'/g)
  return [...found].flatMap((match) => (match[1] === undefined ? [] : join(folder, match[1])))
}

/** Our own modules that are loaded before a file runs: not those for types alone, nor those that it loads later. */
export function loadsOf(file: SourceFile): string[] {
  const found = file.text.matchAll(/^(?:import|export) (?!type )(?:[\w\s{},*$]+ from )?'(\.[^']+)'/gm)
  return [...found].map(([, path = '']) => join(file.path, '..', path))
}

/** The circles among these files' imports, each as the way round it. */
export function findCycles(files: readonly SourceFile[]): string[] {
  const loads = new Map(files.map((file) => [file.path, loadsOf(file)]))
  const done = new Set<string>()
  const walk = (path: string, way: readonly string[]): string[] => {
    if (way.includes(path)) return [[...way.slice(way.indexOf(path)), path].join(' > ')]
    if (done.has(path)) return []
    done.add(path)
    return (loads.get(path) ?? []).flatMap((next) => walk(next, [...way, path]))
  }
  return files.flatMap((file) => walk(file.path, []))
}

/** Packages and node: modules that a file imports. */
export function packagesOf(file: SourceFile): string[] {
  const found = file.text.matchAll(/(?:from|import|import\()\s*'([^.'][^']*)'/g)
  return [...found].flatMap((match) => match[1] ?? [])
}

/** The layer of a file: `store`, `routes`, `pages`, `jobs`, or '' (rules and acts). */
export function layerOf(path: string): string {
  return (
    /-(store|routes|pages?|jobs)(?:\.test)?\.tsx?$/.exec(basename(path))?.[1]?.replace(/^page$/, 'pages') ??
    ''
  )
}

/** The folder below a group of src (`main` is its own), or '' for files elsewhere. */
export function folderOf(path: string): string {
  return path.startsWith('src/main/') ? 'main' : (/^src\/[^/]+\/([^/]+)\//.exec(path)?.[1] ?? '')
}

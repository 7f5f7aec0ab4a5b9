import { createSecretKey, type KeyObject, randomBytes } from 'node:crypto'
import {
  existsSync,
  linkSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'

const KEY_BYTES = 32
const LINE = /^(kek-[1-9][0-9]{0,3}|indeks(?:-[1-9][0-9]?)?|samaran|pin-lama) ([0-9a-f]{64})$/

export interface KeyFiles {
  /** Version → key. */
  kek: ReadonlyMap<number, KeyObject>
  indeks: KeyObject
  /** Version → key that has replaced `indeks` where people and families are searched; from 2 on. */
  indeksLater: ReadonlyMap<number, KeyObject>
  samaran: KeyObject
  /** In a register that was converted from version 0.1.0: the key with which that version hashed PINs. */
  formerPin?: KeyObject | undefined
}

/**
 * Reads the master keys from `dir`/induk (mode 0600), and creates them on the first start. Each line is `name hex`:
 * `kek-1`, `kek-2`, ... encrypt the keys of subjects, `indeks` is the key of the blind indexes, `indeks-2`, ... of those
 * whose key was replaced, `samaran` that of the officers' pseudonyms. Throws when other users of the host can read the
 * file, and when it is incomplete: replacing a lost key would make existing data unreadable for ever.
 */
export function readKeyFiles(dir: string): KeyFiles {
  const path = join(dir, 'induk')
  const text = readPrivate(path) ?? createKeys(dir, path)
  const keys = new Map(
    text
      .trimEnd()
      .split('\n')
      .map((line) => readLine(path, line)),
  )
  const versionsOf = (kind: string) =>
    new Map(
      [...keys].flatMap(([name, key]) =>
        name.startsWith(`${kind}-`) ? [[Number(name.slice(kind.length + 1)), key] as const] : [],
      ),
    )
  const kek = versionsOf('kek')
  const [indeks, samaran] = [keys.get('indeks'), keys.get('samaran')]
  if (!indeks || !samaran || kek.size === 0) throw broken(path)
  return { kek, indeks, indeksLater: versionsOf('indeks'), samaran, formerPin: keys.get('pin-lama') }
}

/** True when `dir` has master keys. Ask this before opening the keystore, because opening creates them. */
export function hasKeyFiles(dir: string): boolean {
  return existsSync(join(dir, 'induk'))
}

/**
 * Two processes may start at the same time. A complete file is linked into place, and the later process reads the
 * file of the earlier one.
 */
function createKeys(dir: string, path: string): string {
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  const lines = ['kek-1', 'indeks', 'samaran'].map(
    (name) => `${name} ${randomBytes(KEY_BYTES).toString('hex')}\n`,
  )
  const draft = `${path}.${process.pid}.${randomBytes(4).toString('hex')}`
  writeFileSync(draft, lines.join(''), { mode: 0o600, flag: 'wx', flush: true })
  try {
    linkSync(draft, path)
  } catch (error) {
    if (!isCode(error, 'EEXIST')) throw error
  } finally {
    rmSync(draft)
  }
  const text = readPrivate(path)
  if (text === null) throw broken(path)
  return text
}

/** How soon a running program uses a new key. */
const REREAD_MS = 5_000

/**
 * The keys as the file has them now, because a running program must use new ones soon. A file that was taken away after
 * the start, or can't be read at this moment, stops nobody.
 */
export function followKeyFiles(files: KeyFiles, reread: () => KeyFiles): () => KeyFiles {
  let known = files
  let readAt = Date.now()
  return () => {
    const now = Date.now()
    if (now - readAt < REREAD_MS) return known
    readAt = now
    try {
      known = reread()
    } catch {
      // see above
    }
    return known
  }
}

/** Adds the next version of a key to the file in `dir`. Returns its version. */
export function addKey(dir: string, kind: 'kek' | 'indeks'): number {
  const { kek, indeksLater } = readKeyFiles(dir)
  const version = Math.max(1, ...(kind === 'kek' ? kek : indeksLater).keys()) + 1
  rewrite(dir, (lines) => [...lines, `${kind}-${version} ${randomBytes(KEY_BYTES).toString('hex')}`])
  return version
}

/** Stores `KeyFiles.formerPin`. */
export function keepFormerPinKey(dir: string, key: KeyObject): void {
  const line = `pin-lama ${key.export().toString('hex')}`
  rewrite(dir, (lines) => [...lines.filter((one) => !one.startsWith('pin-lama ')), line])
}

/** Throws away the key-encryption keys before this version. Nothing that they encrypt can be read afterwards. */
export function dropOldKeks(dir: string, version: number): void {
  rewrite(dir, (lines) => lines.filter((line) => Number(/^kek-(\d+) /.exec(line)?.[1] ?? version) >= version))
}

function rewrite(dir: string, change: (lines: readonly string[]) => readonly string[]): void {
  const path = join(dir, 'induk')
  const draft = `${path}.${process.pid}.${randomBytes(4).toString('hex')}`
  const lines = change(readFileSync(path, 'utf8').trimEnd().split('\n'))
  writeFileSync(draft, lines.map((line) => `${line}\n`).join(''), { mode: 0o600, flag: 'wx', flush: true })
  renameSync(draft, path)
}

function readPrivate(path: string): string | null {
  try {
    if (process.platform !== 'win32' && (statSync(path).mode & 0o077) !== 0) {
      throw new Error(`Berkas kunci ${path} bisa dibaca pengguna lain. Jalankan: chmod 600 '${path}'`)
    }
    return readFileSync(path, 'utf8')
  } catch (error) {
    if (isCode(error, 'ENOENT')) return null
    throw error
  }
}

function readLine(path: string, line: string): [string, KeyObject] {
  const [, name, hex] = LINE.exec(line) ?? []
  if (!name || !hex) throw broken(path)
  return [name, createSecretKey(Buffer.from(hex, 'hex'))]
}

function broken(path: string): Error {
  return new Error(`Berkas kunci ${path} rusak. Pulihkan dari cadangan; jangan membuat kunci baru.`)
}

function isCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code
}

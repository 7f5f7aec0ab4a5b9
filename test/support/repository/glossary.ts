import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../cluster.ts'

export interface Glossary {
  /** Words that must not be part of any name in the program. */
  bannedAnywhere: string[]
  /** Additional words that must not be part of a table or column name. */
  bannedInData: string[]
  terms: string[]
}

/** Reads the tables of docs/reference/glossary.md. */
export function readGlossary(): Glossary {
  const rows = readFileSync(join(root, 'docs', 'reference', 'glossary.md'), 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) => line.split('|').map((cell) => cell.trim()))
  const banned = rows.flatMap((cells) => (cells[3] ?? '').split(',')).flatMap((word) => word.trim() || [])
  const terms = rows.flatMap((cells) =>
    [...(cells[1] ?? '').matchAll(/`([a-z_]+)`/g)].flatMap((found) => found[1] ?? []),
  )
  return {
    bannedAnywhere: banned.flatMap((word) => /^\*\*(\w+)\*\*$/.exec(word)?.[1] ?? []),
    bannedInData: banned.filter((word) => !word.startsWith('**')),
    terms,
  }
}

/** Splits `findUsulanByNik` and `usulan_peristiwa` into words. */
export function wordsOf(name: string): string[] {
  return name
    .replace(/([a-z0-9])([A-Z])/g, '$1_$2')
    .replace(/([A-Z])([A-Z][a-z])/g, '$1_$2')
    .toLowerCase()
    .split(/[_$]+/)
    .filter(Boolean)
}

/** The first banned term that the name contains. A term may be several words joined by `_`. */
export function bannedIn(name: string, banned: readonly string[]): string | undefined {
  const joined = `_${wordsOf(name).join('_')}_`
  return banned.find((word) => joined.includes(`_${word}_`))
}

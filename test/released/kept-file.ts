import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Release, RELEASES } from '../support/repository/release.ts'

/** One of a release's registers: with all parties, or of a regency on its own. */
export interface Kept extends Release {
  isAlone?: boolean
}

/** The stored registers of a regency on its own. */
export const ALONE: readonly Kept[] = RELEASES.map((release) => ({ ...release, isAlone: true })).filter(
  (kept) => existsSync(fileOf(kept, 'register.json.br')),
)

export function fileOf({ commit, isAlone }: Kept, part: 'register.json.br' | 'client.tsv'): string {
  return join(import.meta.dirname, `${commit.slice(0, 8)}${isAlone ? '.alone' : ''}.${part}`)
}

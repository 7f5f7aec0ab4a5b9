import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { IS_FULL } from '../support/pairwise.ts'
import { type Release, RELEASES } from '../support/repository/release.ts'

/** One of a release's registers: of a regency on its own, of a village, or without `mode` one with all parties. */
export interface Kept extends Release {
  mode?: 'alone' | 'village'
}

/** The stored registers of this mode, oldest first. */
export function listKept(mode: NonNullable<Kept['mode']>): Kept[] {
  return RELEASES.map((release) => ({ ...release, mode })).filter((kept) => existsSync(fileOf(kept)))
}

/**
 * Is a month played on this register, until all its open cases have ended? That takes twice as long as all other checks, so
 * an ordinary run does it for the oldest of each format, for every fourth after it, and for the last.
 */
export function isPlayedOn({ commit, format }: Release): boolean {
  const place = RELEASES.filter((one) => one.format === format).findIndex((one) => one.commit === commit)
  return IS_FULL || place % 4 === 0 || commit === RELEASES.at(-1)?.commit
}

export function fileOf({ commit, mode }: Kept): string {
  return join(import.meta.dirname, `${commit.slice(0, 8)}${mode ? `.${mode}` : ''}.register.json.br`)
}

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type Release, RELEASES } from '../support/repository/release.ts'

/** One of a release's registers: of a regency on its own, of a village, or without `mode` one with all parties. */
export interface Kept extends Release {
  mode?: 'alone' | 'village'
}

/** The stored registers of this mode, oldest first. */
export function listKept(mode: NonNullable<Kept['mode']>): Kept[] {
  return RELEASES.map((release) => ({ ...release, mode })).filter((kept) => existsSync(fileOf(kept)))
}

export function fileOf({ commit, mode }: Kept): string {
  return join(import.meta.dirname, `${commit.slice(0, 8)}${mode ? `.${mode}` : ''}.register.json.br`)
}

import { sayCode } from '../../platform/lib/language.ts'
import { CODE_WORDS } from '../../core/penduduk/cells/code-tables.ts'
import { HUBUNGAN } from '../../core/penduduk/keluarga/keluarga.ts'
import type { FindChoices } from '../../core/perkara/look.ts'

/** The SIAK codes of a column, as words to choose from. */
export function chooseCode(name: keyof typeof CODE_WORDS): FindChoices {
  return async () => CODE_WORDS[name].map((text, n) => ({ value: String(n + 1), text: sayCode(text) }))
}

/** What somebody who joins a family can be to its head. */
export const chooseHubungan: FindChoices = async () =>
  Object.entries(HUBUNGAN)
    .filter(([name]) => name !== 'kepala_keluarga')
    .map(([name, kode]) => ({ value: String(kode), text: sayCode(name) }))

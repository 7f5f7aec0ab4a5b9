import type { Terms } from './entries.ts'

/** A living person who belonged to the family of a place, with their family of today. */
export interface Member {
  individu_id: string
  keluarga_id: string
  isAdult: boolean
}

/**
 * The family that holds a place after any number of life events; null when nobody is left. It stays where a member
 * has stayed. Otherwise it follows the payee, or else an adult, or else a child.
 */
export function transferPlace(
  place: Pick<Terms, 'keluarga_id' | 'individu_id'>,
  members: readonly Member[],
): string | null {
  const ordered = members.toSorted((a, b) => a.individu_id.localeCompare(b.individu_id))
  const heir =
    ordered.find(({ keluarga_id }) => keluarga_id === place.keluarga_id) ??
    ordered.find(({ individu_id }) => individu_id === place.individu_id) ??
    ordered.find(({ isAdult }) => isAdult) ??
    ordered[0]
  return heir?.keluarga_id ?? null
}

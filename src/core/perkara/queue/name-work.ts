import { findWords } from '../../../platform/lib/language.ts'
import type { Turn } from './queue-store.ts'

/**
 * What the work on the cases of a kind and status is called, for a role with these turns. The name is the first that
 * exists of: the role's own, that of its only act, that of the status.
 */
export function findWorkName(
  peran: string,
  { kind, status, steps }: Pick<Turn, 'status' | 'steps'> & { kind: { jenis: string } },
): string | undefined {
  const [only, ...others] = new Set(steps.map(({ tindakan }) => tindakan))
  const ofStatus = `pekerjaan.${kind.jenis}.${status}`
  return findWords([`${ofStatus}.${peran}`, ...(others.length === 0 ? [`pekerjaan.${only}`] : []), ofStatus])
}

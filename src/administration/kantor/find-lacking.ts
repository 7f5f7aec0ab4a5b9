import { say } from '../../platform/lib/language.ts'
import type { Appointed } from './stuck/find-missing.ts'

/** One visits, one verifies, and a third reviews the appeal. */
const FEWEST = 3
/** One of each; none of them belongs to a party that may be absent. */
const OTHERS: readonly string[] = ['operator_desa', 'pengawas', 'dpo']

/** Staff both visit and verify, as a list of officers writes it. */
export const BOTH_ROLES = 'verifikator+petugas_lapangan'

/** A role for each person whom the smallest office, or the ministry, still lacks. */
export function listVacancies(officers: readonly Appointed[], isMinistry = false): string[] {
  const holders = (peran: string) =>
    officers.filter((one) => one.peran === peran).map(({ petugas_id }) => petugas_id)
  const fill = (peran: string, wanted: number): string[] =>
    Array.from({ length: wanted - holders(peran).length }, () => peran)
  if (isMinistry) return [...fill('pusdatin', 2), ...fill('menteri', 1)]
  const heads = holders('kepala_opd')
  // on a case a head has the head's part
  const besideHeads = (peran: string) => holders(peran).filter((id) => !heads.includes(id))
  const [visitors, verifiers] = [besideHeads('petugas_lapangan'), besideHeads('verifikator')]
  const all = new Set([...visitors, ...verifiers])
  const jumlah = Math.max(FEWEST - all.size, FEWEST - 1 - verifiers.length, 1 - visitors.length)
  return [...fill('kepala_opd', 2), ...fill(BOTH_ROLES, jumlah), ...OTHERS.flatMap((peran) => fill(peran, 1))]
}

/** The same in words: a head, a deputy, three staff, and those who watch the office. */
export function findLacking(officers: readonly Appointed[]): string[] {
  return [...Map.groupBy(listVacancies(officers), (peran) => peran)].flatMap(
    ([peran, { length: jumlah }]) => {
      if (peran === 'kepala_opd')
        return [say('kantor.kurang.kepala'), say('kantor.kurang.wakil')].slice(-jumlah)
      return peran === BOTH_ROLES ? say('kantor.kurang.staf', { jumlah }) : say(`peran.${peran}`)
    },
  )
}

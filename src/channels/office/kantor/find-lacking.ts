import { say } from '../../../platform/lib/language.ts'
import type { Appointed } from '../stuck/find-missing.ts'

/** One visits, one verifies, and a third reviews the appeal. */
const FEWEST = 3
/** One of each; none of them belongs to a party that may be absent. */
const OTHERS: readonly string[] = ['operator_desa', 'pengawas', 'dpo']

/** Whom the smallest office still lacks, in words: a head, a deputy, three staff, and those who watch it. */
export function findLacking(officers: readonly Appointed[]): string[] {
  const holders = (peran: string) =>
    officers.filter((one) => one.peran === peran).map(({ petugas_id }) => petugas_id)
  const heads = holders('kepala_opd')
  // on a case a head has the head's part
  const besideHeads = (peran: string) => holders(peran).filter((id) => !heads.includes(id))
  const [visitors, verifiers] = [besideHeads('petugas_lapangan'), besideHeads('verifikator')]
  const all = new Set([...visitors, ...verifiers])
  const jumlah = Math.max(FEWEST - all.size, FEWEST - 1 - verifiers.length, 1 - visitors.length)
  return [
    ...(heads.length < 1 ? [say('kantor.kurang.kepala')] : []),
    ...(heads.length < 2 ? [say('kantor.kurang.wakil')] : []),
    ...(jumlah > 0 ? [say('kantor.kurang.staf', { jumlah })] : []),
    ...OTHERS.filter((peran) => holders(peran).length === 0).map((peran) => say(`peran.${peran}`)),
  ]
}

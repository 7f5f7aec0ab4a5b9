import type { Act } from '../../platform/audit/act.ts'
import { PENELITI } from '../../measures/survei/survei-store.ts'
import type { Tujuan } from './instrumen/instrumen.ts'

/** The field work of each role. */
export const TUJUAN_OF: Readonly<Record<string, readonly Tujuan[]>> = {
  petugas_lapangan: ['kunjungan', 'bencana', 'usulan', 'tawaran'],
  perguruan_tinggi: ['wawancara', 'cacah'],
  peneliti: ['cacah'],
  operator_desa: ['bencana'],
  verifikator: ['bencana', 'usulan', 'tawaran'],
}
export const SENDERS = Object.keys(TUJUAN_OF)
/** Who has a route. */
export const WALKERS: readonly string[] = ['petugas_lapangan', ...PENELITI]
/** Who settles held work. Researchers settle their own. */
export const SETTLERS = ['verifikator', ...PENELITI] as const
/** Who sees the phones and the work of others. */
export const SUPERVISORS: readonly string[] = [...SETTLERS, 'kepala_opd']
/** Who may upload a colleague's rescue file. The village office may not: they are neighbours. */
export const RESCUERS: readonly string[] = ['petugas_lapangan', ...SUPERVISORS]

export function hasTujuan({ actor }: Pick<Act, 'actor'>, tujuan: Tujuan): boolean {
  return TUJUAN_OF[actor.peran]?.includes(tujuan) ?? false
}

export function isResearcher({ actor }: Pick<Act, 'actor'>): boolean {
  return PENELITI.some((peran) => peran === actor.peran)
}

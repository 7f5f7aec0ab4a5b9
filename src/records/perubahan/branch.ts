import type { Pengusul } from '../../core/perkara/citizen/tiket.ts'
import { isFakta, isSmall, type KolomPerubahan } from './kolom.ts'
import { hasWish, type ProtectionWish } from '../../core/form/protection-question.ts'

/** One fact of a person: settled in the village, by the Dinas Sosial, or unseen by the village. */
export const FACT_BRANCHES = ['desa', 'langsung', 'khusus'] as const
/** A matter that is put right elsewhere in the register. */
export const REPORT_BRANCHES = ['laporan', 'laporan_khusus'] as const
/** The village office does not see a branch whose name ends in `khusus`. */
export const BRANCHES = [
  ...FACT_BRANCHES,
  ...REPORT_BRANCHES,
  'pindah_khusus',
  'desil_khusus',
  'hapus_khusus',
] as const
export type Branch = (typeof BRANCHES)[number]

interface Asked extends ProtectionWish {
  kolom: KolomPerubahan
  benar: string
  /** The address may lie in another village than the register has. */
  hasMoved: boolean
  /** It says that what a page tells of a programme is wrong. */
  isAboutAid?: boolean | undefined
  /** An outsider's report is all his own words, which the village must not read. */
  pengusul?: Pengusul | undefined
}

/** Who works on a request. `person` is null for somebody who was not found. */
export function branchOf(
  { kolom, benar, hasMoved, isAboutAid, pengusul, ...wish }: Asked,
  person: { isSealed: boolean; nama_lengkap: string | null } | null,
): Branch {
  if (kolom === 'pindah' || (kolom === 'alamat' && hasMoved)) return 'pindah_khusus'
  if (kolom === 'desil') return 'desil_khusus'
  if (kolom === 'hapus') return 'hapus_khusus'
  const isHidden = person === null || person.isSealed || hasWish(wish)
  // neighbours read nothing about somebody's money, or what they were flagged for
  if (!isFakta(kolom))
    return !isHidden && !isAboutAid && pengusul !== 'lain' && (kolom === 'keluarga' || kolom === 'lainnya')
      ? 'laporan'
      : 'laporan_khusus'
  if (isHidden) return 'khusus'
  return isSmall(kolom, person.nama_lengkap, benar) ? 'desa' : 'langsung'
}

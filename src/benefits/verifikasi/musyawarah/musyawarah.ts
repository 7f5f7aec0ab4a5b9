/** Groups that a berita acara lists: present, or absent with the way they were invited. */
export const KELOMPOK = ['perempuan', 'disabilitas', 'lansia', 'adat', 'ormas'] as const
export type Kelompok = (typeof KELOMPOK)[number]

export interface Attendance {
  kelompok: Kelompok
  hadir: boolean
  /** Who was present; or why the group was absent and how it was invited. */
  keterangan: string
}

export interface Musyawarah {
  /** `sptjm`: a signed statement instead of a meeting. */
  dasar: 'berita_acara' | 'sptjm'
  hadir_perempuan: number
  hadir_laki_laki: number
  kehadiran: readonly Attendance[]
}

/** The numbers of the inclusion quorum. No decree defines them yet: the date comes from the project's own rules. */
export const QUORUM = { perempuan_persen: 30, kelompok_lain: 2, berlaku_dari: '2022-01-01' } as const

/** True when at least 30% of the participants are women, and at least two of the other groups are present. */
export function hasInclusionQuorum(musyawarah: Musyawarah): boolean {
  const { hadir_perempuan, hadir_laki_laki, kehadiran } = musyawarah
  const hadir = hadir_perempuan + hadir_laki_laki
  const others = new Set(
    kehadiran.filter((row) => row.hadir && row.kelompok !== 'perempuan').map((row) => row.kelompok),
  )
  const enoughWomen = hadir > 0 && hadir_perempuan * 100 >= hadir * QUORUM.perempuan_persen
  return enoughWomen && others.size >= QUORUM.kelompok_lain
}

/**
 * Groups that a berita acara must list, present or absent. `adat` is not included, because it is needed only where
 * there are such communities.
 */
export const INVITED: readonly Kelompok[] = ['perempuan', 'disabilitas', 'lansia', 'ormas']

/** The required groups that are missing in the record. Always empty for an SPTJM, which is not a meeting. */
export function findMissingKelompok(musyawarah: Musyawarah): Kelompok[] {
  if (musyawarah.dasar === 'sptjm') return []
  const told = new Set(musyawarah.kehadiran.map((row) => row.kelompok))
  return INVITED.filter((kelompok) => !told.has(kelompok))
}

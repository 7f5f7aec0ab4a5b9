/** Evidence of a person's identity other than a NIK. */
export const BUKTI = [
  'kk',
  'akta_lahir',
  'surat_pengganti',
  'surat_lain',
  'surat_lembaga',
  'dua_saksi',
  'belum_ada',
] as const
export type Bukti = (typeof BUKTI)[number]

export type FirstTingkatBukti = 'L0' | 'L1' | 'L2' | 'L3'

/** The evidence level of each paper. Level 1 needs an institution's letter and two witnesses. */
const TINGKAT: Readonly<Record<Bukti, 0 | 2 | 3>> = {
  kk: 3,
  akta_lahir: 3,
  surat_pengganti: 2,
  surat_lain: 2,
  surat_lembaga: 0,
  dua_saksi: 0,
  belum_ada: 0,
}

/** The highest level that these papers and witnesses reach together. */
export function tingkatOf(bukti: readonly Bukti[]): FirstTingkatBukti {
  const paper = Math.max(0, ...bukti.map((satu) => TINGKAT[satu]))
  if (paper === 3) return 'L3'
  if (paper === 2) return 'L2'
  return bukti.includes('surat_lembaga') && bukti.includes('dua_saksi') ? 'L1' : 'L0'
}

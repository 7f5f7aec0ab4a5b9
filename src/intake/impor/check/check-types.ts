/** What a file is for: proposals, people who are registered already, or their welfare tenths. */
export type Tujuan = 'usulan' | 'register' | 'desil'

/** What the check of a file has counted: its records, those that can't be stored, and people or families known already. */
export interface CheckCounts {
  jumlah: number
  ditolak: number
  tercatat: number
}

// The phone's bundle imports this file, so it imports nothing.

/** Animals that are counted when the family has any. */
export const TERNAK = ['sapi', 'kerbau', 'kuda', 'babi', 'kambing'] as const

/** The dwelling's columns besides the criteria. A visit's questions have the same names. */
export const DWELLING = [
  'kepemilikan',
  'luas_lantai',
  'lantai',
  'dinding',
  'atap',
  'air',
  'penerangan',
  'daya',
  'bahan_bakar',
  'jamban',
  'kloset',
  'pembuangan',
  'aset',
  ...TERNAK.map((nama) => `jumlah_${nama}` as const),
] as const

type Values = readonly (boolean | number)[]
type Contradiction = readonly [nama: string, nilai: Values, lain: string, nilai_lain: Values]

/**
 * Pairs of answers that can't both be true, in the codes of Regsosek. Where the criterion leaves room, as with a
 * cement floor or a wooden wall, either answer stands.
 */
export const CONTRADICTIONS: readonly Contradiction[] = [
  ['lantai', [1, 2, 3, 4], 'lantai_tanah', [true]],
  ['lantai', [8], 'lantai_tanah', [false]],
  ['dinding', [1], 'dinding_bambu', [true]],
  ['dinding', [2, 4, 6], 'dinding_bambu', [false]],
  ['penerangan', [2, 4], 'listrik_450', [false]],
  ['daya', [900, 1300, 2200, 3500], 'listrik_450', [true]],
  ['daya', [450], 'listrik_450', [false]],
  ['bahan_bakar', [1], 'penerangan', [4]],
  ['jamban', [1], 'tanpa_jamban', [true]],
  ['jamban', [2, 3, 4, 6], 'tanpa_jamban', [false]],
  ['pembuangan', [1, 2], 'jamban', [6]],
]

// The phone's bundle imports this file, so it imports nothing.

/** Most urgent first. */
export const URGENT_NEEDS = ['obat', 'hamil', 'bayi'] as const
export type UrgentNeed = (typeof URGENT_NEEDS)[number]

/** Of the house, worst first. */
export const DAMAGE = ['berat', 'sedang', 'ringan', 'utuh'] as const
export type Damage = (typeof DAMAGE)[number]

/** What a listing says of one person beyond who they are. What is missing was not asked. */
export interface Emergency {
  tempat?: string | undefined
  kerusakan?: Damage | undefined
  mendesak?: readonly UrgentNeed[] | undefined
}

/** Why a family gets a village's BLT: article 3(2) and (3) of Permendesa PDTT 13/2023 (docs/reference/law.md). */
export const KRITERIA_BLT = [
  'miskin_ekstrem',
  'miskin',
  'kehilangan_nafkah',
  'sakit_disabilitas',
  'tanpa_pkh',
  'lansia_tunggal',
  'perempuan_kepala',
] as const
export type KriteriaBlt = (typeof KRITERIA_BLT)[number]

export function findKriteriaBlt(code: unknown): KriteriaBlt | undefined {
  return KRITERIA_BLT.find((one) => one === code)
}

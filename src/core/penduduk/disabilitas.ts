/** The nine domains of functioning that people are asked about: those of the Washington Group as Regsosek asks them. */
export const RANAH = [
  'melihat',
  'mendengar',
  'bicara',
  'berjalan',
  'tangan',
  'merawat_diri',
  'belajar',
  'mengingat',
  'perilaku',
] as const

/**
 * A person's difficulties, one code each: the nine domains, and three codes for older files that are less precise.
 * Programme rules use these codes; severity and start date are encrypted with the person's key.
 */
export const DISABILITAS = [...RANAH, 'fisik', 'mental', 'lainnya'] as const
export type Disabilitas = (typeof DISABILITAS)[number]

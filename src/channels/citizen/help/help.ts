/** The topics of the help pages, by their URL. Each has a full and an easy-to-read text. */
export const TOPICS = ['cara-kerja', 'hak', 'data', 'istilah'] as const
export type Topic = (typeof TOPICS)[number]

/** The results of the automatic accessibility check, as the browser test stored them. */
export interface Accessibility {
  /** YYYY-MM-DD */
  tanggal: string
  axe: string
  /** The checked states of pages, by name. */
  halaman: readonly string[]
  aturan: number
  temuan: number
}

import { wrongField } from '../read-table.ts'
import type { Answered } from '../table-act.ts'
import { checkLetter } from './check-letter.ts'

/** What takes part of a table: its rows, and their rupiah. Null: not known yet. */
export type Figures = Partial<Record<(typeof FIGURES)[number], number | null>>

export const FIGURES = ['count', 'total'] as const

/** Problem masukan.tidak_sah where the sender has typed another figure from the covering letter. */
export function requireLetter(field: string, { bacaan = {} }: object & Answered, figures: Figures): void {
  for (const what of FIGURES) {
    const tertulis = figures[what]
    if (typeof tertulis === 'number' && checkLetter(what, tertulis, bacaan).state === 'gagal')
      throw wrongField(field, { key: 'galat.surat_pengantar', tertulis })
  }
}

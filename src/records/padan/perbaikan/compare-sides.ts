import {
  comparePadan,
  type DukcapilAnswer,
  type OrangPadan,
  PADAN_COLUMNS,
  type PadanColumn,
} from '../pemadanan.ts'

/** One column of a person on both sides. */
export interface Side {
  kolom: PadanColumn
  ours: string | null
  /** Null: the registry has no value, or its contract only says whether the column agrees. */
  theirs: string | null
  /** Null when one side doesn't know it. */
  isSame: boolean | null
}

/**
 * The data of the register beside the answer of the civil registry, column by column. The values of the registry are
 * only shown and never stored.
 */
export function compareSides(orang: OrangPadan, answer: DukcapilAnswer): Side[] {
  const differing = comparePadan(orang, answer).kolom_beda
  return PADAN_COLUMNS.map((kolom) => {
    const ours = orang[kolom]
    const theirs = answer.keadaan === 'aktif' ? answer.data[kolom] : null
    const isKnown = answer.keadaan === 'dibandingkan' ? answer.flags[kolom] !== undefined : ours && theirs
    return { kolom, ours, theirs, isSame: isKnown ? !differing.includes(kolom) : null }
  })
}

import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { readDateCell } from '../../../platform/lib/formats/table/cell-values.ts'
import type { Susunan } from './layout/susunan.ts'
import { isAid } from './values/mark-words.ts'

/** The parameter that says whether everybody in a list without relations heads a family. */
export const ALL_HEADS = 'semua.kepala'

/** The parameter that says whether a number under a programme's name marks a recipient. */
export function numberedParameter(place: number): string {
  return `saring.${place}.nomor`
}

export function areAllHeads({ kolom, kepala, jawaban = {}, pintu }: Susunan): boolean {
  if (kolom.includes('hubungan_keluarga') || pintu === 'desil') return false
  return jawaban[ALL_HEADS] ? jawaban[ALL_HEADS] === 'ya' : kolom[kepala ?? -1] === 'nama_lengkap'
}

/** "P-3302-710", but no day, and no remark such as "berhenti 2025". */
export function isMemberNumber(cell: string): boolean {
  return /[1-9]/.test(cell) && !/\p{L}{4} | \p{L}{3}/u.test(cell) && !(/\D/.test(cell) && readDateCell(cell, 'hari'))
}

/**
 * Returns a function that turns members' numbers into marks: as is answered about their column, or for a row whose `meaning` is that
 * programme. Null when no column has such numbers.
 */
export function numberedStep({
  kolom,
  bernomor = [],
  jawaban = {},
}: Susunan): ((cells: string[], meaning: string) => void) | null {
  const places = bernomor.filter((at) => isAid(kolom[at] ?? ''))
  if (places.length === 0) return null
  return (cells, meaning) => {
    for (const at of places) {
      if (!isMemberNumber(readOptionalCell(cells[at]))) continue
      const said = jawaban[numberedParameter(at)]
      if (said === 'ya' || meaning === kolom[at]) cells[at] = 'ya'
      else if (said === 'tidak') cells[at] = ''
    }
  }
}

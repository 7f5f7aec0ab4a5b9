import { withoutSigns } from '../../../platform/lib/formats/table/cell-values.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import type { Susunan } from './layout/susunan.ts'

const BARE = /^\d.*\d$/

/** Returns a function that drops the signs around a row's NIK and card. */
export function signStep(kolom: Susunan['kolom']): (cells: string[]) => void {
  const places = [kolom.indexOf('nik'), kolom.indexOf('no_kk')].filter((at) => at >= 0)
  return (cells) => {
    for (const at of places) {
      const cell = cells[at] ?? ''
      // the result repeats a cell that can be read as it is
      if (cell.length > 16 && !BARE.test(readOptionalCell(cell))) cells[at] = withoutSigns(cell)
    }
  }
}

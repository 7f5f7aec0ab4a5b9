import { type DwellingColumn, readDwellingCell } from '../read/dwelling-words.ts'
import { type ExtraColumns, readExtra } from '../read/extra-columns.ts'

export type Dwelling = Record<DwellingColumn, number | null>

/** The dwelling as a row tells it. The criteria of Kepmensos 262 are asked at a visit. */
export function readDwelling(cells: readonly string[], extra: ExtraColumns): Dwelling {
  const read = (kolom: DwellingColumn) => {
    const value = readDwellingCell(kolom, readExtra(cells, extra, kolom))
    return value > 0 ? value : null
  }
  return {
    lantai: read('lantai'),
    dinding: read('dinding'),
    atap: read('atap'),
    air: read('air'),
    penerangan: read('penerangan'),
    daya: read('daya'),
    jamban: read('jamban'),
    luas_lantai: read('luas_lantai'),
  }
}

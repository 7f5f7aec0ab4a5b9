import type { Act } from '../../platform/audit/act.ts'
import { addPeriode, periodeOf } from '../../core/periode/wib.ts'
import { findNilaiInside, pickNilai } from '../indikator/find-indikator.ts'
import type { BoardFigures } from './laporan.ts'

/** A month is counted in the night after its end, or later when the worker was down. */
const MONTHS_BACK = 3
const CODES = ['diperbarui', 'mutakhir', 'tanpa_putusan'] as const

/** The published update rates and backlog of the last counted month, for each regency in a region that has any. */
export async function findBoardFigures(act: Act, kode_wilayah: string): Promise<Map<string, BoardFigures>> {
  for (let back = 1; back <= MONTHS_BACK; back += 1) {
    const periode = addPeriode(periodeOf(act.now), -back)
    const places = Map.groupBy(
      await findNilaiInside(act, periode, kode_wilayah, CODES),
      (one) => one.kode_wilayah,
    )
    const found = new Map<string, BoardFigures>()
    for (const [place, all] of places) {
      const shareOf = (kode: (typeof CODES)[number]) => {
        const { keadaan, bagian, dari } = pickNilai(all, { kode, periode, kode_wilayah: place })
        return keadaan === 'tidak_diketahui' || bagian === null ? null : { part: bagian, whole: dari }
      }
      const shares = {
        diperbarui: shareOf('diperbarui'),
        mutakhir: shareOf('mutakhir'),
        tertunda: shareOf('tanpa_putusan'),
      }
      if (place.length === 4 && Object.values(shares).some(Boolean)) found.set(place, { periode, ...shares })
    }
    if (found.size > 0) return found
  }
  return new Map()
}

import type { Act } from '../../platform/audit/act.ts'
import { floorTens } from '../../core/disclosure/small-cells.ts'
import { addPeriode, periodeOf } from '../../core/periode/wib.ts'
import { findLimaT, findNilaiInside, type Nilai, pickNilai, rangeOf } from '../indikator/find-indikator.ts'
import type { BoardBounds, BoardFigures, BoardLimaT } from './laporan.ts'

/** A month is counted in the night after its end, or later when the worker was down. */
const MONTHS_BACK = 3
const CODES = ['diperbarui', 'mutakhir', 'tanpa_putusan'] as const

interface Bounded {
  angka: BoardFigures
  batas: BoardBounds
}

/** The published update rates and backlog of the last counted month, for each regency in a region that has any. */
export async function findBoardFigures(act: Act, kode_wilayah: string): Promise<Map<string, Bounded>> {
  for (let back = 1; back <= MONTHS_BACK; back += 1) {
    const periode = addPeriode(periodeOf(act.now), -back)
    const places = Map.groupBy(
      await findNilaiInside(act, periode, kode_wilayah, CODES),
      (one) => one.kode_wilayah,
    )
    const found = new Map<string, Bounded>()
    for (const [place, all] of places) {
      const each = <T>(of: (nilai: Nilai) => T) => {
        const pick = (kode: (typeof CODES)[number]) =>
          of(pickNilai(all, { kode, periode, kode_wilayah: place }))
        return { diperbarui: pick('diperbarui'), mutakhir: pick('mutakhir'), tertunda: pick('tanpa_putusan') }
      }
      // a board of an earlier version takes only tens
      const shares = each(({ keadaan, bagian, dari }) =>
        keadaan === 'tidak_diketahui'
          ? null
          : { part: floorTens(bagian ?? 0), whole: bagian === null ? 0 : floorTens(dari) },
      )
      const bounds = each(({ batas }) => batas && [...batas.part, ...batas.rest, ...batas.whole])
      if (place.length === 4 && Object.values(shares).some(Boolean))
        found.set(place, { angka: { periode, ...shares }, batas: bounds })
    }
    if (found.size > 0) return found
  }
  return new Map()
}

/**
 * Returns a function that gives the five T of a regency in a region, in the month of `counted`; null when none of them is
 * known.
 */
export async function findBoardLimaT(
  act: Act,
  kode_wilayah: string,
  counted: ReadonlyMap<string, Bounded>,
): Promise<(kode_kabkota: string) => BoardLimaT | null> {
  const [any] = counted.values()
  const periode = any?.angka.periode ?? addPeriode(periodeOf(act.now), -1)
  const fiveOf = await findLimaT(act, periode, kode_wilayah)
  return (kode_kabkota) => {
    const five = fiveOf(kode_kabkota).map(({ tepat, nilai }) => [tepat, quote(nilai)] as const)
    return five.some(([, one]) => one) ? ({ periode, ...Object.fromEntries(five) } as BoardLimaT) : null
  }
}

function quote(nilai: Nilai): BoardLimaT['sasaran'] {
  if (nilai.keadaan === 'tidak_diketahui') return null
  const range = rangeOf(nilai)
  const share = range && {
    nilai: range.nilai,
    bawah: range.bawah,
    atas: range.atas,
  }
  return { share, ...(nilai.selang && { survei: nilai.periode }) }
}

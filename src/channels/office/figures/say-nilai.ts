import { formatAngka, formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Nilai } from '../../../measures/indikator/find-indikator.ts'
import { findIndikator } from '../../../measures/indikator/indikator.ts'
import { sayLabel } from '../../../measures/indikator/indikator-words.ts'

/** A published count; without one there are fewer than ten, or none. */
export function sayCount(bahasa: Bahasa, jumlah: number | null | undefined): string {
  return jumlah ? formatAngka(bahasa, jumlah) : wordsIn(bahasa).angka.sedikit
}

/** A sum of published counts. Each of them may hide nine, so a sum of nothing is not "under ten". */
export function saySum(bahasa: Bahasa, jumlah: number): string {
  return jumlah > 0 ? formatAngka(bahasa, jumlah) : wordsIn(bahasa).angka.corong.sedikit
}

/** The percentage, where it is known as more than a bound. */
export function percentOf({ keadaan, persen }: Nilai): number | null {
  return keadaan === 'ada' ? persen : null
}

/** A figure in few words: "78%", "di bawah 4%", "20 dari 60" where a percentage would be too rough, or that it is unknown. */
export function sayNilai(bahasa: Bahasa, nilai: Nilai): string {
  const { keadaan, persen } = nilai
  if (keadaan === 'tidak_diketahui') return sayLabel(bahasa, keadaan)
  if (persen === null) return sayCounts(bahasa, nilai) || sayLabel(bahasa, keadaan)
  const text = formatAngka(bahasa, persen)
  return keadaan === 'di_bawah' ? fill(wordsIn(bahasa).angka.persenBawah, { nilai: text }) : `${text}%`
}

/** What a figure was counted from: its part and whole, or the interval of a survey. Empty when it is unknown. */
export function sayCounts(bahasa: Bahasa, { keadaan, bagian, dari, selang, periode }: Nilai): string {
  const { t } = wordsIn(bahasa).angka
  if (selang) {
    const bulan = formatPeriode(bahasa, periode)
    return fill(t.selang, { bulan, bawah: String(selang.bawah), atas: String(selang.atas) })
  }
  if (keadaan === 'tidak_diketahui' || bagian === null) return ''
  return fill(t.dari, { bagian: sayCount(bahasa, bagian), dari: sayCount(bahasa, dari) })
}

/** "triwulan 4 tahun 2026", from '2026-T4'. */
export function sayTriwulan(bahasa: Bahasa, triwulan: string): string {
  return fill(wordsIn(bahasa).angka.triwulan, { nomor: triwulan.slice(-1), tahun: triwulan.slice(0, 4) })
}

/** Rounding alone moves a percentage by less than this many points, unless its whole is small. */
const LEAST_CHANGE = 2
const ROUNDING = 10

export interface Change {
  text: string
  /** Null: about the same, or neither way is better. */
  isBetter: boolean | null
}

/** How the last figure differs from the first known one; null without two of them. */
export function sayChange(bahasa: Bahasa, tren: readonly Nilai[]): Change | null {
  const { t } = wordsIn(bahasa).angka
  const [first, last] = [tren.find((one) => percentOf(one) !== null), tren.at(-1)]
  if (!first || !last || first === last || percentOf(last) === null) return null
  const points = Math.round((last.persen ?? 0) - (first.persen ?? 0))
  const bulan = formatPeriode(bahasa, first.periode)
  const blur = Math.max(LEAST_CHANGE, (100 * ROUNDING) / Math.min(first.dari, last.dari))
  if (Math.abs(points) < blur) return { text: fill(t.tetap, { bulan }), isBetter: null }
  const baik = findIndikator(last.kode)?.baik ?? null
  return {
    text: fill(points > 0 ? t.naik : t.turun, { poin: Math.abs(points), bulan }),
    isBetter: baik === null ? null : points > 0 === (baik === 'tinggi'),
  }
}

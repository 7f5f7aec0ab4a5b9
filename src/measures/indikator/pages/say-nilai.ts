import type { Share } from '../../../core/disclosure/share.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Nilai } from '../find-indikator.ts'
import { findIndikator } from '../indikator.ts'

export { sayCounts, sayNilai } from '../indikator-words.ts'

/** A published count; without one there are fewer than ten, or none. */
export function sayCount(bahasa: Bahasa, jumlah: number | null | undefined): string {
  return jumlah ? formatAngka(bahasa, jumlah) : wordsIn(bahasa).angka.sedikit
}

/** A sum of published counts. Each of them may hide nine, so a sum of nothing is not "under ten". */
export function saySum(bahasa: Bahasa, jumlah: number): string {
  return jumlah > 0 ? formatAngka(bahasa, jumlah) : wordsIn(bahasa).angka.corong.sedikit
}

const KABKOTA = 4

/** Why a figure of the place that `all` is about is unknown. No survey ever gives one above the regency. */
export function sayUnknown(bahasa: Bahasa, { kode }: Nilai, all: readonly Nilai[]): string {
  const { t, kajian } = wordsIn(bahasa).angka
  const isAbove = all.some(({ kode_wilayah }) => kode_wilayah.length < KABKOTA)
  return isAbove && findIndikator(kode)?.kala === 'survei' ? kajian.perKabupaten : t.bukanNol
}

/** "triwulan 4 tahun 2026", from '2026-T4'. */
export function sayTriwulan(bahasa: Bahasa, triwulan: string): string {
  return fill(wordsIn(bahasa).angka.triwulan, { nomor: triwulan.slice(-1), tahun: triwulan.slice(0, 4) })
}

/** " ±3", in points, to follow a share. A range and a one-sided share have their margin in them. */
export function sayMargin(share: Share | null): string {
  return share?.margin ? ` ±${share.margin}` : ''
}

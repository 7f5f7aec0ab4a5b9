import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Nilai, pickNilai } from '../find-indikator.ts'
import { findIndikator, type KodeIndikator } from '../indikator.ts'

/** The figures about needs, in the order of their table. */
export const AKOMODASI: readonly KodeIndikator[] = [
  'akomodasi_diminta',
  'akomodasi',
  'akomodasi_belum',
  'akomodasi_tak_tercatat',
  'akomodasi_menunggu',
  'akomodasi_10_hari',
  'tanpa_akomodasi_10_hari',
  'akomodasi_30_hari',
  'tanpa_akomodasi_30_hari',
]

/** Those that a month's page has room for. */
export const AKOMODASI_BRIEF: readonly KodeIndikator[] = [
  'akomodasi_diminta',
  'akomodasi',
  'akomodasi_10_hari',
  'tanpa_akomodasi_10_hari',
]

/** One of them. Where the month's proposals are known, a figure without a line is of too few people, and not unknown. */
export function pickAkomodasi(all: readonly Nilai[], kode: KodeIndikator, periode: string): Nilai {
  const nilai = pickNilai(all, { kode, periode })
  const isHidden = nilai.keadaan === 'tidak_diketahui' && hasAkomodasi(all, periode)
  return isHidden ? { ...nilai, keadaan: 'sedikit' } : nilai
}

export function hasAkomodasi(all: readonly Nilai[], periode: string): boolean {
  return pickNilai(all, { kode: 'akomodasi_diminta', periode }).keadaan !== 'tidak_diketahui'
}

/** Why a month that was counted by these definitions has none of them. */
export function sayNoAkomodasi(bahasa: Bahasa, definisi: number): string {
  const { t } = wordsIn(bahasa).angka
  return definisi < (findIndikator('akomodasi')?.sejak ?? 0) ? t.tidakDiukur : t.bukanNol
}

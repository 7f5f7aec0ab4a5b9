import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { Nilai } from '../find-indikator.ts'
import { findIndikator, type KodeIndikator, LAST_IN_TENS, STAGE_CODES } from '../indikator.ts'
import { sayIndikator } from '../indikator-words.ts'
import { cohortOf, isTriwulan } from '../triwulan.ts'

/** The cells that a funnel's line has of its own. An unfinished one has another code, so that no program takes it for a final one. */
export function cohortCells({ kode, periode, diusulkan_pada }: Nilai) {
  if (diusulkan_pada !== undefined)
    return { indikator: codeOf(kode), nama_indikator: nameOf(kode), diusulkan_pada }
  const isFinal = findIndikator(kode)?.aturan === 'tahap' && isTriwulan(periode)
  return { diusulkan_pada: isFinal ? cohortOf(periode) : null }
}

/** What the unfinished lines mean. */
export function describeRunning(definisi: number): object[] {
  const rules = wordsIn('id').indikator.label.aturan
  return STAGE_CODES.map((kode) => {
    const { nomor, bidang, baik } = findIndikator(kode) ?? {}
    return {
      nomor,
      indikator: codeOf(kode),
      bidang,
      kala: 'bulan',
      baik,
      ...sayIndikator('id', kode),
      nama: nameOf(kode),
      cara: wordsIn('id').angka.corong.berkasBerjalan,
      pembulatan: definisi > LAST_IN_TENS ? rules.sel : rules.berjalan,
    }
  })
}

function codeOf(kode: KodeIndikator): string {
  return `${kode}_berjalan`
}

function nameOf(kode: KodeIndikator): string {
  return `${wordsIn('id').angka.corong.berjalan}: ${sayIndikator('id', kode).nama}`
}

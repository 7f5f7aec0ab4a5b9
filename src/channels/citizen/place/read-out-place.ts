import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { Tingkat } from '../../../core/wilayah/code.ts'
import type { AudioLanguage } from '../help/audio.ts'

/** What is asked to choose a region of each level. */
export const PLACE_QUESTIONS = {
  1: 'pilihProvinsi',
  2: 'pilihKabkota',
  3: 'pilihKecamatan',
  4: 'pilihDesa',
} as const satisfies Readonly<Record<Tingkat, string>>

/** What a voice reads of a page that asks for a region of this level. `hasHint`: it says which of several homes is meant. */
export function readOutPlace(bahasa: AudioLanguage, tingkat: Tingkat, hasHint: boolean): string[] {
  const { cek } = wordsIn(bahasa)
  const question = [cek[PLACE_QUESTIONS[tingkat]], ...(hasHint ? [cek.tinggalSekarang] : [])]
  return [...question, cek.cariJudul, cek.cariPetunjuk]
}

import { wordsIn } from '../../../platform/lib/words/words.ts'
import type { AudioLanguage } from '../help/audio.ts'

/**
 * What a voice reads of the page that asks for a name and a birth date. The answers have no recording: its size would tell
 * somebody who sees only the encrypted traffic which of them it is.
 */
export function readOutCheck(bahasa: AudioLanguage): string[] {
  const { cek } = wordsIn(bahasa)
  return [cek.isiJudul, cek.nama, cek.namaPetunjuk, cek.lahir, cek.lahirPetunjuk]
}

import { wordsIn } from '../../../../platform/lib/words/words.ts'
import type { AudioLanguage } from '../../help/audio.ts'
import { wordsOfAct } from '../words/act-words.ts'

/** What a voice reads of the page that asks for ticket and PIN. */
export function readOutTicket(bahasa: AudioLanguage): string[] {
  const { jalan, kasus } = wordsIn(bahasa)
  return [jalan.isi, kasus.tiket, kasus.tiketPetunjuk, kasus.pin, kasus.pinPetunjuk]
}

/** What a voice reads of the acts that somebody can take in their case: what each does, and what it asks. */
export function readOutActs(bahasa: AudioLanguage, acts: readonly string[]): string[] {
  const said = acts.map((tindakan) => wordsOfAct(bahasa, tindakan))
  return said.flatMap(({ judul, petunjuk, label }) => [...new Set([judul, petunjuk, label])])
}

import { type Bahasa, type Words, wordsIn } from '../../../../platform/lib/words/words.ts'

type ActWords = Words['kasus']['tindakan']['aksi']['changePin']

/** The texts of an act that citizens can take; a test checks that all exist. */
export function wordsOfAct(bahasa: Bahasa, tindakan: string): ActWords {
  const { kasus, pelayanan } = wordsIn(bahasa)
  const all: Readonly<Record<string, ActWords>> = { ...kasus.tindakan.aksi, ...pelayanan.aksi }
  const words = all[tindakan]
  if (!words) throw new RangeError(`no words for ${tindakan}`)
  return words
}

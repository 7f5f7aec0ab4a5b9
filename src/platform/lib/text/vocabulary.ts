import { readFileSync } from 'node:fs'
import { splitWords, wordSet } from './everyday.ts'

/** Words of everyday messages, without those that are also names. */
const VOCABULARY_FILE = new URL('../../../../data/pesan/words.txt', import.meta.url)

let vocabulary: ReadonlySet<string> | undefined

/** The share of a text's words, numbers aside, that people use in sentences: 1 for `buat tetangga`, 0 for a name. */
export function shareOfEveryday(text: string): number {
  const known = (vocabulary ??= wordSet(readFileSync(VOCABULARY_FILE, 'utf8')))
  const words = splitWords(text).filter((word) => !/^\d/.test(word))
  const isKnown = (word: string): boolean =>
    known.has(word) || known.has(word.replace(/(?<=.{3})(?:nya|ku|kula)$/, ''))
  return words.length === 0 ? 0 : words.filter(isKnown).length / words.length
}

import { NOT, splitWords, wordSet } from './everyday.ts'

/** People drop vowels, as in `pngajuan`. Without them, a shorter word would fit too many others. */
const LONG_WORD = 7
const IS_SHORTENED = /^(?!n[gy])[^aeiou]{2}|[^aeiougy]{3}/
const MISSING_SPACE = /(?<=[a-z]{3})(?=[A-Z][a-z]{3})/g

/** Returns a function that folds a text, and writes each listed spelling as its key and every negation as `tidak`. */
export function createSpeller(spellings: Readonly<Record<string, string>>): (text: string) => string {
  const plain = new Map<string, string>([...NOT].map((word) => [word, 'tidak']))
  for (const [key, words] of Object.entries(spellings))
    for (const word of wordSet(words)) plain.set(word, key)
  const short = new Map(
    [...Object.keys(spellings), ...plain.keys()]
      .filter((word) => word.length >= LONG_WORD)
      .map((word) => [dropVowels(word), plain.get(word) ?? word]),
  )
  const expand = (word: string): string | undefined =>
    IS_SHORTENED.test(word) ? short.get(dropVowels(word)) : undefined
  return (text) =>
    splitWords(text.replaceAll(MISSING_SPACE, ' '))
      .map((word) => plain.get(word) ?? expand(word) ?? word)
      .join(' ')
}

function dropVowels(word: string): string {
  return word.replaceAll(/(?<=.)[aeiou]/g, '')
}

/** Matches whole words. Each line is an alternative, and `~` stands for up to three words. */
export function compilePhrases(lines: string): RegExp {
  const any = lines
    .trim()
    .replaceAll(/\n\s*\|?/g, '|')
    .replaceAll('~', '(?:\\w+ ){0,3}')
  return new RegExp(`\\b(?:${any})\\b`)
}

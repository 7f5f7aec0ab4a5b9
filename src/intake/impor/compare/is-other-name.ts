import { BACK_TITLES, FRONT_TITLES } from '../../../platform/lib/text/name-tables.ts'
import { isNameless } from '../read/row.ts'

/** Short forms that are also written without a dot. */
const SHORT_FORMS: ReadonlySet<string> = new Set(['moh', 'muh', 'moch', 'much', 'mhd', 'abd', 'st', 'ach'])

interface Word {
  letters: string
  /** An initial, or written with a dot. */
  isShort: boolean
}

/**
 * Whether a file spells a name otherwise or more fully than the register. Case, spacing, titles, abbreviated and omitted words
 * say nothing new. Every letter does, since a bank compares the name with the identity card: `strictNama` folds too much.
 */
export function isOtherName(stored: string, said: string): boolean {
  if (isNameless(said) || said.includes('*')) return false
  const [known, written] = [listWords(stored), listWords(said)]
  const join = (words: readonly Word[]): string => words.map(({ letters }) => letters).join('')
  if (join(known) === join(written)) return false
  let next = 0
  return !written.every(
    (word) => (next = known.findIndex((whole, at) => at >= next && standsFor(word, whole)) + 1) > 0,
  )
}

function listWords(nama: string): Word[] {
  // titles follow a comma, or are written like "S.Pd", "K.H." and "(Alm)"
  const [own = ''] = nama
    .normalize('NFD')
    .replace(/[\p{M}'’`]/gu, '')
    .toLowerCase()
    .split(/(?<!\.),/)
  const bare = own.replace(/\(\p{L}+\.?\)|(?<![\p{L}.])(?:\p{L}+\.)+\p{L}+/gu, (text) => {
    const title = text.replace(/\P{L}/gu, '')
    return FRONT_TITLES.has(title) || BACK_TITLES.has(title) ? '' : text
  })
  const words = [...bare.matchAll(/(\p{L}+)(\.?)/gu)].map(([, letters = '', dot]) => ({
    letters,
    isShort: dot === '.' || letters.length === 1 || SHORT_FORMS.has(letters),
  }))
  const isFront = ({ letters }: Word): boolean => FRONT_TITLES.has(letters)
  while (words.length > 1 && words[0] && isFront(words[0])) words.shift()
  while (words.length > 1 && BACK_TITLES.has(words.at(-1)?.letters ?? '')) words.pop()
  return words
}

/** A short form begins like its word, and has some of its other letters in their order. */
function standsFor({ letters, isShort }: Word, whole: Word): boolean {
  if (letters === whole.letters) return true
  // "Moh." and "Moch." shorten every spelling of Muhammad
  const plain = (text: string): string => text.replace(/^m[ou]c?h/, 'muh')
  return isShort && new RegExp(`^${Array.from(plain(letters)).join('.*')}`, 'u').test(plain(whole.letters))
}

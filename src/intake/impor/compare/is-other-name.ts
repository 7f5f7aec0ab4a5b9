import { BACK_TITLES, COMMA_TITLES, FRONT_TITLES } from '../../../platform/lib/text/name-tables.ts'
import { isNameless } from '../read/row.ts'

/** Short forms that are also written without a dot. */
const SHORT_FORMS: ReadonlySet<string> = new Set(['moh', 'muh', 'moch', 'much', 'mhd', 'abd', 'st', 'ach'])
const TITLES: ReadonlySet<string> = FRONT_TITLES.union(BACK_TITLES).union(COMMA_TITLES)
/** A title is written in at most so many pieces: "S.Pd.I" has three. */
const TITLE_PIECES = [4, 3, 2, 1]

interface Word {
  letters: string
  /** An initial, or written with a dot. */
  isShort: boolean
}

/**
 * Whether a file has another name than the register, or spells it more fully. Case, spacing, titles and abbreviated words say
 * nothing new. Every letter and word does, since a bank compares the name with the identity card: `strictNama` folds too much.
 */
export function isOtherName(stored: string, said: string): boolean {
  if (isNameless(said) || said.includes('*')) return false
  const [known = []] = listReadings(stored)
  return !listReadings(said).some((written) => isSameWords(known, written))
}

/** The name without its titles; then with the nearest ones, since "R." and "S.H." may be initials. */
function listReadings(nama: string): Word[][] {
  const words = listWords(nama)
  let [starts, ends] = [[0], [words.length]]
  for (;;) {
    const [[start = 0], [end = 0]] = [starts, ends]
    const pieces = TITLE_PIECES.filter((count) => count < end - start)
    const front = pieces.find((count) => FRONT_TITLES.has(joinLetters(words.slice(start, start + count))))
    const back = pieces.find((count) => BACK_TITLES.has(joinLetters(words.slice(end - count, end))))
    if (front) starts = [start + front, start]
    else if (back) ends = [end - back, end]
    else return starts.flatMap((from) => ends.map((to) => words.slice(from, to)))
  }
}

/** Without "(Alm)", and without a part after a comma that has only titles. No table has them all, so a dot makes one. */
function listWords(nama: string): Word[] {
  const isTitle = (text: string): boolean => text.includes('.') || TITLES.has(text.replace(/\P{L}/gu, ''))
  const own = nama
    .normalize('NFD')
    .replace(/[\p{M}'’`]/gu, '')
    .toLowerCase()
    .replace(/\((\p{L}+)\.?\)/gu, (text, word: string) => (TITLES.has(word) ? '' : text))
    .split(',')
    .filter((part, at) => at === 0 || !part.trim().split(/\s+/).every(isTitle))
  return [...own.join(' ').matchAll(/(\p{L}+)(\.?)/gu)].map(([, letters = '', dot]) => ({
    letters,
    isShort: dot === '.' || letters.length === 1 || SHORT_FORMS.has(letters),
  }))
}

function joinLetters(words: readonly Word[]): string {
  return words.map(({ letters }) => letters).join('')
}

/** Each known word is written, whole or shortened, wherever the spaces stand. */
function isSameWords(known: readonly Word[], written: readonly Word[]): boolean {
  if (joinLetters(known) === joinLetters(written)) return true
  let [next, rest] = [0, '']
  for (const word of written) {
    rest ||= known[next++]?.letters ?? ''
    if (isShortForm(word, rest)) rest = word.letters
    while (rest.length < word.letters.length && next < known.length) rest += known[next++]?.letters
    if (!rest.startsWith(word.letters)) return false
    rest = rest.slice(word.letters.length)
  }
  return rest === '' && next === known.length
}

/** A short form begins like its word, and has some of its other letters in their order. */
function isShortForm({ letters, isShort }: Word, whole: string): boolean {
  // "Moh." and "Moch." shorten every spelling of Muhammad
  const plain = (text: string): string => text.replace(/^m[ou]c?h/, 'muh')
  return isShort && new RegExp(`^${Array.from(plain(letters)).join('.*')}`, 'u').test(plain(whole))
}

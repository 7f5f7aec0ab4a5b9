import { isLikeNama } from './name-similarity.ts'
import { isTitle, strictNama } from './strict-name.ts'

/** What a bank writes before the name of an account's holder. */
const ADDRESSED = /^(?:(?:ibu|bu|bapak|bpk|bp|pak|sdri?|ny|nn|tn|a[./]n)\b[. ]+)+/i
const JOINED_TITLE = /^(?:HJ|H|DRS|DRA|IR)/
const JOINED_MUHAMMAD = /^(?:M[OU]C?H(?:AM+AD)?|MHD)/
/** Fewer letters in a row could be the beginning of another name. */
const LEAST_JOINED = 7
const LEAST_WHOLE = 3
const MOST_WORDS = 8

/**
 * Could `written`, which stands beside somebody's number, be their name `own` as a fixed field shortens it? Besides what `isLikeNama`
 * accepts, it may end within any word, and lack its spaces. It is too loose for finding a person by name.
 */
export function fitsNama(own: string, written: string): boolean {
  const [whole, short] = [splitNama(own), splitNama(written.replace(ADDRESSED, ''))]
  const joined = short.join('')
  const isSpelled = [
    joined,
    joined.replace(JOINED_TITLE, ''),
    joined.replace(JOINED_MUHAMMAD, 'MUHAMMAD'),
  ].some((letters) => letters.length >= LEAST_JOINED && spells(letters, whole.slice(0, MOST_WORDS)))
  if (isSpelled) return true
  // SITIROHMAH only begins as Siti Aminah does
  const [first = '', second] = whole
  if (second && short.length === 1 && joined.startsWith(first) && joined.length >= first.length + LEAST_WHOLE)
    return isLikeNama(whole.join(''), joined)
  if (isLikeNama(own, written) || isLikeNama(whole.join(' '), short.join(' '))) return true
  const cut = short.at(-1) ?? ''
  return whole.some(
    (word, n) =>
      word.startsWith(cut) &&
      short.length <= n + 1 &&
      isLikeNama(whole.slice(0, n).join(' '), short.slice(0, -1).join(' ')),
  )
}

function splitNama(raw: string): string[] {
  return raw
    .split(/[\s.,/]+/)
    .map(strictNama)
    .filter((word) => word !== '' && !isTitle(word))
}

/** Are the letters these words in their order, each whole, an initial or left out? The last may be cut, and one must be whole. */
function spells(letters: string, words: readonly string[], hasWhole = false): boolean {
  const [word, ...rest] = words
  if (letters === '' || word === undefined) return letters === '' && hasWhole
  if (word.startsWith(letters) && (hasWhole || letters.length >= LEAST_JOINED)) return true
  const isWhole = hasWhole || word.length >= LEAST_WHOLE
  return (
    (letters.startsWith(word) && spells(letters.slice(word.length), rest, isWhole)) ||
    (letters[0] === word[0] && spells(letters.slice(1), rest, hasWhole)) ||
    spells(letters, rest, hasWhole)
  )
}

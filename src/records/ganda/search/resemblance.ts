import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { osaDistance } from '../../../platform/lib/text/similar-text.ts'

/** A word may have one slip for so many letters. */
const LETTERS_PER_SLIP = 3
/** "Yanto" is part of "Suyanto"; a shorter piece is part of too many names. */
const SHORTEST_PART = 4

/**
 * Tells whether a name resembles the typed one in at least one word, or when both are written as one word. Search keys
 * are sounds without vowels, so they also bring "Agus" for "GIS". `typed`: canonical words, with those that they stand for.
 */
export function createResemblanceTest(
  typed: readonly string[],
  joined: string,
): (nama_lengkap: string) => boolean {
  const whole = typed.filter((word) => word.length > 1)
  const asked = [...(whole.length > 0 ? whole : typed), joined]
  const known = new Map<string, boolean>()
  const isLike = (word: string): boolean => {
    const found = known.get(word) ?? asked.some((one) => isAlike(one, word))
    known.set(word, found)
    return found
  }
  return (nama_lengkap) => {
    const { tokens } = normalizeNama(nama_lengkap)
    return tokens.some(isLike) || isLike(tokens.join(''))
  }
}

function isAlike(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a]
  if (short.length >= SHORTEST_PART && long.includes(short)) return true
  const most = Math.floor(long.length / LETTERS_PER_SLIP)
  return osaDistance(Buffer.from(a), 0, a.length, Buffer.from(b), 0, b.length, most) <= most
}

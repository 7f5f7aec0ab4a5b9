import {
  ALIAS,
  BACK_TITLES,
  BALI_PARTICLES,
  BALI_SHORT,
  BALI_SIGNS,
  COMMA_TITLES,
  FRONT_TITLES,
  PATRONYM,
  readFamilies,
} from './name-tables.ts'

export interface Nama {
  /** Canonical form: lower case, one space between tokens. The public check and blocking compare this form. */
  norm: string
  tokens: string[]
  /** Canonical form of the name after bin or binti; '' when there is none. */
  patronim: string
}

const PLAIN = /^[a-z ]*$/
const OLD_SPELLING = /oe|[dtns]j|ch/
const BACK_TITLE_WORDS = 4
/** A name of 500 characters has no more. Dropping titles takes the square of the words. */
const MOST_WORDS = 250
const families = readFamilies(newSpelling)

/**
 * The canonical form of an Indonesian name: titles are removed, old spelling becomes modern,
 * variants of one name become one, and the father's name is separated. In doubt it keeps a word: a name with a letter
 * never becomes empty. Normalising twice changes nothing.
 */
export function normalizeNama(raw: string): Nama {
  const whole = dropBackTitles(cutAfter(readTokens(raw).slice(0, MOST_WORDS), ALIAS).before)
  const { before, after } = cutAfter(whole, PATRONYM)
  const tokens = canonicalTokens(dropTitles(before))
  return { norm: tokens.join(' '), tokens, patronim: canonicalTokens(dropTitles(after)).join(' ') }
}

/** The name with sorted tokens, so that "hidayat nur" equals "nur hidayat". */
export function sortedNama(norm: string): string {
  return norm.split(' ').sort().join(' ')
}

/**
 * Phonetic key (version 2) of each token. Use it only for blocking: it finds candidates to compare, it never decides
 * that two people are the same. A token of only vowels keeps its first letter, so every token has a key.
 */
export function phoneticTokens(norm: string): string[] {
  return norm.split(' ').filter(Boolean).map(phoneticKey)
}

/** Cache of phonetic keys. Names use few different words, so most lookups hit. */
const met = new Map<string, string>()
const MOST_MET = 20_000

function phoneticKey(token: string): string {
  const known = met.get(token)
  if (known !== undefined) return known
  if (met.size >= MOST_MET) met.clear()
  const key = makePhoneticKey(token)
  met.set(token, key)
  return key
}

function makePhoneticKey(token: string): string {
  const key = token
    .replace(/[kc]h/g, 'h')
    .replace(/s[yh]|ts|[zx]/g, 's')
    .replace(/([dtg])h/g, '$1')
    .replace(/[vp]/g, 'f')
    .replaceAll('q', 'k')
    .replace(/[aeiouhyj]/g, '')
    .replace(/(.)\1+/gu, '$1')
  return key || (token[0] ?? '')
}

/**
 * Splits a name into tokens. Apostrophes join letters (Ma'ruf), every other mark separates them. Titles after a comma
 * are removed here.
 */
function readTokens(raw: string): string[] {
  const lower = raw.toLowerCase()
  if (PLAIN.test(lower)) return splitWords(lower)
  const text = raw
    .replace(/&(?:#0?39|#x27|apos|rsquo|lsquo);/gi, "'")
    .replace(/&(?:amp|nbsp|quot|lt|gt|#[0-9]{2,5});/gi, ' ')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'`´‘’ʼʻ]/gu, '')
    .replace(/^(\P{L}*\p{L}[^@(]*)[@(].*$/su, '$1')
  const [first = [], ...parts] = text.split(',').map((part) => splitWords(part.replace(/[^\p{L}]+/gu, ' ')))
  const kept = [...first]
  for (const part of parts) {
    if (kept.length > 0 && startsWithTitle(part)) break
    kept.push(...part)
  }
  return kept
}

function splitWords(text: string): string[] {
  return text.split(' ').filter(Boolean).map(newSpelling)
}

function startsWithTitle(part: readonly string[]): boolean {
  if (COMMA_TITLES.has(part[0] ?? '')) return true
  for (let n = Math.min(BACK_TITLE_WORDS, part.length); n > 0; n--) {
    if (BACK_TITLES.has(part.slice(0, n).join(''))) return true
  }
  return false
}

/** Replaces the spelling used before 1972. The old j for y stays: Janti is Yanti, but Joko is Joko. */
function newSpelling(word: string): string {
  let text = word
  while (OLD_SPELLING.test(text)) {
    text = text
      .replaceAll('oe', 'u')
      .replaceAll('tj', 'c')
      .replaceAll(/(?<!d)d+j/g, 'j')
      .replaceAll('nj', 'ny')
      .replaceAll('sj', 'sy')
      .replaceAll('ch', 'kh')
  }
  return text
}

/** Splits the tokens at the first marker word that has a token on both sides. */
function cutAfter(tokens: string[], marks: ReadonlySet<string>): { before: string[]; after: string[] } {
  const at = tokens.findIndex((token, i) => i > 0 && i < tokens.length - 1 && marks.has(token))
  if (at < 0) return { before: tokens, after: [] }
  return { before: tokens.slice(0, at), after: tokens.slice(at + 1) }
}

function dropTitles(tokens: string[]): string[] {
  return dropFrontTitles(dropBackTitles(tokens))
}

function dropBackTitles(tokens: string[]): string[] {
  for (let n = Math.min(BACK_TITLE_WORDS, tokens.length - 1); n > 0; n--) {
    if (BACK_TITLES.has(n === 1 ? (tokens.at(-1) ?? '') : tokens.slice(-n).join(''))) {
      return dropBackTitles(tokens.slice(0, -n))
    }
  }
  return tokens
}

function dropFrontTitles(tokens: string[]): string[] {
  const initials = tokens.findIndex((token) => token.length > 1)
  for (let n = Math.min(Math.max(initials, 1), tokens.length - 1); n > 0; n--) {
    const title = tokens.slice(0, n).join('')
    if (FRONT_TITLES.has(title)) return dropFrontTitles(tokens.slice(n))
  }
  return dropBaliParticle(tokens)
}

/**
 * Removes the particle of I Wayan or Ni Luh, after expanding the abbreviations that are valid only in Balinese names.
 */
function dropBaliParticle(tokens: string[]): string[] {
  const particle = tokens.length > 1 && BALI_PARTICLES.has(tokens[0] ?? '')
  if (!particle && !tokens.some((token) => BALI_SIGNS.has(token))) return tokens
  const read = tokens.map((token) => BALI_SHORT.get(token) ?? token)
  return particle ? dropFrontTitles(read.slice(1)) : read
}

function canonicalTokens(tokens: readonly string[]): string[] {
  const out: string[] = []
  for (const [at, token] of tokens.entries()) {
    const next = tokens[at + 1]
    if (next === 'ode' && (token === 'la' || token === 'wa')) out.push(`${token}ode`)
    else if (token === 'ode' && at > 0 && /^[lw]a$/.test(tokens[at - 1] ?? '')) continue
    else if (at === 0 && next !== undefined && FIRST.has(token)) out.push(FIRST.get(token) ?? token)
    else if (token.startsWith('abd')) out.push(...readAbdul(token, next !== undefined))
    else out.push(families.get(token) ?? token)
  }
  return out
}

/** What one or two letters mean at the front of a name. A. may be Abdul, Ahmad or Andi, so it stays a letter. */
const FIRST: ReadonlyMap<string, string> = new Map([
  ['m', 'muhamad'],
  ['st', 'siti'],
  ['t', 'teuku'],
])

const ABDUL_JOINED = /^abd[uo](?:l|r(?=r)|s(?=s)|(?=[rs][^rs]))(?!l?[ao]h)(.{4,})$/

/** Abdurrahman, Abdur Rahman and Abd. Rahman become Abdul Rahman; Abdullah stays one word. */
function readAbdul(token: string, followed: boolean): string[] {
  const rest = ABDUL_JOINED.exec(token)?.[1]
  if (rest) return ['abdul', families.get(rest) ?? rest]
  if (followed && /^abd[uo](?:[rsnztd]|sy|sh)$/.test(token)) return ['abdul']
  return [families.get(token) ?? token]
}

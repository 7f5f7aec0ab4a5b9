import { phoneticTokens } from '../../../platform/lib/text/name.ts'

/**
 * Search keys of a person: 32-bit hashes of the sounds of the name's words, combined with a place, so that few people
 * share a key however large the register is. They only find candidates; a comparison of the names decides who is
 * meant.
 */
export interface KunciOrang {
  nama_norm: string
  /** YYYY-MM-DD */
  tanggal_lahir: string | null
  kode_desa: string
}

/** The kinds of keys, by what is combined with the place. */
const WORDS = 'k' // one word, or two neighbouring words as one (nur hayati, nurhayati), in the regency
const TWO_WORDS = 'd' // two words, in the regency
const WORD_AND_START = 'a' // a word and the first letter of another, in the regency
const YEAR = 't' // a word and the year of birth, in the regency
const DESA = 'v' // a word, in the village
const SINGLE_WORD = 's' // the only word of a name with one sound left out, in the regency

/** A word of a name: its phonetic key and its first sound. */
export interface SearchWord {
  bunyi: string
  awal: string
  /** The word is a single letter: M. Nur. */
  isLetter: boolean
}

/** The search keys of a person, without duplicates. Empty for a name without a letter. */
export function kunciOf({ nama_norm, tanggal_lahir, kode_desa }: KunciOrang): number[] {
  const kabkota = kode_desa.slice(0, 4)
  const words = readWords(nama_norm)
  const sounds = words.map(({ bunyi }) => bunyi)
  const tahun = tanggal_lahir?.slice(0, 4)
  const kata = hash(WORDS + kabkota)
  const dua = hash(TWO_WORDS + kabkota)
  const awal = hash(WORD_AND_START + kabkota)
  const single = hash(SINGLE_WORD + kabkota)
  const desa = hash(DESA + kode_desa)
  const lahir = hash(YEAR + kabkota + (tahun ?? ''))
  const keys = new Set<number>()
  for (const sound of sounds.concat(joinedOf(sounds))) keys.add(hash(sound, kata))
  across(words, (one, other) => keys.add(hash(pair(one.bunyi, other.bunyi), dua)))
  across(words, (one, other) => keys.add(hash(other.awal, hash(' ', hash(one.bunyi, awal)))))
  across(words, (one, other) => keys.add(hash(one.awal, hash(' ', hash(other.bunyi, awal)))))
  for (const sound of sounds) keys.add(hash(sound, desa))
  if (tahun !== undefined) for (const sound of sounds) keys.add(hash(sound, lahir))
  if (sounds.length === 1) for (const part of leftOut(sounds[0] ?? '')) keys.add(hash(part, single))
  return [...keys]
}

/** A search: the typed words and what else is known. */
export interface CariKunci {
  kode_kabkota: string
  /** For each typed word its possible readings: first the word itself, then the names that it may be short for. */
  kata: readonly (readonly SearchWord[])[]
  /** Possible years of birth. */
  tahun: readonly number[]
  /** Villages to search; empty for the whole regency. */
  desa: readonly string[]
}

/**
 * Keys to search for, in steps: first those that few people share. Use the next step only when a step finds too few
 * people. The best match is the person who shares most keys of all steps.
 */
export function kunciCari({ kode_kabkota, kata, tahun, desa }: CariKunci): number[][] {
  // a single letter is useful only together with a whole word
  const whole = kata.some(([first]) => first?.isLetter === false)
    ? kata.filter(([first]) => first?.isLetter === false)
    : kata
  const sounds = whole.flat().map(({ bunyi }) => bunyi)
  const beside = (one: readonly SearchWord[], other: readonly SearchWord[]) =>
    one.flatMap(({ bunyi }) => other.map(({ awal }) => `${WORD_AND_START}${kode_kabkota}${bunyi} ${awal}`))
  const both = (one: readonly SearchWord[], other: readonly SearchWord[]) =>
    one.flatMap((a) => other.map((b) => `${TWO_WORDS}${kode_kabkota}${pair(a.bunyi, b.bunyi)}`))
  const typed = kata.flatMap(([first]) => (first ? [first.bunyi] : []))
  const alone = typed.length === 1 ? sounds.flatMap(leftOut) : []
  const inDesa = hashes(desa.flatMap((kode) => sounds.map((sound) => `${DESA}${kode}${sound}`)))
  return [
    ...(desa.length > 0 ? [inDesa] : []),
    hashes([
      ...across(whole, both).flat(),
      ...tahun.flatMap((year) => sounds.map((sound) => `${YEAR}${kode_kabkota}${year}${sound}`)),
      ...alone.map((part) => `${SINGLE_WORD}${kode_kabkota}${part}`),
    ]),
    hashes([...across(kata, beside).flat(), ...across(kata, (one, other) => beside(other, one)).flat()]),
    hashes([...sounds, ...joinedOf(typed)].map((sound) => `${WORDS}${kode_kabkota}${sound}`)),
  ]
}

/** The words of a canonical name, without words that sound the same. */
export function readWords(nama_norm: string): SearchWord[] {
  const words = nama_norm.split(' ').filter(Boolean)
  const kata = phoneticTokens(nama_norm).map((bunyi, at) => {
    const word = words[at] ?? ''
    return { bunyi, awal: startOf(word, bunyi), isLetter: word.length === 1 }
  })
  return kata.filter(({ bunyi }, at) => kata.findIndex((one) => one.bunyi === bunyi) === at)
}

/**
 * The first sound of a word. It includes vowels and h, which the phonetic key leaves out, and treats old j and y as
 * equal.
 */
function startOf(word: string, bunyi: string): string {
  const first = word.slice(0, 1)
  if ('jy'.includes(first)) return 'j'
  return 'aeiouh'.includes(first) ? first : bunyi.slice(0, 1)
}

function across<T, R>(list: readonly T[], join: (one: T, other: T) => R): R[] {
  const joined: R[] = []
  for (const [at, one] of list.entries())
    for (const other of list.slice(at + 1)) joined.push(join(one, other))
  return joined
}

/** Joins neighbouring words: nur hayati is nurhayati. */
function joinedOf(sounds: readonly string[]): string[] {
  return sounds.slice(1).map((sound, at) => `${sounds[at] ?? ''}${sound}`)
}

function pair(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`
}

/**
 * The phonetic key itself, and all variants with one sound left out. Two names that differ by one sound have a
 * variant in common.
 */
function leftOut(sounds: string): string[] {
  if (sounds.length < 3) return [sounds]
  return [sounds, ...Array.from(sounds, (_sound, at) => sounds.slice(0, at) + sounds.slice(at + 1))]
}

function hashes(texts: readonly string[]): number[] {
  return [...new Set(texts.map((text) => hash(text)))]
}

/** FNV-1a, 32 bits, signed like PostgreSQL's integer. `before` is the hash of the preceding text. */
function hash(text: string, before = 0x811c9dc5): number {
  let value = before
  for (let at = 0; at < text.length; at += 1) value = Math.imul(value ^ text.charCodeAt(at), 0x01000193)
  return value | 0
}

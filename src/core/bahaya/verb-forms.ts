/** `accidental` forms (ter-, ke-, ka-) and nouns in -an are mostly figures of speech: "terpukul" is shaken. */
export type Voice = 'bare' | 'active' | 'passive' | 'accidental'

/** Of Indonesian, Javanese and Sundanese. `n` completes a stem in -i: "sakitin". */
const SUFFIXES = ['', 'i', 'in', 'n', 'kan', 'an', 'ke', 'ake', 'aken', 'no', 'keun']
const PRONOUNS = ['', 'nya', 'ny', 'ku', 'na', 'e']
/** A nasal replaces these first letters, and stands before the others. */
const REPLACED: Readonly<Record<string, string>> = { p: 'm', t: 'n', k: 'ng', s: 'ny' }
/** Letters of a stem with its prefix. */
const LONGEST_START = 16
const SHORTEST_MISTYPED = 7
const ENDING = `(?:${SUFFIXES.join('|')})(?:${PRONOUNS.join('|')})`
export const VOICES: readonly Voice[] = ['accidental', 'bare', 'active', 'passive']

export interface Verb {
  stem: string
  voice: Voice
}

/** Returns a function that reads a word as a form of one of these stems, also a form that nobody says. */
export function compileVerbs(stems: readonly string[]): (word: string) => Verb | undefined {
  const starts = new Map<string, Verb>()
  for (const stem of stems)
    for (const voice of VOICES)
      for (const start of addPrefixes(stem, voice)) starts.set(start, { stem, voice })
  for (const stem of stems)
    for (const typed of listTypos(stem))
      if (!starts.has(`di${typed}`)) starts.set(`di${typed}`, { stem, voice: 'passive' })
  const endings = new Set(SUFFIXES.flatMap((suffix) => PRONOUNS.map((pronoun) => suffix + pronoun)))
  const shortest = Math.min(...stems.map((stem) => stem.length))
  const heads = new Set([...starts.keys()].map((start) => start.slice(0, shortest)))
  return (word) => {
    if (!heads.has(word.slice(0, shortest))) return undefined
    for (let end = Math.min(word.length, LONGEST_START); end >= shortest; end -= 1) {
      const verb = starts.get(word.slice(0, end))
      if (!verb || !endings.has(word.slice(end))) continue
      return verb.voice === 'bare' && word.startsWith('an', end) ? { ...verb, voice: 'accidental' } : verb
    }
    return undefined
  }
}

/** A long stem without its first vowel, or with two letters swapped. Other gaps give other words: "diperksa" is "diperiksa". */
function listTypos(stem: string): string[] {
  if (stem.length < SHORTEST_MISTYPED) return []
  return Array.from({ length: stem.length - 2 }, (_, n) => n + 1).flatMap((at) => {
    const [before, letter, after] = [stem.slice(0, at), stem.charAt(at), stem.slice(at + 1)]
    const swapped = before + after.charAt(0) + letter + after.slice(1)
    return at === 1 && 'aeiou'.includes(letter) ? [swapped, before + after] : [swapped]
  })
}

/** The forms of stems as part of a phrase rule, also doubled with a 2. White space separates the stems. */
export function matchForms(stems: string, voices: readonly Voice[] = ['bare', 'active']): string {
  const starts = stems.split(/\s+/).flatMap((stem) => voices.flatMap((voice) => addPrefixes(stem, voice)))
  const spaced = starts.map((start) => start.replace(/^(?:dipun|di)/, '$& ?'))
  return `(?:${spaced.join('|')})${ENDING}(?: 2)?`
}

function addPrefixes(stem: string, voice: Voice): string[] {
  switch (voice) {
    case 'bare':
      return [stem, `ku${stem}`]
    case 'active':
      return [...nasalize(stem).flatMap((one) => [one, `me${one}`]), `nge${stem}`, `nga${stem}`].filter(
        (one) => one !== stem,
      )
    case 'passive':
      return [`di${stem}`, `d${stem}`, `dipun${stem}`]
    case 'accidental':
      return [`ter${stem}`, `ke${stem}`, `ka${stem}`]
  }
}

function nasalize(stem: string): string[] {
  const [first, rest] = [stem.charAt(0), stem.slice(1)]
  const nasal = REPLACED[first]
  // "memperkosa" keeps its p
  if (nasal) return first === 'p' ? [nasal + rest, `m${stem}`] : [nasal + rest]
  if (first === 'c') return [`n${stem}`, `ny${rest}`]
  if (first === 'b') return [`m${stem}`]
  if ('dj'.includes(first)) return [`n${stem}`]
  return 'lrmnwy'.includes(first) ? [stem, `ng${stem}`] : [`ng${stem}`]
}

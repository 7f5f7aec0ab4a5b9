import { splitWords, wordSet } from '../../../../platform/lib/text/everyday.ts'
import { type Intent, listSuggested, matchIntent } from './intent-rules.ts'
import { respell } from './intent-spellings.ts'
import { dropCourtesies, listMarks } from './match-subject.ts'
import { countWords } from './read-intent.ts'

/** What the score weighs in a text. */
export interface Cues {
  /** How much each cue counts. A stem or a pair of stems begins with a letter, any other cue with a sign. */
  values: ReadonlyMap<string, number>
  matched: Intent | null
  /** The log-odds that its phrase gives the matched subject before any weight. */
  lead: number
}

/** A phrase's lead in a text of up to `LEAD_WORDS`. A longer text says more than its phrase, so the lead shrinks. */
const LEAD = { exact: 6, loose: 4.5 }
const LEAD_WORDS = 18
/** These are common enough for the weights to know them, and their phrases turn up in every story. */
const COMMON = new Set<Intent | null>(['keTerhenti', 'usul', 'statusCara'])
const COMMON_LEAD = 0.7
/** These subjects have no rule, so their words stand in for a loose phrase. */
const MARKED = [
  ['housing', 'keRumah'],
  ['school', 'keSekolah'],
] as const
const PAIR_SHARE = 0.6
/** Their spelling in the rules loses a difference that matters here. */
const AS_TYPED = wordSet(
  'kip kks kps pkh blt kis mbr bantuan dana belum menerima mengajukan pengajuan laporan keluar warga',
)
const FILLER = wordSet(
  'saya yang di ke dan ini itu nya ya pak bu bapak ibu juga jg d sebagai orang dalam untuk dengan maaf',
)
const AFFIXES = /^(?:di|me[mn]?g?|pe[mn]g?)(?=.{5})|(?<=...)nya$/g
const STEM_LETTERS = 4
/** A stem is paired with this many that follow it. */
const REACH = 2

export function readCues(whole: string, matched: Intent | null): Cues {
  const text = dropCourtesies(whole)
  const exact = matchIntent(text)
  const cues = new Set([
    `!${matched}`,
    ...[exact, ...listSuggested(text)].map((one) => `?${one}`),
    ...splitWords(text).flatMap((word) => (AS_TYPED.has(word) ? `:${word}` : [])),
    ...listStems(respell(text)),
  ])
  // each word counts for less in a long text
  const share = cues.size ** -0.25
  const values = new Map([...cues].map((cue) => [cue, cue.includes(' ') ? PAIR_SHARE * share : share]))
  const marks = listMarks(text)
  for (const mark of marks) values.set(`#${mark}`, 2 * share)
  const lead =
    LEAD[exact && matched === exact ? 'exact' : 'loose'] * Math.min(1, LEAD_WORDS / countWords(text))
  const marked = MARKED.find(([mark]) => marks.includes(mark))?.[1] ?? null
  return { values, matched: matched ?? marked, lead: COMMON.has(matched) ? COMMON_LEAD * lead : lead }
}

/** The stems of a respelled text, and their pairs. */
export function listStems(plain: string): string[] {
  const stems = plain
    .split(' ')
    .filter((word) => /^[a-z]+$/.test(word) && !FILLER.has(word))
    .map(toStem)
  return stems.flatMap((stem, at) => [
    stem,
    ...stems.slice(at + 1, at + 1 + REACH).map((next) => `${stem} ${next}`),
  ])
}

/** Without vowels, because people drop them. */
function toStem(word: string): string {
  const bare = word.replaceAll(AFFIXES, '')
  return bare.length < STEM_LETTERS ? bare : bare.replaceAll(/(?<=.)[aeiou]/g, '').slice(0, STEM_LETTERS)
}

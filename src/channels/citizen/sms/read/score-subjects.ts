import { readFileSync } from 'node:fs'
import { sumBy } from '../../../../platform/lib/sum.ts'
import { wordSet } from '../../../../platform/lib/text/everyday.ts'

/** The answers that are scored, in the order of the file's columns. */
export const SCORED = [
  'keTerhenti',
  'usul',
  'statusCara',
  'keSanggah',
  'keSekolah',
  'keJaminan',
  'keCairAtauUsul',
  'keStatusAtauUsul',
] as const
export type Scored = (typeof SCORED)[number]
export type Weights = ReadonlyMap<string, readonly number[]>

/** Written by bench/pesan-fit.ts. Fit it again after a change to the cues or the spellings. */
export const WEIGHTS_FILE = new URL('../../../../../data/pesan/weights.tsv', import.meta.url)
/** The row that counts for every text. */
export const BASE = '*'

const FILLER = wordSet(
  'saya yang di ke dan ini itu nya ya pak bu bapak ibu juga jg d sebagai orang dalam untuk dengan maaf',
)
const AFFIXES = /^(?:di|me[mn]?g?|pe[mn]g?)(?=.{5})|(?<=...)nya$/g
const STEM_LETTERS = 4
/** A stem is paired with this many that follow it. */
const REACH = 2

let stored: Weights | undefined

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

/** Each cue counts for less in a long text. */
export function shareOfCue(cues: readonly string[]): number {
  return cues.length ** -0.25
}

/** The chance that this answer fits a text with these cues, by logistic regression. */
export function scoreAnswer(answer: Scored, cues: readonly string[], weights: Weights): number {
  const column = SCORED.indexOf(answer)
  const weigh = (cue: string): number => weights.get(cue)?.[column] ?? 0
  return 1 / (1 + Math.exp(-weigh(BASE) - shareOfCue(cues) * sumBy(cues, weigh)))
}

export function loadWeights(): Weights {
  if (stored) return stored
  const [, ...lines] = readFileSync(WEIGHTS_FILE, 'utf8').trimEnd().split('\n')
  const rows = lines.map((line) => line.split('\t'))
  stored = new Map(rows.map(([cue = '', ...cells]) => [cue, cells.map(Number)]))
  return stored
}

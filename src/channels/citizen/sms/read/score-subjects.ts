import { readFileSync } from 'node:fs'
import { sumBy } from '../../../../platform/lib/sum.ts'
import type { Cues } from './read-cues.ts'

/** The subjects that are scored, by their answers. */
export const SCORED = [
  'keTerhenti',
  'usul',
  'statusCara',
  'cek',
  'keSanggah',
  'keAduan',
  'keKeberatan',
  'keJaminan',
  'keKartu',
  'keData',
  'keMundur',
  'keSitus',
  'keSekolah',
  'keRumah',
] as const
/** The file's columns. The last is for every subject without an answer. */
export const COLUMNS = [...SCORED, 'other'] as const
export type Scored = (typeof SCORED)[number]
export type Weights = ReadonlyMap<string, readonly number[]>
export type Chances = (subject: (typeof COLUMNS)[number]) => number

/** Written by bench/pesan-fit.ts. Fit it again after a change to the cues, the phrases or the spellings. */
export const WEIGHTS_FILE = new URL('../../../../../data/pesan/weights.tsv', import.meta.url)

let stored: Weights | undefined

/** Each subject's chance, by multinomial logistic regression. They add up to one. */
export function scoreSubjects({ values, matched, lead }: Cues, weights: Weights): Chances {
  const sums = COLUMNS.map((subject) => (subject === matched ? lead : 0))
  for (const [cue, value] of values)
    weights.get(cue)?.forEach((weight, at) => {
      sums[at] = (sums[at] ?? 0) + weight * value
    })
  const total = sumBy(sums, Math.exp)
  return (subject) => Math.exp(sums[COLUMNS.indexOf(subject)] ?? 0) / total
}

export function loadWeights(): Weights {
  if (stored) return stored
  const [, ...lines] = readFileSync(WEIGHTS_FILE, 'utf8').trimEnd().split('\n')
  const rows = lines.map((line) => line.split('\t'))
  stored = new Map(rows.map(([cue = '', ...cells]) => [cue, cells.map(Number)]))
  return stored
}

// Fits data/pesan/weights.tsv to a file of labelled messages (data/README.md).
import { writeFileSync } from 'node:fs'
import { matchSubject } from '../src/channels/citizen/sms/read/match-subject.ts'
import { listCues } from '../src/channels/citizen/sms/read/read-subject.ts'
import {
  BASE,
  SCORED,
  type Scored,
  shareOfCue,
  type Weights,
  WEIGHTS_FILE,
} from '../src/channels/citizen/sms/read/score-subjects.ts'
import { LABELS } from '../src/channels/citizen/sms/talk-for-test.ts'
import { readExamples } from './pesan.ts'

/** A rarer cue may be somebody's name or street. */
const LEAST_TEXTS = 8
const ROUNDS = 80
const STEP = 0.005
const BASE_STEP = 2
const MOMENTUM = 0.9
const PENALTY = 0.3

interface Labelled {
  labels: readonly string[]
  cues: readonly string[]
}

export function fitWeights(texts: readonly Labelled[]): Weights {
  const uses = Map.groupBy(
    texts.flatMap(({ cues }) => cues),
    (cue) => cue,
  )
  const common = [...uses].flatMap(([cue, all]) => (all.length >= LEAST_TEXTS ? cue : [])).toSorted()
  const columns = SCORED.map((answer) => fitAnswer(answer, texts, common))
  return new Map([BASE, ...common].map((cue, at) => [cue, columns.map((column) => column[at] ?? 0)]))
}

/** Gradient descent. Returns the base, then each common cue's weight. */
function fitAnswer(answer: Scored, texts: readonly Labelled[], common: readonly string[]): number[] {
  const fitting = LABELS[answer === 'usul' ? 'mulaiUsul' : answer]?.split(' ') ?? []
  const terms = new Map(common.map((cue) => [cue, { weight: 0, slope: 0 }]))
  const rows = texts.map(({ labels, cues }) => ({
    target: Number(labels.some((label) => fitting.includes(label))),
    share: shareOfCue(cues),
    own: cues.flatMap((cue) => terms.get(cue) ?? []),
  }))
  let base = 0
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const term of terms.values()) term.slope = MOMENTUM * term.slope + PENALTY * term.weight
    for (const { target, share, own } of rows) {
      const sum = own.reduce((total, { weight }) => total + weight, 0)
      const error = 1 / (1 + Math.exp(-base - share * sum)) - target
      for (const term of own) term.slope += error * share
      base -= (BASE_STEP * error) / rows.length
    }
    for (const term of terms.values()) term.weight -= STEP * term.slope
  }
  return [base, ...Array.from(terms.values(), ({ weight }) => weight)]
}

if (import.meta.main) {
  const [path] = process.argv.slice(2)
  if (!path) throw new Error('Name a file of labelled messages.')
  const texts = readExamples(path).map(({ labels, text }) => ({
    labels,
    cues: listCues(text, matchSubject(text)),
  }))
  const rows = [...fitWeights(texts)].map(([cue, row]) => [cue, ...row.map((one) => one.toFixed(2))])
  writeFileSync(WEIGHTS_FILE, [['cue', ...SCORED], ...rows].map((row) => `${row.join('\t')}\n`).join(''))
}

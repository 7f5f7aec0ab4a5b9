// Fits data/pesan/weights.tsv to a file of labelled messages (data/README.md).
import { writeFileSync } from 'node:fs'
import { respell } from '../src/channels/citizen/sms/read/intent-spellings.ts'
import { matchSubject } from '../src/channels/citizen/sms/read/match-subject.ts'
import { listCues } from '../src/channels/citizen/sms/read/read-subject.ts'
import {
  BASE,
  listStems,
  SCORED,
  type Scored,
  shareOfCue,
  type Weights,
  WEIGHTS_FILE,
} from '../src/channels/citizen/sms/read/score-subjects.ts'
import { LABELS } from '../src/channels/citizen/sms/talk-for-test.ts'
import { sumBy } from '../src/platform/lib/sum.ts'
import { wordSet } from '../src/platform/lib/text/everyday.ts'
import { shareOfEveryday } from '../src/platform/lib/text/vocabulary.ts'
import { readExamples } from './pesan.ts'

const LEAST_TEXTS = 5
const ROUNDS = 80
const STEP = 0.005
const BASE_STEP = 2
const MOMENTUM = 0.9
const PENALTY = 0.3
const MOST_PACE = 4

/** Words of complaints that the list of everyday words lacks. */
const FORMAL =
  wordSet(`afirmasi bbm berpenghasilan berstatus bersekolah membutuhkan pembayaran pendidikan mendapatkannya
  pengecekan penerimaan pengambilan pengurusan digunakan hingga ijazah input jalur kejelasan kebutuhan kesulitan kategori
  link membuat menjadi non pintar ppdb pra permakanan dipersulit realisasi terealisasi rusunawa sdn smpn smk smkn swasta
  mitra siswa seharusnya stb tepat tersalurkan umkm pemutakhiran validasi website zonasi sedangkan namun tadinya
  tergolong lanjuti melakukan meringankan sumbangan melamar kost`)
/** Everyday words that are also numbers or parts of addresses. */
const PERSONAL = wordSet('satu dua kedua tiga empat lima pertama rb jt gang tambak timur tengah barat')

interface Labelled {
  text: string
  labels: readonly string[]
  cues: readonly string[]
}

interface Term {
  weight: number
  slope: number
  /** How many texts with this cue the answer fits, and how many it misses; each plus one. */
  fits: number
  misses: number
  pace: number
}

export function fitWeights(texts: readonly Labelled[]): Weights {
  const plain = new Set(listCommon(texts.flatMap(({ text }) => listPlainStems(text))))
  const common = listCommon(texts.flatMap(({ cues }) => cues)).filter(
    (cue) => /^[!?]/.test(cue) || cue.split(' ').every((stem) => plain.has(stem)),
  )
  const columns = SCORED.map((answer) => fitAnswer(answer, texts, common))
  return new Map([BASE, ...common].map((cue, at) => [cue, columns.map((column) => column[at] ?? 0)]))
}

function listCommon(cues: readonly string[]): string[] {
  const uses = Map.groupBy(cues, (cue) => cue)
  return [...uses].flatMap(([cue, all]) => (all.length >= LEAST_TEXTS ? cue : [])).toSorted()
}

/** Only listed words get a weight: any other may be a name or a street, however often it comes. */
function listPlainStems(text: string): string[] {
  const words = respell(text)
    .split(' ')
    .filter((word) => FORMAL.has(word) || (shareOfEveryday(word) === 1 && !PERSONAL.has(word)))
  return [...new Set(words.flatMap(listStems))]
}

/** Gradient descent. Returns the base, then each common cue's weight. */
function fitAnswer(answer: Scored, texts: readonly Labelled[], common: readonly string[]): number[] {
  const fitting = LABELS[answer === 'usul' ? 'mulaiUsul' : answer]?.split(' ') ?? []
  const terms = new Map(common.map((cue) => [cue, { weight: 0, slope: 0, fits: 1, misses: 1, pace: 1 }]))
  const rows = texts.map(({ labels, cues }) => ({
    target: Number(labels.some((label) => fitting.includes(label))),
    share: shareOfCue(cues),
    own: cues.flatMap((cue) => terms.get(cue) ?? []),
  }))
  for (const { target, own } of rows) for (const term of own) term[target ? 'fits' : 'misses'] += 1
  setPaces([...terms.values()])
  let base = 0
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const term of terms.values()) term.slope = MOMENTUM * term.slope + PENALTY * term.weight
    for (const { target, share, own } of rows) {
      const sum = own.reduce((total, { weight }) => total + weight, 0)
      const error = 1 / (1 + Math.exp(-base - share * sum)) - target
      for (const term of own) term.slope += error * share * term.pace
      base -= (BASE_STEP * error) / rows.length
    }
    for (const term of terms.values()) term.weight -= STEP * term.slope
  }
  return [base, ...Array.from(terms.values(), ({ weight }) => weight)]
}

/** A cue that says little by itself learns slowly, so that chance words get little weight. */
function setPaces(terms: readonly Term[]): void {
  const odds = sumBy(terms, ({ fits }) => fits) / sumBy(terms, ({ misses }) => misses)
  for (const term of terms)
    term.pace = Math.min(MOST_PACE, Math.abs(Math.log(term.fits / term.misses / odds)))
}

if (import.meta.main) {
  const [path] = process.argv.slice(2)
  if (!path) throw new Error('Name a file of labelled messages.')
  const texts = readExamples(path).map(({ labels, text }) => ({
    text,
    labels,
    cues: listCues(text, matchSubject(text)),
  }))
  const rows = [...fitWeights(texts)].map(([cue, row]) => [cue, ...row.map((one) => one.toFixed(2))])
  writeFileSync(WEIGHTS_FILE, [['cue', ...SCORED], ...rows].map((row) => `${row.join('\t')}\n`).join(''))
}

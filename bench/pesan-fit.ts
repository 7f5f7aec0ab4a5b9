// Fits data/pesan/weights.tsv to a file of labelled messages (data/README.md).
import { hash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { respell } from '../src/channels/citizen/sms/read/intent-spellings.ts'
import { matchSubject } from '../src/channels/citizen/sms/read/match-subject.ts'
import { type Cues, listStems, readCues } from '../src/channels/citizen/sms/read/read-cues.ts'
import {
  COLUMNS,
  scoreSubjects,
  type Weights,
  WEIGHTS_FILE,
} from '../src/channels/citizen/sms/read/score-subjects.ts'
import { LABELS } from '../src/channels/citizen/sms/talk-for-test.ts'
import { sumBy } from '../src/platform/lib/sum.ts'
import { wordSet } from '../src/platform/lib/text/everyday.ts'
import { shareOfEveryday } from '../src/platform/lib/text/vocabulary.ts'
import { readExamples } from './pesan.ts'

const LEAST_TEXTS = 5
const ROUNDS = 14
const STEP = 0.2
const FIRST_SQUARE = 0.3
/** The subjects whose answers have another name. */
const FORMS: Readonly<Record<string, string>> = { usul: 'mulaiUsul', cek: 'mulaiCek' }

/** Words of complaints that the list of everyday words lacks. */
const FORMAL =
  wordSet(`afirmasi bbm berpenghasilan berstatus bersekolah membutuhkan pembayaran pendidikan mendapatkannya
  pengecekan penerimaan pengambilan pengurusan digunakan hingga ijazah input jalur kejelasan kebutuhan kesulitan kategori
  link membuat menjadi non pintar ppdb pra permakanan dipersulit realisasi terealisasi rusunawa sdn smpn smk smkn swasta
  mitra siswa seharusnya stb tepat tersalurkan umkm pemutakhiran validasi website zonasi sedangkan namun tadinya
  tergolong lanjuti melakukan meringankan sumbangan melamar kost covid terdampak pandemi pemegang mempunyai membayar
  keringanan tanggapan melanjutkan melunasi kepastian pergantian penggantian merata renovasi huni mengaktifkan kelanjutan
  mencairkan mengambil menggunakan perusahaan pembuatan tarif bersubsidi semester pembangunan paving pdam pju saluran
  padam beasiswa rutilahu tunggakan kesalahan berharap`)
/** Everyday words that are also numbers or parts of addresses. */
const PERSONAL = wordSet('satu dua kedua tiga empat lima pertama rb jt gang tambak timur tengah barat')

type Table = ReadonlyMap<string, number[]>

interface Labelled {
  text: string
  labels: readonly string[]
  cues: Cues
}

/** AdaGrad, in an order that depends only on the texts. Few rounds keep the weights small. */
export function fitWeights(texts: readonly Labelled[]): Weights {
  const plain = new Set(listCommon(texts.flatMap(({ text }) => listPlainStems(text))))
  const common = listCommon(texts.flatMap(({ cues }) => [...cues.values.keys()])).filter(
    (cue) => /^\W/.test(cue) || cue.split(' ').every((stem) => plain.has(stem)),
  )
  const weights = new Map(common.map((cue) => [cue, COLUMNS.map(() => 0)]))
  const squares = new Map(common.map((cue) => [cue, COLUMNS.map(() => FIRST_SQUARE)]))
  const mixed = texts
    .map((one) => ({ ...one, order: hash('sha256', one.text) }))
    .toSorted((a, b) => a.order.localeCompare(b.order))
  for (let round = 0; round < ROUNDS; round += 1)
    for (const one of mixed) learn(one, weights, squares, STEP * (1 - round / ROUNDS))
  return weights
}

/** Raises the chance that the subject is one of the text's labels. `squares` sums each weight's slopes, so that rare cues learn faster. */
function learn({ labels, cues }: Labelled, weights: Table, squares: Table, step: number): void {
  const named = COLUMNS.filter((one) => labels.includes(LABELS[FORMS[one] ?? one] ?? one))
  const right: typeof named = named.length > 0 ? named : ['other']
  const chanceOf = scoreSubjects(cues, weights)
  const fitting = sumBy(right, chanceOf)
  const errors = COLUMNS.map((one) => chanceOf(one) * (right.includes(one) ? 1 - 1 / fitting : 1))
  for (const [cue, value] of cues.values) {
    const row = weights.get(cue)
    const sums = squares.get(cue) ?? []
    row?.forEach((weight, at) => {
      const slope = value * (errors[at] ?? 0)
      const sum = (sums[at] ?? 0) + slope ** 2
      sums[at] = sum
      row[at] = weight - (step * slope) / Math.sqrt(sum)
    })
  }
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

if (import.meta.main) {
  const [path] = process.argv.slice(2)
  if (!path) throw new Error('Name a file of labelled messages.')
  const texts = readExamples(path).map(({ labels, text }) => ({
    text,
    labels,
    cues: readCues(text, matchSubject(text)),
  }))
  const rows = [...fitWeights(texts)].map(([cue, row]) => [cue, ...row.map((one) => Number(one.toFixed(2)))])
  writeFileSync(WEIGHTS_FILE, [['cue', ...COLUMNS], ...rows].map((row) => `${row.join('\t')}\n`).join(''))
}

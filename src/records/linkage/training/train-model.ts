import { createHash } from 'node:crypto'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { aturanName, createCiriList } from '../features.ts'
import { countSameOf, type Daerah, drawPairsOf, findDaerah } from '../compare/region-names.ts'
import type { DataPadan } from '../columns/records.ts'
import { estimateU } from './em.ts'
import type { NumberColumn } from '../columns/encode.ts'
import type { WorkerPool } from '../workers/worker-pool.ts'
import { type Trained, train } from './train.ts'
import { learnSebutan } from '../compare/learn-nicknames.ts'
import { type ModelPadan, toBidang, VERSI_MODEL } from '../model.ts'
import { chooseAturan } from './choose-rules.ts'
import { drawTrainingPairs, drawRandomPairs, drawRecords, type TrainingPairs } from './sample.ts'
import { SEBUTAN_NAMA } from '../compare/nickname-tables.ts'
import { findPasangan } from '../layout.ts'
import { createComparator, type AliasTexts, type Prepared } from '../workers/task.ts'

const TRAINING_PAIRS = 300_000
const RANDOM_PAIRS = 200_000
const SAMPLE = 25_000

/**
 * Trains a model from the data alone, and chooses the blocking rules. Prior and threshold are calculated later, after
 * the comparison.
 */
export async function trainModel(
  nama: string,
  data: DataPadan,
  kolom: readonly NumberColumn[],
  kerja: WorkerPool,
  tell: (text: string) => void,
): Promise<ModelPadan> {
  const sama = kolom.map((one) => one.sama)
  const sample = drawRecords(data, SAMPLE)
  const training = drawTrainingPairs(data, sample, sama, TRAINING_PAIRS)
  const pasangan = findPasangan(data, training)
  const table: AliasTexts = data.kolom.map(({ jenis }) => (jenis === 'nama' ? SEBUTAN_NAMA : []))
  const daerah = findDaerah(data)
  const contoh = { training, sama, daerah }
  const first = preparedOf(data, kolom, pasangan, table)
  const before = await learnFrom(first, contoh, kerja)
  const learned = learnSebutan(data, createComparator(first), before.contoh)
  const sebutan = table.map((pairs, at) => [...pairs, ...(learned[at] ?? [])])
  const hasil = learned.some(({ length }) => length > 0)
    ? await learnFrom(preparedOf(data, kolom, pasangan, sebutan), contoh, kerja, before)
    : before
  tell(
    `dilatih pada ${formatAngka('id', training.a.length)} pasangan, ${learned.flat().length} sebutan dipelajari`,
  )
  const rules = chooseAturan(
    data,
    createCiriList(data, pasangan),
    hasil.contoh,
    sample,
    budgetOf(data.n),
    mostAturan(data.n),
  )
  for (const [i, aturan] of rules.aturan.entries()) {
    tell(`  ${formatAngka('id', rules.pairs[i] ?? 0).padStart(12)} pasangan: ${aturanName(aturan)}`)
  }
  return {
    versi: VERSI_MODEL,
    nama,
    sidik_data: createHash('sha256').update(data.rows).digest('hex'),
    bidang: data.kolom.map((one, at) =>
      toBidang(
        one,
        at,
        hasil.parameter,
        kolom[at]?.frekuensi ?? { segi: [], kata: { lain: 0, q: {} } },
        sebutan[at] ?? [],
      ),
    ),
    pasangan,
    prior: { m: 0, h: hasil.has_rumah ? 1 : 0, d: daerah?.bagian ?? 0 },
    ambang: 0,
    aturan: rules.aturan.map((aturan) => aturan.map((ciri) => ciri.nama)),
  }
}

const PER_RECORD = 60
const LEAST_PER_RECORD = 2
const GENEROUS = 50_000

/**
 * Maximum number of pairs to compare: 60 per record for small data, decreasing to 2 per record for a million records.
 */
function budgetOf(n: number): number {
  const falling = PER_RECORD * GENEROUS * (GENEROUS / n) ** 0.7
  return Math.max(LEAST_PER_RECORD * n, Math.min(PER_RECORD * n, falling))
}

/** Maximum number of rules. Each rule needs one sort and 12 bytes per record. */
function mostAturan(n: number): number {
  return n <= MANY ? 60 : 28
}

const MANY = 200_000

interface Example {
  training: TrainingPairs
  /** For each column, the share of equal pairs among all pairs. */
  sama: readonly number[]
  daerah: Daerah | null
}

async function learnFrom(
  siapan: Prepared,
  { training, sama, daerah }: Example,
  kerja: WorkerPool,
  warm?: Trained,
): Promise<Trained> {
  const { data } = siapan
  await kerja.runEach<'siapan'>({ kerja: 'siapan', siapan })
  const count = Math.min(RANDOM_PAIRS, data.n * 40)
  const estimate = async (pairs: TrainingPairs, equal: readonly number[]) =>
    estimateU(await compareIn(kerja, pairs), data.kolom.length, equal)
  const u = await estimate(drawRandomPairs(data, count), sama)
  const d = daerah ? await estimate(drawPairsOf(data, daerah, count), countSameOf(data, daerah)) : u
  return train(
    data.kolom.map(({ jenis }) => jenis),
    { u, d },
    training,
    await compareIn(kerja, training),
    warm,
  )
}

/** Codes of the pairs, calculated in all threads. */
async function compareIn(kerja: WorkerPool, { a, b }: TrainingPairs): Promise<Uint16Array> {
  const size = Math.ceil(a.length / kerja.jumlah)
  const parts = await kerja.runAll<'compare'>(
    Array.from({ length: kerja.jumlah }, (_, i) => ({
      kerja: 'compare',
      a: a.slice(i * size, (i + 1) * size),
      b: b.slice(i * size, (i + 1) * size),
    })),
  )
  return concat(parts, (length) => new Uint16Array(length))
}

/** What threads need in order to compare the records. */
export function preparedOf(
  data: DataPadan,
  kolom: readonly NumberColumn[],
  pasangan: ModelPadan['pasangan'],
  sebutan: AliasTexts,
): Prepared {
  return { data, ukuran: kolom.map(({ q_segi, q_kata }) => ({ q_segi, q_kata })), pasangan, sebutan }
}

/** Joins typed arrays. */
export function concat<A extends Int32Array | Float32Array | Uint16Array>(
  parts: readonly A[],
  create: (length: number) => A,
): A {
  const out = create(sumBy(parts, ({ length }) => length))
  let at = 0
  for (const part of parts) {
    out.set(part, at)
    at += part.length
  }
  return out
}

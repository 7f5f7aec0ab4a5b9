import { sum, sumBy } from '../../../platform/lib/sum.ts'
import { type Lapis, recallOf, type Selang, twoProportionZ, wilson } from './interval.ts'

/**
 * The number of pairs in one score band, counted by the database. `contoh`: drawn at random from below the threshold.
 */
export interface Counts {
  pita: number
  contoh: boolean
  jumlah: number
  sama: number
  beda: number
  ragu: number
  /** The number of "same" that the model expected among the judged pairs: the sum of its probabilities. */
  harapan: number
}

/** How many pairs with a high score have this level in a field. */
export interface LevelCounts {
  bidang: string
  taraf: string
  jumlah: number
}

/** From the model: the share of each level among pairs of one person, by field and level. */
export type TarafModel = ReadonlyMap<string, ReadonlyMap<string, number>>

export interface Pita {
  /** In bits; null for an open end. */
  dari: number | null
  sampai: number | null
  jumlah: number
  sama: number
  beda: number
  ragu: number
  precision: Selang | null
}

/** A value that changed since the model was trained. Shares from 0 to 1. */
export interface Geser {
  jenis: 'putusan' | 'taraf'
  bidang: string | null
  taraf: string | null
  kini: number
  dulu: number
  z: number
}

export interface Ukuran {
  pita: Pita[]
  /** For pairs at or above the threshold. */
  precision: Selang | null
  /** Share of the true pairs that were compared at all. */
  recall: Selang | null
  /** How many pairs of the random sample were judged, and how many were drawn. */
  contoh: { ditelaah: number; taken: number }
  geser: Geser[]
}

/** Differences above this many standard errors are reported. */
const LIMIT_Z = 3
/**
 * Maximum number of pairs for training a model (docs/reference/linkage-model.md). It is the size of the second sample in the
 * comparison.
 */
const TRAINING = 300_000
/** With fewer pairs than this nothing is reported. */
const FEW = 30
/**
 * Smaller changes in a level's share are not reported: they do not matter, even when they are statistically
 * significant.
 */
const GESER_TARAF = 0.02

/** Limits of the score bands, in bits. The threshold is one of them. */
export function edgesOf(ambang: number): number[] {
  return [...new Set([0, ambang, Math.max(15, ambang + 5)])].sort((a, b) => a - b)
}

/**
 * Calculates precision and recall from the officers' judgements, by score band. `kelompok`: the number of pairs below
 * the threshold that the sample represents, null when none was drawn. Pairs that were never compared are not
 * included.
 */
export function measure(
  countsList: readonly Counts[],
  tarafList: readonly LevelCounts[],
  model: { ambang: number; taraf: TarafModel },
  kelompok: number | null,
): Ukuran {
  const edges = edgesOf(model.ambang)
  const atas = edges.indexOf(model.ambang) + 1
  const isAbove = (row: Counts) => row.pita >= atas
  const above = countsList.filter(isAbove)
  const below = countsList.filter((row) => !isAbove(row))
  const drawn = below.filter((row) => row.contoh)
  const sure = sumOf(above)
  return {
    pita: Array.from({ length: edges.length + 1 }, (_, at) => pitaOf(countsList, edges, at)),
    precision: wilson(sure.sama, sure.sama + sure.beda),
    recall:
      kelompok === null
        ? null
        : recallOf(above.map(lapisOf), [
            ...below.filter((row) => !row.contoh).map(lapisOf),
            { ...lapisOf(sumOf(drawn)), jumlah: kelompok },
          ]),
    contoh: { ditelaah: sumOf(drawn).sama + sumOf(drawn).beda, taken: sumOf(drawn).jumlah },
    geser: [...geserPutusan(sure), ...geserTaraf(tarafList, model.taraf)],
  }
}

function sumOf(rows: readonly Counts[]): Counts {
  const total = { pita: 0, contoh: false, jumlah: 0, sama: 0, beda: 0, ragu: 0, harapan: 0 }
  for (const row of rows)
    for (const key of ['jumlah', 'sama', 'beda', 'ragu', 'harapan'] as const) total[key] += row[key]
  return total
}

function lapisOf({ jumlah, sama, beda }: Counts): Lapis {
  return { jumlah, sama, ditelaah: sama + beda }
}

function pitaOf(countsList: readonly Counts[], edges: readonly number[], at: number): Pita {
  const { jumlah, sama, beda, ragu } = sumOf(countsList.filter((row) => row.pita === at))
  const precision = wilson(sama, sama + beda)
  return { dari: edges[at - 1] ?? null, sampai: edges[at] ?? null, jumlah, sama, beda, ragu, precision }
}

/** For pairs with a high score: checks whether officers say "the same" as often as the model expects. */
function geserPutusan({ sama, beda, harapan }: Counts): Geser[] {
  const n = sama + beda
  if (n < FEW) return []
  const dulu = harapan / n
  const z = twoProportionZ(sama, n, dulu * TRAINING, TRAINING)
  return Math.abs(z) > LIMIT_Z
    ? [{ jenis: 'putusan', bidang: null, taraf: null, kini: sama / n, dulu, z }]
    : []
}

/**
 * For pairs with a high score: checks whether the levels of each field are distributed as they were among the pairs
 * of one person in the training.
 */
function geserTaraf(tarafList: readonly LevelCounts[], model: TarafModel): Geser[] {
  const found: Geser[] = []
  for (const [bidang, shares] of model) {
    const own = new Map(
      tarafList.filter((row) => row.bidang === bidang).map((row) => [row.taraf, row.jumlah]),
    )
    const known = [...shares.keys()]
    const n = sumBy(known, (taraf) => own.get(taraf) ?? 0)
    const all = sum(shares.values())
    if (n < FEW || all === 0) continue
    for (const taraf of known) {
      const jumlah = own.get(taraf) ?? 0
      const [kini, dulu] = [jumlah / n, (shares.get(taraf) ?? 0) / all]
      const z = twoProportionZ(jumlah, n, dulu * TRAINING, TRAINING)
      if (Math.abs(z) > LIMIT_Z && Math.abs(kini - dulu) > GESER_TARAF)
        found.push({ jenis: 'taraf', bidang, taraf, kini, dulu, z })
    }
  }
  return found.toSorted((a, b) => Math.abs(b.z) - Math.abs(a.z))
}

import { createBobot, drawStarts, learn, type Parameter, type Sample, startFrom } from './em.ts'
import type { Jenis } from '../columns/field-kinds.ts'
import type { TrainingSample } from './choose-rules.ts'
import type { TrainingPairs } from './sample.ts'
import { EMPTY, OTHER, Q, SAME, TARAF } from '../compare/levels.ts'

/** The result of training. */
export interface Trained {
  parameter: Parameter
  /** Whether there is a class for pairs of different people in one household. */
  has_rumah: boolean
  /** Pairs that are probably one person. */
  contoh: TrainingSample[]
}

const STARTS = 5
const SEARCH_ROUNDS = 12
const SEARCH_PAIRS = 30_000
const ROUNDS = 40
/** Household pairs must have this many bits of evidence against being one person. Otherwise the class is dropped. */
const AGAINST_BITS = 5

/**
 * Learns the shares of the levels without labels (Fellegi and Sunter 1969; EM as in Winkler 1988), with three
 * classes.
 */
export function train(
  jenis: readonly Jenis[],
  { u, d }: Pick<Parameter, 'u' | 'd'>,
  training: TrainingPairs,
  codes: Uint16Array,
  warm?: Trained,
): Trained {
  const rules = training.tetap.length
  const { aturan, tetap } = training
  const sampel: Sample = { jumlah: training.a.length, kolom: jenis.length, codes, aturan, tetap }
  const start = warm ? { ...warm.parameter, u } : searchStart(sampel, jenis, u)
  let best = learn(sampel, jenis, start, ROUNDS, warm?.has_rumah ?? true)
  const has_rumah = (warm?.has_rumah ?? true) && isOtherPerson(best.parameter, jenis)
  if (!has_rumah && !warm) best = learn(sampel, jenis, startFrom(u, [], rules), ROUNDS, false)
  return { parameter: { ...best.parameter, d }, has_rumah, contoh: pickExamples(training, best.p_m) }
}

/** Returns the best of several short searches on a part of the pairs. */
function searchStart(sampel: Sample, jenis: readonly Jenis[], u: Float64Array[]): Parameter {
  const few = thin(sampel, SEARCH_PAIRS)
  const rules = sampel.tetap.length
  const found = drawStarts(u, STARTS)
    .map((shared) => learn(few, jenis, startFrom(u, shared, rules), SEARCH_ROUNDS, true))
    .toSorted((a, b) => b.loglik - a.loglik)[0]
  return orderClasses(found?.parameter ?? startFrom(u, [], rules))
}

function thin(sampel: Sample, count: number): Sample {
  if (sampel.jumlah <= count) return sampel
  const { kolom } = sampel
  const step = sampel.jumlah / count
  const codes = new Uint16Array(count * kolom)
  const aturan = new Uint8Array(count)
  for (let i = 0; i < count; i += 1) {
    const from = Math.floor(i * step)
    codes.set(sampel.codes.subarray(from * kolom, (from + 1) * kolom), i * kolom)
    aturan[i] = sampel.aturan[from] ?? 0
  }
  return { ...sampel, jumlah: count, codes, aturan }
}

/**
 * Swaps the classes if necessary. One person agrees on more than one household does, so the class with more
 * information is the person.
 */
function orderClasses(parameter: Parameter): Parameter {
  const { m, h, u, pi } = parameter
  if (information(m, u) >= information(h, u)) return parameter
  return { ...parameter, m: h, h: m, pi: pi.map((one) => ({ m: one.h, h: one.m })) }
}

function information(shares: readonly Float64Array[], u: readonly Float64Array[]): number {
  let bits = 0
  for (const [at, column] of shares.entries()) {
    for (let level = EMPTY + 1; level < TARAF; level += 1) {
      const share = column[level] ?? 0
      if (share > 0) bits += share * Math.log2(share / (u[at]?.[level] ?? 1))
    }
  }
  return bits
}

/**
 * Two people of one household clearly differ in something that identifies a person. Without that, the class only
 * contains badly written pairs of one person, and is dropped.
 */
function isOtherPerson(parameter: Parameter, jenis: readonly Jenis[]): boolean {
  const bobot = createBobot(jenis, parameter)
  let against = 0
  for (const [at, column] of parameter.h.entries()) {
    let bits = 0
    for (let level = SAME; level < TARAF; level += 1)
      bits += (column[level] ?? 0) * (bobot[at]?.m[level * Q] ?? 0)
    if (bits < 0 && (column[OTHER] ?? 0) > 0.3) against -= bits
  }
  return against >= AGAINST_BITS
}

const MAX_EXAMPLES = 150_000

function pickExamples({ a, b, aturan, tetap }: TrainingPairs, p_m: Float32Array): TrainingSample[] {
  const out: TrainingSample[] = []
  for (let i = 0; i < a.length; i += 1) {
    if ((p_m[i] ?? 0) > 0.5) out.push({ a: a[i] ?? 0, b: b[i] ?? 0, kolom: tetap[aturan[i] ?? 0] ?? [] })
  }
  const step = Math.max(1, out.length / MAX_EXAMPLES)
  return Array.from(
    { length: Math.min(out.length, MAX_EXAMPLES) },
    (_, i) => out[Math.floor(i * step)],
  ).filter((one) => one !== undefined)
}

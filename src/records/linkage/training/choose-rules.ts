import { sumBy } from '../../../platform/lib/sum.ts'
import type { Aturan, Ciri } from '../features.ts'
import { isShared } from '../features.ts'
import { createRandom, type DataPadan } from '../columns/records.ts'
import { BlockCounter, PasanganSet } from '../count-blocks.ts'

/** Two records that are probably one person, with the columns that were used to find them. */
export interface TrainingSample {
  a: number
  b: number
  /**
   * Indexes of the columns that were used to find the pair. They are equal by construction, so they are not evidence.
   */
  kolom: readonly number[]
}

export interface RuleChoice {
  aturan: Aturan[]
  /** Estimated number of pairs for each rule. */
  pairs: number[]
  /** Share of simulated matches that at least one rule finds. */
  coverage: number
}

const SIMULATIONS = 2_000
const MAX_ATURAN = 60
/**
 * Value of finding a simulated match for the first, second, third and fourth time. Finding it again has some value,
 * because a real match may share less than the simulated one.
 */
const VALUES = [1, 0.3, 0.1, 0.03]
const MAX_TRIPLES = 600
/** Matches are simulated with different amounts of errors: each column is lost with this additional probability. */
const LOST = [0, 0.25, 0.45, 0.6]
/** Fixed cost of each rule, as a share of the budget, so that rules with few pairs are not free. */
const FIXED_SHARE = 0.002

interface Candidate {
  ciri: number[]
  pairs: number
  found: Uint8Array
}

/**
 * Chooses blocking rules until the budget of pairs is used up. The greedy choice takes the rule with most simulated
 * matches per pair. Matches are simulated column by column, from pairs that were found by other columns; this removes
 * the bias of how the pairs were found.
 */
export function chooseAturan(
  data: DataPadan,
  ciriList: readonly Ciri[],
  contoh: readonly TrainingSample[],
  records: Int32Array,
  budget: number,
  most = MAX_ATURAN,
): RuleChoice {
  const shared = simulate(data, ciriList, contoh)
  const hitung = new BlockCounter(data, ciriList, records)
  const calon = createCandidate(ciriList, shared, hitung, budget)
  return pickGreedily(ciriList, calon, budget, hitung, most)
}

/** For each feature, which simulated matches share it. */
function simulate(
  data: DataPadan,
  ciriList: readonly Ciri[],
  contoh: readonly TrainingSample[],
): Uint8Array[] {
  const random = createRandom(11)
  const units = unitsOf(data, ciriList)
  const shared = ciriList.map(() => new Uint8Array(SIMULATIONS))
  for (const unit of units) {
    const outside = contoh.filter(({ kolom }) => !kolom.some((at) => unit.includes(at)))
    const pool = outside.length >= 30 ? outside : contoh
    if (pool.length === 0) continue
    const own = ciriList.flatMap((ciri, i) => (ciri.kolom.every((at) => unit.includes(at)) ? [i] : []))
    for (let s = 0; s < SIMULATIONS; s += 1) {
      const pair = pool[Math.floor(random() * pool.length)]
      if (!pair || random() < (LOST[s % LOST.length] ?? 0)) continue
      for (const i of own) {
        const ciri = ciriList[i]
        const into = shared[i]
        if (ciri && into && isShared(ciri, data, pair.a, pair.b)) into[s] = 1
      }
    }
  }
  return shared
}

/** Groups of columns that are simulated together, because they are parts of one thing. */
function unitsOf(data: DataPadan, ciriList: readonly Ciri[]): number[][] {
  const unit = data.kolom.map((_, at) => at)
  for (const { kolom } of ciriList) {
    const [i = 0, j = i] = kolom
    const from = unit[j] ?? j
    if (i !== j) for (const [at, one] of unit.entries()) if (one === from) unit[at] = unit[i] ?? i
  }
  return [...Map.groupBy(unit.keys(), (at) => unit[at] ?? at).values()]
}

function createCandidate(
  ciriList: readonly Ciri[],
  shared: readonly Uint8Array[],
  hitung: BlockCounter,
  budget: number,
): Candidate[] {
  const out: Candidate[] = []
  const loose: Candidate[] = []
  const add = (ciri: number[]) => {
    const found = both(ciri.map((at) => shared[at] ?? new Uint8Array()))
    if (!found.some(Boolean)) return
    const pairs = hitung.count(ciri, budget / 3)
    if (pairs <= budget / 3) out.push({ ciri, pairs, found })
    if (pairs > budget / 50 && ciri.length === 2) loose.push({ ciri, pairs, found })
  }
  for (let i = 0; i < ciriList.length; i += 1) {
    add([i])
    for (let j = i + 1; j < ciriList.length; j += 1) if (isApart(ciriList, [i, j])) add([i, j])
  }
  for (const ciri of triplesOf(ciriList, loose)) add(ciri)
  return out
}

/**
 * Combines two features that together find too many pairs with a third one. Starts with the combinations that find
 * most simulated matches.
 */
function triplesOf(ciriList: readonly Ciri[], loose: readonly Candidate[]): number[][] {
  const seen = new Set<string>()
  const out: number[][] = []
  const sorted = loose.toSorted((a, b) => countOnes(b.found) - countOnes(a.found) || a.pairs - b.pairs)
  for (const { ciri } of sorted) {
    for (let k = 0; k < ciriList.length && out.length < MAX_TRIPLES; k += 1) {
      const triple = [...ciri, k].toSorted((a, b) => a - b)
      if (ciri.includes(k) || !isApart(ciriList, triple) || seen.has(triple.join())) continue
      seen.add(triple.join())
      out.push(triple)
    }
  }
  return out
}

/** True when the features use different columns. */
function isApart(ciriList: readonly Ciri[], ciri: readonly number[]): boolean {
  const kolom = ciri.flatMap((at) => ciriList[at]?.kolom ?? [])
  return new Set(kolom).size === kolom.length
}

function both(lists: readonly Uint8Array[]): Uint8Array {
  const out = new Uint8Array(SIMULATIONS).fill(1)
  for (const list of lists) for (let s = 0; s < SIMULATIONS; s += 1) if (list[s] !== 1) out[s] = 0
  return out
}

function countOnes(list: Uint8Array): number {
  let count = 0
  for (const one of list) count += one
  return count
}

function pickGreedily(
  ciriList: readonly Ciri[],
  calon: readonly Candidate[],
  budget: number,
  hitung: BlockCounter,
  most: number,
): RuleChoice {
  const seen = new PasanganSet()
  const times = new Uint8Array(SIMULATIONS)
  const chosen: Candidate[] = []
  let left = budget
  while (chosen.length < most) {
    let best: Candidate | undefined
    let bestScore = 0
    for (const one of calon) {
      if (one.pairs > left || chosen.some((rule) => rule.ciri.every((at) => one.ciri.includes(at)))) continue
      const gain = gainOf(one.found, times)
      const score = gain / (one.pairs + budget * FIXED_SHARE)
      if (gain >= SIMULATIONS * 0.0004 && score > bestScore) [best, bestScore] = [one, score]
    }
    if (!best) break
    chosen.push(best)
    left -= hitung.countNew(best.ciri, seen)
    for (let s = 0; s < SIMULATIONS; s += 1) times[s] = Math.min(200, (times[s] ?? 0) + (best.found[s] ?? 0))
  }
  return {
    aturan: chosen.map(({ ciri }) => ciri.flatMap((at) => ciriList[at] ?? [])),
    pairs: chosen.map(({ pairs }) => Math.round(pairs)),
    coverage: sumBy(times, (count) => (count > 0 ? 1 : 0)) / SIMULATIONS,
  }
}

function gainOf(found: Uint8Array, times: Uint8Array): number {
  let gain = 0
  for (let s = 0; s < SIMULATIONS; s += 1) if (found[s] === 1) gain += VALUES[times[s] ?? 0] ?? 0
  return gain
}

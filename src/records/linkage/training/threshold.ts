/**
 * Pairs with their evidence for one person (m), for one household (h) and for strangers of one region (d), in bits,
 * each against strangers from anywhere.
 */
export interface Bukti {
  m: Float32Array
  h: Float32Array
  d: Float32Array
}

/** Shares of all pairs; h and d are 0 when the class does not exist. */
export interface Prior {
  m: number
  h: number
  d: number
}

const ROUNDS = 60

/**
 * Estimates the share of all pairs that are one person or one household: the fixed point at which the probabilities
 * of the pairs add up to the assumed shares. Pairs that were never compared count as strangers. The share of
 * strangers of one region is counted, not estimated.
 */
export function findPrior({ m, h, d }: Bukti, allPairs: number, start: Prior): Prior {
  let prior = start
  for (let round = 0; round < ROUNDS; round += 1) {
    let [one, other] = [0, 0]
    for (let i = 0; i < m.length; i += 1) {
      const x = prior.m * 2 ** (m[i] ?? 0)
      const y = prior.h * 2 ** (h[i] ?? 0)
      const all = x + y + 1 + prior.d * 2 ** (d[i] ?? 0)
      one += x / all
      other += y / all
    }
    const next = {
      m: Math.max(one, 0.5) / allPairs,
      h: prior.h === 0 ? 0 : Math.max(other, 0.5) / allPairs,
      d: prior.d,
    }
    const isStill = Math.abs(next.m - prior.m) < 1e-6 * prior.m
    prior = next
    if (isStill) break
  }
  return prior
}

/** log2 of the odds that a pair is one person, and not strangers, a household, or strangers of one region. */
export function scoreOf({ m, h, d }: Record<keyof Prior, number>, prior: Prior): number {
  const other = 1 + prior.h * 2 ** Math.min(h, MOST_BITS) + prior.d * 2 ** Math.min(d, MOST_BITS)
  return Math.log2(prior.m) + m - Math.log2(other)
}

/** Above this limit, 2 ** bits would become Infinity. */
const MOST_BITS = 900

export function scoreAll({ m, h, d }: Bukti, prior: Prior): Float32Array {
  return m.map((bits, i) => scoreOf({ m: bits, h: h[i] ?? 0, d: d[i] ?? 0 }, prior))
}

/**
 * Merging two different people is as bad as this many undetected duplicates, because one of the two would be dropped.
 */
const FALSE_MERGE_COST = 100
/** At most this much of the best expected F1 is given up for more caution. */
const MAX_LOSS = 0.005

/**
 * Chooses the score from which a pair counts as one person, without knowing the truth. The cost alone would give
 * log2(100) bits. In data with little information that would lose many matches, so the threshold stays at a score
 * where the expected F1 is at most 0.005 below its best value.
 */
export function chooseAmbang(scores: Float32Array): number {
  const sorted = scores.toSorted((a, b) => b - a)
  let all = 0
  for (const score of sorted) all += probability(score)
  const byCost = Math.log2(FALSE_MERGE_COST)
  const f1 = new Float64Array(sorted.length)
  let [expected, best] = [0, 0]
  for (let i = 0; i < sorted.length; i += 1) {
    expected += probability(sorted[i] ?? 0)
    f1[i] = (2 * expected) / (i + 1 + all)
    best = Math.max(best, f1[i] ?? 0)
  }
  const least = best - MAX_LOSS
  const first = f1.findIndex((value) => value >= least)
  return first < 0 ? byCost : Math.min(byCost, sorted[first] ?? byCost)
}

/** Converts a score in bits to a probability. */
export function probability(score: number): number {
  return 1 / (1 + 2 ** -score)
}

import type { Jenis } from '../columns/field-kinds.ts'
import { createRandom } from '../columns/records.ts'
import { EMPTY, OTHER, NIK, Q, SAME, shareOf, TARAF } from '../compare/levels.ts'

/** Compared pairs to train on. */
export interface Sample {
  jumlah: number
  kolom: number
  /** Codes (levels.ts), `kolom` codes per pair. */
  codes: Uint16Array
  /** The rule that found each pair, and the columns that it requires to be equal: training ignores them. */
  aturan: Uint8Array
  tetap: readonly (readonly number[])[]
}

/** Shares of each level by column: pairs of one person (m), of one household (h), strangers (u). */
export interface Parameter {
  m: Float64Array[]
  h: Float64Array[]
  u: Float64Array[]
  /** By level: how common the values are that pairs of one person agree on, as a mean share (levels.ts). */
  c: Float64Array[]
  /** Shares among strangers of one region (region-names.ts). Like u they are counted, never trained. */
  d: Float64Array[]
  /** For the pairs of each rule: the share that is one person, and the share that is one household. */
  pi: { m: number; h: number }[]
}

/**
 * Levels that repeat what other columns say. They have no weight in either direction.
 * Two NIKs with the same region and birth date but different serial numbers may be two people born in one village on
 * one day, or one person registered twice. A difference of one digit is also common between strangers born on one day
 * in neighbouring districts, because most serial numbers are 0001.
 */
const NEUTRAL: Partial<Record<Jenis, readonly number[]>> = {
  nik: [NIK.satu_angka, NIK.nomor_urut, NIK.lahir],
}

/** With equal birth dates, other digits that differ mean two people, even twins: one person rarely has two numbers. */
const SURE: Partial<Record<Jenis, number>> = { nik: NIK.nomor_lain }

/** Numbers of one person or family: strangers of one region share them no more often than others. */
const PERSONAL: readonly Jenis[] = ['nik', 'no_kk']

/** Log-likelihood ratios of a column against strangers, by code: log2 P(code | class) / P(code | stranger). */
export interface WeightTable {
  m: Float32Array
  h: Float32Array
  d: Float32Array
}

/** For a level that is this rare in random pairs, the data can't show a difference between regions. */
const SELDOM = 2.5e-5

/**
 * Calculates the weights and reduces them for common values. Where a level speaks for a class, the part above chance
 * is multiplied by c / f, where f is the frequency of the value that both records share.
 */
export function createBobot(jenis: readonly Jenis[], parameter: Parameter): WeightTable[] {
  return jenis.map((one, at) => {
    const table = createTable(1)
    for (let level = EMPTY + 1; level < TARAF; level += 1) {
      if (NEUTRAL[one]?.includes(level)) continue
      if (SURE[one] === level) {
        table.m.fill(Math.log2(parameter.m[at]?.[level] ?? 1), level * Q, (level + 1) * Q)
        continue
      }
      const u = parameter.u[at]?.[level] ?? 1
      const c = parameter.c[at]?.[level] ?? 1
      const [m, h] = [(parameter.m[at]?.[level] ?? 1) / u, (parameter.h[at]?.[level] ?? 1) / u]
      for (let q = 0; q < Q; q += 1) {
        const rare = c / shareOf(q)
        table.m[level * Q + q] = Math.log2(m > 1 ? 1 + (m - 1) * rare : m)
        table.h[level * Q + q] = Math.log2(h > 1 ? 1 + (h - 1) * rare : h)
      }
      table.d.fill(bitsOfDaerah(one, level, u, parameter.d[at]?.[level] ?? u), level * Q, (level + 1) * Q)
    }
    return table
  })
}

function bitsOfDaerah(jenis: Jenis, level: number, u: number, d: number): number {
  if (level === SAME) return PERSONAL.includes(jenis) ? 0 : Math.log2(d / u)
  return Math.log2((d + SELDOM) / (u + SELDOM))
}

function createTable(kolom: number): WeightTable {
  const create = () => new Float32Array(kolom * WIDTH)
  return { m: create(), h: create(), d: create() }
}

/** Smoothed shares of the levels in random pairs. `exact`: the counted share of equal pairs by column. */
export function estimateU(codes: Uint16Array, kolom: number, exact: readonly number[]): Float64Array[] {
  return Array.from({ length: kolom }, (_, at) => {
    const counts = new Float64Array(TARAF)
    let total = 0
    for (let i = at; i < codes.length; i += kolom) {
      const level = Math.floor((codes[i] ?? 0) / Q)
      if (level === EMPTY) continue
      counts[level] = (counts[level] ?? 0) + 1
      total += 1
    }
    const out = new Float64Array(TARAF)
    for (let level = 1; level < TARAF; level += 1) {
      out[level] = ((counts[level] ?? 0) + (level === OTHER ? 1 : 0.3)) / (total + 6)
    }
    const same = exact[at] ?? 0
    if (same > 0) out[SAME] = same
    return out
  })
}

interface Jumlah {
  m: Float64Array[]
  h: Float64Array[]
  c: Float64Array[]
  pi: { m: number; h: number; all: number }[]
  loglik: number
}

/** One starting point of the search: the columns that a household is assumed to share. */
export function startFrom(u: Float64Array[], shared: readonly boolean[], aturan: number): Parameter {
  const m = u.map((column) => withSame(column, 0.8))
  return {
    m,
    h: u.map((column, at) => (shared[at] ? withSame(column, 0.75) : withSame(column, 0.02))),
    u,
    c: u.map((column) => new Float64Array(TARAF).fill(Math.max(1e-7, column[SAME] ?? 0.1))),
    d: u,
    pi: Array.from({ length: aturan }, () => ({ m: 0.4, h: 0.3 })),
  }
}

/** Gives equality the share `same`; half of the rest follows strangers, half goes to the similar levels. */
function withSame(u: Float64Array, same: number): Float64Array {
  const out = new Float64Array(TARAF)
  const rest = 1 - (u[SAME] ?? 0)
  for (let level = 1; level < TARAF; level += 1) {
    const near = level < OTHER ? 1 / (OTHER - 2) : 0
    const share = level === SAME ? 0 : 0.5 * near + (0.5 * (u[level] ?? 0)) / Math.max(0.01, rest)
    out[level] = level === SAME ? Math.max(same, u[SAME] ?? 0) : (1 - same) * share
  }
  return out
}

/** The search ends when a round changes the mean log-likelihood of a pair by fewer bits than this. */
const STILL = 1e-4

/** Runs the EM algorithm for up to `rounds` rounds. With `withH` false there is no class for households. */
export function learn(
  sampel: Sample,
  jenis: readonly Jenis[],
  start: Parameter,
  rounds: number,
  withH: boolean,
): { parameter: Parameter; loglik: number; p_m: Float32Array; p_h: Float32Array } {
  let parameter = start
  let loglik = 0
  const p_m = new Float32Array(sampel.jumlah)
  const p_h = new Float32Array(sampel.jumlah)
  for (let round = 0; round < rounds; round += 1) {
    const sums = expect(sampel, createBobot(jenis, parameter), parameter, withH, p_m, p_h)
    const gain = Math.abs(sums.loglik - loglik) / Math.max(1, sampel.jumlah)
    loglik = sums.loglik
    parameter = maximise(sums, parameter, jenis)
    if (gain < STILL) break
  }
  return { parameter, loglik, p_m, p_h }
}

function expect(
  sampel: Sample,
  bobot: readonly WeightTable[],
  parameter: Parameter,
  withH: boolean,
  p_m: Float32Array,
  p_h: Float32Array,
): Jumlah {
  const flat = flatten(bobot)
  const { m, h, c } = { m: zeros(bobot), h: zeros(bobot), c: zeros(bobot) }
  const pi = parameter.pi.map(() => ({ m: 0, h: 0, all: 0 }))
  let loglik = 0
  for (const [rule, group] of pi.entries()) {
    const looked = lookedAt(sampel, rule)
    const prior = parameter.pi[rule] ?? { m: 0.5, h: 0 }
    const strangers = Math.max(1e-6, 1 - prior.m - (withH ? prior.h : 0))
    for (let pair = 0; pair < sampel.jumlah; pair += 1) {
      if (sampel.aturan[pair] !== rule) continue
      const from = pair * sampel.kolom
      let [lm, lh] = [0, 0]
      for (let i = 0; i < looked.length; i += 1) {
        const at = looked[i] ?? 0
        const place = at * WIDTH + (sampel.codes[from + at] ?? 0)
        lm += flat.m[place] ?? 0
        lh += flat.h[place] ?? 0
      }
      const [one, other] = [prior.m * 2 ** lm, withH ? prior.h * 2 ** lh : 0]
      const all = one + other + strangers
      loglik += Math.log2(all)
      const [pm, ph] = [one / all, other / all]
      p_m[pair] = pm
      p_h[pair] = ph
      group.m += pm
      group.h += ph
      group.all += 1
      for (let i = 0; i < looked.length; i += 1) {
        const at = looked[i] ?? 0
        const code = sampel.codes[from + at] ?? 0
        const place = at * TARAF + Math.floor(code / Q)
        m[place] = (m[place] ?? 0) + pm
        h[place] = (h[place] ?? 0) + ph
        c[place] = (c[place] ?? 0) + pm * (SHARES[code % Q] ?? 0)
      }
    }
  }
  return { m: cut(m), h: cut(h), c: cut(c), pi, loglik }
}

const WIDTH = TARAF * Q
const SHARES = Float64Array.from({ length: Q }, (_, q) => shareOf(q))

/** The columns that a rule does not require to be equal. */
function lookedAt({ kolom, tetap }: Sample, rule: number): Int32Array {
  return Int32Array.from({ length: kolom }, (_, at) => at).filter((at) => !tetap[rule]?.includes(at))
}

/** Joins the tables of all columns into one. */
export function flatten(bobot: readonly WeightTable[]): WeightTable {
  const out = createTable(bobot.length)
  for (const [at, { m, h, d }] of bobot.entries()) {
    out.m.set(m, at * WIDTH)
    out.h.set(h, at * WIDTH)
    out.d.set(d, at * WIDTH)
  }
  return out
}

function zeros(bobot: readonly WeightTable[]): Float64Array {
  return new Float64Array(bobot.length * TARAF)
}

/** Splits the sums into one array per column. Missing values are ignored. */
function cut(sums: Float64Array): Float64Array[] {
  return Array.from({ length: sums.length / TARAF }, (_, at) => {
    const column = sums.slice(at * TARAF, (at + 1) * TARAF)
    column[EMPTY] = 0
    return column
  })
}

/** Pseudo-count of each level, distributed like strangers: keeps the weight of an unseen level finite. */
const PRIOR = 1
/** Additional pseudo-count of similar levels: one that is rare among strangers too is weak evidence. */
const NEAR_PRIOR = 0.2

function maximise(sums: Jumlah, { u, c, d }: Parameter, jenis: readonly Jenis[]): Parameter {
  return {
    m: sums.m.map((counts, at) => smooth(counts, u[at])),
    h: sums.h.map((counts, at) => asOthers(jenis[at], smooth(counts, u[at]))),
    u,
    d,
    c: sums.c.map((shares, at) =>
      shares.map((share, level) => {
        const before = c[at]?.[level] ?? 0.1
        return (share + before) / ((sums.m[at]?.[level] ?? 0) + 1)
      }),
    ),
    pi: sums.pi.map(({ m, h, all }) => ({ m: (m + 0.5) / (all + 2), h: (h + 0.5) / (all + 2) })),
  }
}

/** Share of household pairs with one and the same NIK, copied by mistake: by law it belongs to one person. */
const MOST_COPIED = 0.005

/** Keeps training from learning one person before and after a move as a household. */
function asOthers(jenis: Jenis | undefined, shares: Float64Array): Float64Array {
  const excess = jenis === 'nik' ? (shares[SAME] ?? 0) - MOST_COPIED : 0
  if (excess <= 0) return shares
  return shares.with(SAME, MOST_COPIED).with(OTHER, (shares[OTHER] ?? 0) + excess)
}

function smooth(counts: Float64Array, u: Float64Array | undefined): Float64Array {
  let total = 0
  for (const count of counts) total += count
  return counts.map((count, level) => {
    if (level === EMPTY) return 0
    const near = level > SAME && level !== OTHER ? NEAR_PRIOR : 0
    return (count + near + PRIOR * (u?.[level] ?? 0)) / (total + PRIOR + NEAR_PRIOR * (TARAF - 3))
  })
}

/** Different assumptions about what a household shares: all common columns, and random halves of the columns. */
export function drawStarts(u: readonly Float64Array[], count: number): boolean[][] {
  const random = createRandom(5)
  const common = u.map((column) => (column[SAME] ?? 0) > 1e-3)
  const halves = Array.from({ length: count - 1 }, () => u.map(() => random() < 0.5))
  return [common, ...halves]
}

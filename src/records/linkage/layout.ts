import { createRandom, type DataPadan } from './columns/records.ts'
import type { Pasangan } from './compare/comparators.ts'
import type { TrainingPairs } from './training/sample.ts'

/** With a smaller share of swapped pairs, two columns count as separate things. */
const LEAST_SHARE = 0.002
const LEAST_COUNT = 4
/** Swapped values must occur this many times more often than in random pairs. */
const ABOVE_CHANCE = 20

/**
 * Finds columns that are parts of one thing. The sign: among pairs that agree on two other columns, the values of the
 * two columns are swapped far more often than by chance. This happens with given name and surname wherever people
 * fill in forms, but never with a person's name and the mother's name. Checks only neighbouring columns with the same
 * dictionary.
 */
export function findPasangan(data: DataPadan, training: TrainingPairs): Pasangan[] {
  const out: Pasangan[] = []
  const taken = new Set<number>()
  for (const [i, one] of data.kolom.entries()) {
    for (const [j, other] of data.kolom.entries()) {
      if (j <= i || one.kelompok !== other.kelompok || taken.has(i) || taken.has(j)) continue
      if (!isSwappedOften(data, training, i, j)) continue
      out.push([i, j])
      taken.add(i).add(j)
    }
  }
  return out
}

function isSwappedOften(data: DataPadan, training: TrainingPairs, i: number, j: number): boolean {
  const { rows, kolom } = data
  const step = kolom.length
  const random = createRandom(13)
  let [all, swapped, chance] = [0, 0, 0]
  for (let pair = 0; pair < training.a.length; pair += 1) {
    const fixed = training.tetap[training.aturan[pair] ?? 0] ?? []
    if (fixed.includes(i) || fixed.includes(j)) continue
    const a = (training.a[pair] ?? 0) * step
    const b = (training.b[pair] ?? 0) * step
    if (!isWhole(rows, a, i, j) || !isWhole(rows, b, i, j)) continue
    all += 1
    if (isCrossed(rows, a, b, i, j)) swapped += 1
    const stranger = (training.b[Math.floor(random() * training.b.length)] ?? 0) * step
    if (isCrossed(rows, a, stranger, i, j)) chance += 1
  }
  return swapped >= LEAST_COUNT && swapped >= all * LEAST_SHARE && swapped >= ABOVE_CHANCE * chance
}

function isWhole(rows: Int32Array, at: number, i: number, j: number): boolean {
  return rows[at + i] !== 0 && rows[at + j] !== 0 && rows[at + i] !== rows[at + j]
}

function isCrossed(rows: Int32Array, a: number, b: number, i: number, j: number): boolean {
  return rows[a + i] !== 0 && rows[a + i] === rows[b + j] && rows[a + j] === rows[b + i]
}

import { sum } from '../../../platform/lib/sum.ts'

/**
 * Indonesia's population by five-year age group and sex, thousands, mid-2022. Source: BPS, Long Form Sensus Penduduk
 * 2020, sensus.bps.go.id tables sp2022/193 and sp2022/197 (ages 5 to 59, as published). Ages 0-4 and 60 and over are
 * not in those tables: they share the rest of the 275.77 million of the same year, rounded to 10 thousand.
 */
const MALE = [
  11260, 11242.24, 11356.245, 11432.945, 11553.101, 11485.755, 11215.437, 10743.266, 10207.099, 9378.468,
  8240.714, 6945.016, 5510, 3990, 2540, 2350,
]
const FEMALE = [
  10780, 10771.528, 10732.428, 10730.583, 10937.327, 10977.945, 10851.398, 10504.708, 10088.092, 9348.774,
  8259.566, 7016.199, 5620, 4170, 2710, 2990,
]

/** Share of men and women who never married, by the same groups from 15 on: same source, table sp2022/193. */
const UNMARRIED = {
  L: [0.985, 0.876, 0.538, 0.239, 0.117, 0.065, 0.04, 0.026, 0.017],
  P: [0.954, 0.654, 0.238, 0.073, 0.034, 0.024, 0.021, 0.02, 0.018],
}

export type JenisKelamin = 'L' | 'P'

export const AGE_GROUPS = MALE.length

/** Index of the five-year group: 0 for 0-4 up to 15 for 75 and over. */
export function ageGroupOf(umur: number): number {
  return Math.min(AGE_GROUPS - 1, Math.floor(umur / 5))
}

/** Share of one age group and sex in the whole population. */
export function shareOfAge(jenis_kelamin: JenisKelamin, kelompok: number): number {
  const list = jenis_kelamin === 'L' ? MALE : FEMALE
  return (list[kelompok] ?? 0) / TOTAL
}

/** Share of men or women of that age who never married; 1 under 15. */
export function shareUnmarried(jenis_kelamin: JenisKelamin, umur: number): number {
  if (umur < 15) return 1
  const list = UNMARRIED[jenis_kelamin]
  return list[Math.min(list.length - 1, Math.floor(umur / 5) - 3)] ?? 0.017
}

const TOTAL = sum([...MALE, ...FEMALE])

/** Counts the generated people, and says which ages and sexes are over- or under-represented so far. */
export class Pyramid {
  readonly #jumlah = new Float64Array(AGE_GROUPS * 2)
  #total = 0

  add(jenis_kelamin: JenisKelamin, umur: number): void {
    const at = slot(jenis_kelamin, umur)
    this.#jumlah[at] = (this.#jumlah[at] ?? 0) + 1
    this.#total += 1
  }

  /** Above 0: too many; below 0: too few; near 0 while few people are counted. */
  excess(jenis_kelamin: JenisKelamin, umur: number): number {
    const expected = shareOfAge(jenis_kelamin, ageGroupOf(umur)) * this.#total
    return ((this.#jumlah[slot(jenis_kelamin, umur)] ?? 0) - expected) / (expected + 5)
  }

  /** Sum of (observed - expected)² / expected over the 32 groups: Pearson's chi-square against the source. */
  chiSquare(): number {
    let total = 0
    for (const jenis_kelamin of ['L', 'P'] as const) {
      for (let kelompok = 0; kelompok < AGE_GROUPS; kelompok += 1) {
        const expected = shareOfAge(jenis_kelamin, kelompok) * this.#total
        const seen = this.#jumlah[slot(jenis_kelamin, kelompok * 5)] ?? 0
        total += ((seen - expected) * (seen - expected)) / expected
      }
    }
    return total
  }

  get total(): number {
    return this.#total
  }

  /** The population of one sex. */
  count(jenis_kelamin: JenisKelamin): number {
    const from = jenis_kelamin === 'L' ? 0 : AGE_GROUPS
    return sum(this.#jumlah.subarray(from, from + AGE_GROUPS))
  }
}

function slot(jenis_kelamin: JenisKelamin, umur: number): number {
  return (jenis_kelamin === 'L' ? 0 : AGE_GROUPS) + ageGroupOf(umur)
}

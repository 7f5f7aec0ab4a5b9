import { sumBy } from '../../platform/lib/sum.ts'

/** How many people leave a programme at once, in a regency (four digits) or a village (ten). */
export interface Leaving {
  /** The code of a programme; `PBI` is health insurance, whose cases are in src/benefits/pbi. */
  program: string
  kode_wilayah: string
  keluar: number
  /** Recipients there in the last decided month. */
  penerima: number
  /** How many left by the letters of the six months before, and by the last one. */
  keluar_enam_bulan: number
  keluar_bulan_lalu: number
  /** Of those who leave: for a family programme, a member of the family. */
  disabilitas: number
  lansia: number
  anak: number
  hamil: number
}

/** Fewer people than this are no wave, however small the place is. */
const LEAST_PEOPLE = 5
const KABKOTA_PERCENT = 5
const DESA_PERCENT = 2
/** A village may lose this many times the mean of the six months before. */
const TIMES_MEAN = 1.5
const MONTHS = 6

/**
 * The limits on leaving in one month (docs/panduan/kelayakan.md). In a regency a wave is refused; in a village the head of
 * the office has to say why so many leave. The table kelayakan_batas has the same limits as checks.
 */
export function judgeLeaving({
  kode_wilayah,
  keluar,
  penerima,
  keluar_enam_bulan,
}: Pick<Leaving, 'kode_wilayah' | 'keluar' | 'penerima' | 'keluar_enam_bulan'>):
  | 'terlalu_banyak'
  | 'perlu_penjelasan'
  | null {
  const isAbove = (percent: number) => keluar >= LEAST_PEOPLE && keluar * 100 > penerima * percent
  if (kode_wilayah.length === 4) return isAbove(KABKOTA_PERCENT) ? 'terlalu_banyak' : null
  const isUnusual = keluar_enam_bulan > 0 && keluar * MONTHS > keluar_enam_bulan * TIMES_MEAN
  return isAbove(DESA_PERCENT) || isUnusual ? 'perlu_penjelasan' : null
}

/** How many may leave a programme by one month's decision; the others wait for the next. */
export function mostLeaving(penerima: number): number {
  return Math.max(LEAST_PEOPLE - 1, Math.floor((penerima * KABKOTA_PERCENT) / 100))
}

type Counts = Omit<Leaving, 'program' | 'kode_wilayah'>

export const NOBODY: Readonly<Counts> = {
  ...{ keluar: 0, penerima: 0, keluar_enam_bulan: 0, keluar_bulan_lalu: 0 },
  ...{ disabilitas: 0, lansia: 0, anak: 0, hamil: 0 },
}

/** One row for the regency and one for each village, by programme. */
export function sumLeaving(kode_kabkota: string, villages: readonly Leaving[]): Leaving[] {
  return [...Map.groupBy(villages, ({ program }) => program)].flatMap(([program, own]) => {
    if (own.every(({ keluar }) => keluar === 0)) return []
    const whole = { ...sumVillages(own), program, kode_wilayah: kode_kabkota }
    return [whole, ...own.filter(({ keluar }) => keluar > 0)]
  })
}

export function sumVillages(villages: readonly Counts[]): Counts {
  const sum = (pick: keyof Counts) => sumBy(villages, (row) => row[pick])
  return {
    ...{ keluar: sum('keluar'), penerima: sum('penerima') },
    ...{ keluar_enam_bulan: sum('keluar_enam_bulan'), keluar_bulan_lalu: sum('keluar_bulan_lalu') },
    ...{ disabilitas: sum('disabilitas'), lansia: sum('lansia'), anak: sum('anak'), hamil: sum('hamil') },
  }
}

import type { ProblemCode } from '../../../platform/lib/problem.ts'
import type { Pbi } from '../details.ts'

/** The person may answer until this many days after the day on which the notice reached them. */
export const ANSWER_DAYS = 14

/** The first day on which the end can be confirmed, YYYY-MM-DD; null while the notice has not reached the person. */
export function endableFrom({
  sampai_pada,
  isOwnWish,
}: Pick<Pbi, 'sampai_pada' | 'isOwnWish'>): string | null {
  if (sampai_pada === null || isOwnWish) return sampai_pada
  const day = new Date(`${sampai_pada}T00:00:00Z`)
  day.setUTCDate(day.getUTCDate() + ANSWER_DAYS + 1)
  return day.toISOString().slice(0, 10)
}

/**
 * Why the insurance can't end on this day (YYYY-MM-DD), or null. Nobody loses it without notice and time to answer, and
 * nobody who is under treatment.
 */
export function whyNotYet(
  rinci: Pick<Pbi, 'sampai_pada' | 'isOwnWish' | 'dirawat_sampai'>,
  today: string,
): ProblemCode | null {
  if (rinci.dirawat_sampai !== null && today <= rinci.dirawat_sampai) return 'pbi.dalam_perawatan'
  const from = endableFrom(rinci)
  if (from === null) return 'pbi.kabar_belum_sampai'
  return today < from ? 'pbi.masih_boleh_menjawab' : null
}

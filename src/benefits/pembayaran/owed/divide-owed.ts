import { worthOf } from '../../../core/kepesertaan/hak/arrears.ts'
import { ownPaymentOf } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { maxBy, sumBy } from '../../../platform/lib/sum.ts'
import type { Claim } from '../susulan/claims.ts'
import { isSecondTry, isStillToSend } from '../susulan/decided-claims.ts'
import type { OwedPeriod } from './find-owed-period.ts'

/** Divides a period's new amount: `pokok` is what its own payment goes or went out with, and `rise` is a new arrear. */
export function divideOwed(act: Act, place: OwedPeriod, nilai: number): { pokok: number; rise: number } {
  const { claims, order, months } = place
  const topUps = claims.filter(({ tambahan }) => tambahan)
  const sent = sumListed(topUps.filter((one) => !isSecondTry(one) && !isStillToSend(one)))
  const own = claims.filter(({ tambahan }) => !tambahan)
  if (months.length > 0 && !order && !own.some(hasLeft)) return { pokok: Math.max(nilai - sent, 0), rise: 0 }
  const pokok = findSentAmount(act, place, own) ?? Math.max(nilai - sent, 0)
  // these lapse, so the new arrear has what is still owed of them
  const failed = sumListed(
    topUps.filter((one) => isSecondTry(one) && isStillToSend(one) && one.waktu < act.now),
  )
  const paid = sumBy(claims, (one) => one.paid + one.surplus - one.returned)
  return { pokok, rise: Math.max(nilai - Math.max(pokok + sent - failed, paid), 0) }
}

/** Has an order or a list of arrears carried anything of the period since then? */
export function hasSentSince({ claims }: OwedPeriod, ordered: Date | undefined, since: Date): boolean {
  const times = claims.flatMap((one) => (one.keluar && !isStillToSend(one) ? new Date(one.keluar.waktu) : []))
  return [...times, ...(ordered ? [ordered] : [])].some((time) => time >= since)
}

function sumListed(claims: readonly Claim[]): number {
  return sumBy(claims, ({ listed }) => listed ?? 0)
}

function hasLeft(claim: Claim): boolean {
  return claim.isLine ? claim.paid + claim.surplus > 0 || claim.failure !== undefined : !isStillToSend(claim)
}

/** Null: the ministry has priced it, and no report says how. */
function findSentAmount(act: Act, { order, decisions }: OwedPeriod, own: readonly Claim[]): number | null {
  if (own.length === 0) return 0
  // an arrear left with what was set at that time
  const left = maxBy(own, (one) =>
    one.keluar && !one.isLine && hasLeft(one) ? new Date(one.keluar.waktu).getTime() : 0,
  )
  const then = decisions.findLast(({ waktu }) => waktu.getTime() <= left)
  if (then && then.nilai !== null) return ownPaymentOf(then)
  const ordered = order && own.some(({ isLine }) => isLine) ? worthOf(act, order) : null
  if (ordered !== null) return ordered
  const earlier = decisions.at(-1)?.pokok ?? null
  if (own.every(({ listed }) => listed !== null)) return earlier ?? sumListed(own)
  return sumBy(own, ({ paid, surplus, refunded }) => paid + surplus + refunded) || null
}

import { keyOfPeriod } from '../../../core/kepesertaan/hak/corrections.ts'
import {
  type OwedDecision,
  type OwedDecisions,
  ownPaymentOf,
} from '../../../core/kepesertaan/hak/owed-decisions.ts'
import { listPeriod } from '../../../core/aturan/owed-months.ts'
import type { Claim } from './claims.ts'
import { isUnsent } from './unordered.ts'

/** Gives an unsettled claim its part of what two officers have set its period to. */
export function applyOwedDecisions(claim: Claim, decisions: OwedDecisions): void {
  if (decisions.size === 0) return
  const { program, tempat_id } = claim
  const [periode = claim.periode] = listPeriod(program, claim.periode)
  const own = decisions.get(keyOfPeriod({ program, tempat_id, periode })) ?? []
  const decision = own.at(-1)
  if (!decision) return
  claim.decision = decision
  claim.owed = hasLapsed(claim, decision, own) ? 0 : priceDecided(claim, decision)
  claim.outstanding = claim.owed
  // an arrear that is owed nothing stays open, since the decision may be undone
  if (claim.owed === 0 && claim.listed !== 0) claim.deduction = Infinity
  if (claim.whole !== null) claim.whole = shareOfMonth(decision, claim.periode) ?? claim.whole
}

/** No list has carried this arrear, and no report has closed it. */
export function isStillToSend(claim: Claim): boolean {
  return isUnsent(claim) && claim.keluar?.lewat !== 'dibayar'
}

/** A second try of money that has gone out, and so no further debt. */
export function isSecondTry({ sebab }: Claim): boolean {
  return sebab === 'gagal' || sebab === 'ulang'
}

/** A decision is about the whole period, so its own top-up replaces the others that have not gone out. */
function hasLapsed(claim: Claim, decision: OwedDecision, all: readonly OwedDecision[]): boolean {
  if (!claim.tambahan || !isStillToSend(claim) || claim.dasar_id === decision.putusan_id) return false
  if (decision.nilai === null) return all.some(({ putusan_id }) => putusan_id === claim.dasar_id)
  return !isSecondTry(claim) || claim.waktu < decision.waktu
}

function priceDecided(claim: Claim, decision: OwedDecision): number | null {
  const { nilai } = decision
  if (nilai === null) return claim.owed
  if (!claim.tambahan) return claim.isCovered ? 0 : shareOfMonth(decision, claim.periode)
  const room = isSecondTry(claim) ? nilai : nilai - (ownPaymentOf(decision) ?? 0)
  return Math.min(claim.owed ?? room, room)
}

function shareOfMonth(decision: OwedDecision, month: string): number | null {
  const rupiah = ownPaymentOf(decision)
  const at = decision.bulan.indexOf(month)
  if (rupiah === null) return null
  const upTo = (months: number): number => Math.round((rupiah * months) / decision.bulan.length)
  return at === -1 ? 0 : upTo(at + 1) - upTo(at)
}

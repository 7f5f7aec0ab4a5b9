import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findWaitingOnEnded } from '../../../core/perkara/prepared-store.ts'
import { RECORDERS } from '../../../core/perkara/steps.ts'
import { findWaitingUsul } from '../../../core/perkara/usul-store.ts'
import type { MenuLink } from '../frame/frame.tsx'
import { isStandIn, kindsOf, mayTake, type OfficeDeps, officeActsOf } from '../frame/office.ts'
import { findInitialledTakeBacks } from '../../../core/perkara/find-initialled.ts'
import { TAKE_BACK } from '../../../core/perkara/standing.ts'
import { WAITING_NOUN } from '../../../core/perkara/approval/approval-work.ts'

/** What waits for this officer as the second of two, and stands in no queue. */
export async function findWaitingRecords(act: Act, deps: OfficeDeps): Promise<MenuLink[]> {
  const takeBacks = await findInitialledTakeBacks(
    act,
    kindsOf(deps.acts).flatMap(({ acts }) => acts),
  )
  return [
    ...(await findStandIns(act, deps)),
    ...takeBacks.map((perkara_id) => ({
      href: `/petugas/kasus/${perkara_id}`,
      text: say(TAKE_BACK),
      jumlah: 1,
    })),
  ]
}

/**
 * What waits for this officer's confirmation only because a party is not on the installation, and stands in no queue:
 * records of lists, the ministry's own acts, and records on cases that have ended.
 */
async function findStandIns(act: Act, deps: OfficeDeps): Promise<MenuLink[]> {
  if (act.luar.length === 0 || !RECORDERS.includes(act.actor.peran)) return []
  const acts = officeActsOf(deps.acts).filter((one) => isStandIn(one, act.luar))
  const waiting = (await findWaitingUsul(act)).filter((usul) => acts.some((one) => mayTake(act, one, usul)))
  const ended = act.actor.peran === 'kepala_opd' ? await findWaitingOnEnded(act) : []
  return [
    ...[...Map.groupBy(waiting, ({ tindakan }) => tindakan)].map(([tindakan, own]) => ({
      href: `/petugas/${WAITING_NOUN}`,
      text: say(tindakan),
      jumlah: own.length,
    })),
    ...ended.map(({ perkara_id, tindakan }) => ({
      href: `/petugas/kasus/${perkara_id}`,
      text: say(tindakan),
      jumlah: 1,
    })),
  ]
}

import type { Act } from '../../../platform/audit/act.ts'
import { findPerson, findRecord, mayOpen, openPerson } from '../../../records/individu/open-person.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import type { OfficeAct } from '../../../core/perkara/act.ts'
import { findWaitingOnEnded } from '../../../core/perkara/prepared-store.ts'
import { RECORDERS } from '../../../core/perkara/steps.ts'
import { findWaitingUsul, type Usul } from '../../../core/perkara/usul-store.ts'
import type { MenuLink } from '../frame/frame.tsx'
import { isStandIn, kindsOf, mayTake, type OfficeDeps, officeActsOf } from '../frame/office.ts'
import { findInitialledTakeBacks } from '../../../core/perkara/find-initialled.ts'
import { TAKE_BACK } from '../../../core/perkara/standing.ts'
import { shownName } from '../../../core/penduduk/individu.ts'

/** The page with every act that waits for a second officer, whatever its noun. */
export const WAITING_NOUN = 'usul_tindakan'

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

/** A record about a sealed person, such as where they move to, is for its two officers and the case team only. */
export async function isClosedTo(act: Act, usul: Pick<Usul, 'isi' | 'petugas_id'>): Promise<boolean> {
  if (!('nomor_dokumen' in usul.isi && 'individu_id' in usul.isi) || usul.petugas_id === act.actor.petugas_id)
    return false
  try {
    await findPerson(act, String(usul.isi.individu_id))
    return false
  } catch (error) {
    // also of somebody outside the officer's villages
    if (error instanceof Problem && error.code === 'individu.tidak_ada') return true
    throw error
  }
}

/** The head who confirms a record about a person reads the name, to compare it with the document. The person can read that. */
export async function tellWhom(act: Act, declared: OfficeAct, usul: Usul): Promise<{ nama?: string }> {
  const isAsked =
    isStandIn(declared, act.luar) && usul.sebab_penolakan === null && mayTake(act, declared, usul)
  if (!isAsked || !('individu_id' in usul.isi)) return {}
  const person = await findRecord(act, String(usul.isi.individu_id))
  if (!(await mayOpen(act, person))) return {}
  await openPerson(act, person.individu_id, 'diperiksa')
  return { nama: shownName(await findFakta(act, person.individu_id)) }
}

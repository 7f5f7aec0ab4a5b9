import type { Act } from '../../../platform/audit/act.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import { defineWork, dueAfter, type WorkItem } from '../../../core/work/work.ts'
import { eventAidAddress } from '../../../intake/kejadian/look-kejadian.ts'
import { findEventGrants, isShownFamily, readAidedFamilies } from './event-grants.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findRecentListings } from '../../../intake/kejadian/event-families.ts'

const DAYS_TO_HELP = 1
/** A regency without a budget for it can't end this work, and later aid is no emergency's. */
const DAYS_SHOWN = 14

export const EVENT_AID_WORK = defineWork('bantuan_darurat', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 1 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/pendataan',
  waiting: findUnaidedEvacuees,
})

/** The families that a disaster's list has got lately, and that have no aid. */
async function findUnaidedEvacuees(act: Act): Promise<WorkItem[]> {
  const kode_kabkota = ownKabkota(act)
  const since = new Date(act.now.getTime() - DAYS_SHOWN * DAY_MS)
  const recent = await findRecentListings(act, kode_kabkota, since)
  if (recent.length === 0) return []
  const grants = await withScope(act, SCOPE.decrees, () => findEventGrants(act, kode_kabkota, recent))
  const aided = new Set(grants.map((one) => one.perkara_id))
  const events = new Map(
    recent.flatMap((one) => (aided.has(one.perkara_id) ? [] : [[one.kejadian_id, one.nama]])),
  )
  const items: WorkItem[] = []
  for (const [perkara_id, subject] of events) {
    const waiting = (await readAidedFamilies(act, perkara_id, kode_kabkota)).filter(
      (one) =>
        one.grants.length === 0 && !one.members[0].isDead && one.listedAt > since && isShownFamily(act, one),
    )
    const [first] = waiting
    const href = eventAidAddress(perkara_id)
    if (first)
      items.push({ jumlah: waiting.length, subject, due: dueAfter(first.listedAt, DAYS_TO_HELP), href })
  }
  return items
}

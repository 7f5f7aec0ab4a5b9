import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { MOST_COUNTED } from '../../core/work/capped-count.ts'
import { byDue } from '../../core/work/read-work.ts'
import { defineWork, type Work, type WorkItem } from '../../core/work/work.ts'
import { type Backlog, readBacklog } from './blocked-store.ts'
import { BOARD } from './board-store.ts'
import { type BlockedPerson, hrefOfReferral } from './find-blocked.ts'

/**
 * Missing NIKs and findings of registers that hold up a payment or a proposal. The village
 * meets the family, so it is asked for a missing NIK at once; the referral that it opens then takes the task's place. An
 * import brings hundreds, whom a verifier refers to their villages with one decision.
 */
export const blockedAidWork: Work = defineWork('terhalang', {
  cost: { kind: 'identitas', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator', 'operator_desa'],
  whenLate: ['kepala_opd'],
  href: BOARD,
  waiting: async (act) =>
    pickSingle(act, await readDecisions(act)).map(({ due, individu_id, href }) => ({
      due,
      individu_id,
      href,
    })),
})

function pickSingle({ actor }: Act, found: readonly Backlog[]): BlockedPerson[] {
  if (actor.peran !== 'operator_desa')
    return found.flatMap(({ people }) => (people.length === 1 ? people : []))
  const isOwn = ({ kode_desa }: BlockedPerson): boolean =>
    actor.tugas.some((kode) => kode_desa.startsWith(kode))
  return found
    .flatMap(({ people }) => people)
    .filter((one) => one.needsReferral && !one.isImported && isOwn(one))
    .map((one) => ({ ...one, href: hrefOfReferral(one.individu_id) }))
}

/** All who need only a referral are one decision, if they are several. It is due with the first of them. */
export const blockedBatchWork: Work = defineWork('terhalang_rujuk', {
  cost: { kind: 'identitas', class: 'batch', unit: 'office', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: BOARD,
  waiting: async (act, reader) =>
    (await readDecisions(act)).flatMap(({ people: rows, others }): WorkItem[] => {
      const [first, second] = rows
      if (!first || !second) return []
      const kode = first.kode_desa.slice(0, 4)
      const href = reader === 'owner' ? `/petugas/anomali/referTerhalang?kode_kabkota=${kode}` : BOARD
      const jumlah = rows.length + others
      const counted = { jumlah: Math.min(jumlah, MOST_COUNTED), isCapped: jumlah > MOST_COUNTED }
      const size = others > 0 ? counted : { jumlah, rows }
      return [{ due: first.due, subject: loadWilayah().nama(kode), href, ...size }]
    }),
})

/** A home page reads both sources, and searches once. */
const decisions = new WeakMap<Act, Promise<Backlog[]>>()

function readDecisions(act: Act): Promise<Backlog[]> {
  const found = decisions.get(act) ?? findDecisions(act)
  decisions.set(act, found)
  return found
}

/** The people of each decision, the most urgent first. */
async function findDecisions(act: Act): Promise<Backlog[]> {
  const found: Backlog[] = []
  // in a province's session the policies would search its list of regencies for each row
  for (const kode of act.actor.kabkota.split(',')) {
    const { people, others } = await withScope(act, SCOPE.oneRegency(kode), () => readBacklog(act, kode))
    for (const [key, own] of Map.groupBy(people.toSorted(byDue), (one) => (one.needsReferral ? kode : one)))
      found.push({ people: own, others: key === kode ? others : 0 })
  }
  return found
}

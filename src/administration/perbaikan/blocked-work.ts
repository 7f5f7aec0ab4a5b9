import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { byDue } from '../../core/work/read-work.ts'
import { defineWork, type Work, type WorkItem } from '../../core/work/work.ts'
import { BOARD } from './board-store.ts'
import { type BlockedPerson, findBlocked, hrefOfReferral } from './find-blocked.ts'

/**
 * Missing NIKs and findings of registers that hold up a payment or a proposal. All are read, however many. The village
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

function pickSingle({ actor }: Act, found: readonly BlockedPerson[][]): BlockedPerson[] {
  if (actor.peran !== 'operator_desa') return found.filter((people) => people.length === 1).flat()
  const isOwn = ({ kode_desa }: BlockedPerson): boolean =>
    actor.tugas.some((kode) => kode_desa.startsWith(kode))
  return found
    .flat()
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
    (await readDecisions(act)).flatMap(([first, ...others]): WorkItem[] => {
      if (!first || others.length === 0) return []
      const kode = kabkotaOf(first)
      const href = reader === 'owner' ? `/petugas/anomali/referTerhalang?kode_kabkota=${kode}` : BOARD
      const rows = [first, ...others]
      return [{ due: first.due, subject: loadWilayah().nama(kode), jumlah: rows.length, rows, href }]
    }),
})

/** A home page reads both sources, and searches once. */
const decisions = new WeakMap<Act, Promise<BlockedPerson[][]>>()

function readDecisions(act: Act): Promise<BlockedPerson[][]> {
  const found = decisions.get(act) ?? findDecisions(act)
  decisions.set(act, found)
  return found
}

/** The people of each decision, the most urgent first. */
async function findDecisions(act: Act): Promise<BlockedPerson[][]> {
  const people: BlockedPerson[] = []
  // in a province's session the policies would search its list of regencies for each row
  for (const kode of act.actor.kabkota.split(','))
    people.push(...(await withScope(act, SCOPE.oneRegency(kode), () => findBlocked(act, kode, 'recent'))))
  return [
    ...Map.groupBy(people.toSorted(byDue), (one) => (one.needsReferral ? kabkotaOf(one) : one)).values(),
  ]
}

function kabkotaOf({ kode_desa }: BlockedPerson): string {
  return kode_desa.slice(0, 4)
}

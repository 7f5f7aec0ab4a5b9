import type { Act } from '../../../platform/audit/act.ts'
import type { Beda } from '../compare/beda.ts'
import { findDiffering } from '../compare/beda-store.ts'
import { compareFamilies, type Placement } from '../compare/compare-families.ts'
import { isOnSecondCard, isPlain } from '../compare/find-changes.ts'
import { followJoined } from '../compare/follow-joined.ts'
import { isOfFile } from '../store/row-ids.ts'
import type { Matches } from '../compare/match-people.ts'
import { findWork } from '../compare/note-work.ts'
import { findRegistered, type Registered } from '../compare/registered.ts'
import { joinFamilies } from '../mend/join-families.ts'
import { type About, mendPeople } from '../mend/mend-people.ts'
import type { RowToStore } from '../read/facts.ts'
import { isSecretRow } from '../read/values/wish.ts'
import type { BatchContext } from '../store/store-batch.ts'
import { mendMisread } from '../take-back/restore-people.ts'

type Entry = readonly [RowToStore, Registered]

/**
 * Gives known people what the register did not have, and returns what still differs. Families are compared anew, because aid
 * follows them; facts are opened only where the comparison found something, or could not look.
 */
export async function completeKnown(
  act: Act,
  list: readonly RowToStore[],
  { known, holders }: Matches,
  context: BatchContext,
): Promise<{ placements: ReadonlyMap<RowToStore, Placement>; work: Beda[] }> {
  if (known.size === 0) return { placements: new Map(), work: [] }
  const { impor, earlier } = context
  const placements = await joinKnown(act, list, known, context)
  const differing = await findDiffering(act, impor, list)
  const wasCompared = ([row, person]: Entry): boolean =>
    !!impor.ringkasan &&
    context.heldReadings.length === 0 &&
    person.created < impor.created_at.getTime() &&
    isPlain([row, person]) &&
    !earlier.has(row)
  const open = [...known].filter(
    (one) => !wasCompared(one) || differing.has(one[0].baris) || placements.has(one[0]),
  )
  // the village reads the facts of somebody known until an officer has sealed her
  const living = open.filter(([row, person]) => !isSecretRow(row) && person.status_hidup === 'hidup')
  await mendMisread(act, living.map(aboutOf), context)
  const about = living
    .map(aboutOf)
    .map((one) => ({ ...one, isSecondCard: isOnSecondCard(one.simpan, placements.get(one.simpan), context) }))
  await mendPeople(act, about, holders, context)
  return { placements, work: await findWork(act, new Map(open), placements, context) }
}

/** A missing card or relation is filled in. `known` then has the families of today. */
async function joinKnown(
  act: Act,
  list: readonly RowToStore[],
  known: Matches['known'],
  context: BatchContext,
): Promise<Map<RowToStore, Placement>> {
  const placements = await compareFamilies(act, list, known)
  const lacks = ([row, { card, hubungan_keluarga }]: Entry): boolean =>
    placements.has(row) &&
    (card === null || (hubungan_keluarga === null && !placements.get(row)?.isElsewhere))
  const incomplete = [...known].filter((one) => lacks(one) || one[0].numbered)
  if (!incomplete.some(lacks)) return placements
  await joinFamilies(act, incomplete.map(aboutOf), context)
  const now = await findRegistered(
    act,
    incomplete.map(([, person]) => person.individu_id),
  )
  for (const [row, person] of incomplete) known.set(row, now.get(person.individu_id) ?? person)
  const left = await compareFamilies(act, list, known)
  const isJoined = ([row, { individu_id }]: Entry): boolean =>
    isOnSecondCard(row, placements.get(row), context) &&
    !left.get(row)?.isElsewhere &&
    isOfFile(context.impor.sidik_bi, individu_id)
  await followJoined(act, context.impor, [...known].filter(isJoined))
  return left
}

function aboutOf([simpan, { individu_id, nama_lengkap }]: Entry): About {
  return { simpan, individu_id, isSealed: nama_lengkap === null }
}

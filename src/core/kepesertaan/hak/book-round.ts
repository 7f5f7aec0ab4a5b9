import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { compareLines, type Comparison, type Listing } from './compare-lines.ts'
import {
  type EndCause,
  type Entry,
  holderOf,
  newestEntriesSql,
  type StartCause,
  type Terms,
} from './entries.ts'
import { findRounds, insertRound, type Round } from './rounds.ts'

/** Where a new holder's place comes from: a holder of the last round, another regency, or a split. */
export type Origin =
  | { sebab: 'beralih' | 'kembali'; asal_id: string }
  | { sebab: 'datang'; tempat_id: string | null }
  | { sebab: 'pecah' }

/** Why a list differs from the ledger. */
export interface Causes {
  /** By holder. */
  origins: ReadonlyMap<string, Origin>
  /** Of any other new place. */
  start: Extract<StartCause, 'dibuka' | 'ditetapkan'>
  findEndings(ended: readonly Entry[]): Promise<(place: Entry) => EndCause>
}

type Draft = Terms & Pick<Entry, 'tempat_id' | 'sebab'>

/**
 * The only writer of the ledger: appends an entry for each place in which a list differs from it, and freezes the result
 * as a round. A month that has a round and no difference keeps that round. The caller holds the regency's lock.
 */
export async function bookRound(
  act: Act,
  listing: Omit<Listing, 'urutan'> & Pick<Round, 'tercatat'>,
  causes: Causes,
): Promise<{ round: Round; entries: Entry[] }> {
  const { kode_kabkota, program, periode, tercatat } = listing
  const rounds = await findRounds(act, listing)
  const urutan = (rounds.at(-1)?.urutan ?? 0) + 1
  const { begun, changed, ended } = await compareLines(act, listing)
  const past = rounds.length > 0 && begun.length > 0 ? await findPast(act, listing, begun, causes) : []
  const started = startPlaces(listing, { begun, ended }, past, causes)
  const goOn = new Set(started.map(({ tempat_id }) => tempat_id))
  const gone = ended.filter(({ tempat_id }) => !goOn.has(tempat_id))
  const entryOf = (draft: Draft, berjalan: boolean): Entry => {
    const { tempat_id, keluarga_id, individu_id, kode_desa, nilai_enc, sebab } = draft
    return {
      tempat_id,
      keluarga_id,
      individu_id,
      urutan,
      berjalan,
      program,
      periode,
      sebab,
      nilai_enc,
      kode_desa,
      kode_kabkota,
    }
  }
  const entries = [...started, ...changed].map((draft) => entryOf(draft, true))
  if (gone.length > 0) {
    const causeOf = await causes.findEndings(gone)
    for (const place of gone)
      entries.push(entryOf({ ...place, nilai_enc: null, sebab: causeOf(place) }, false))
  }
  const same = rounds.findLast((round) => round.periode === periode)
  // a later round for an earlier month may have changed this month's places too
  const isCurrent = same && rounds.every((round) => round.urutan <= same.urutan || round.periode > periode)
  if (isCurrent && entries.length === 0) return { round: same, entries }
  await insertRows(act.tx, 'hak', entries)
  return { round: await insertRound(act, { program, urutan, periode, tercatat, kode_kabkota }), entries }
}

/** The newest entry of each place that these holders have had, or whose id they could get. */
async function findPast(
  act: Act,
  listing: Listing,
  begun: readonly Terms[],
  { origins }: Causes,
): Promise<Entry[]> {
  const holders = begun.map((line) => holderOf(listing.isPersonal, line))
  const brought = [...origins.values()].flatMap((one) => (one.sebab === 'datang' && one.tempat_id) || [])
  const { rows } = await sql<Pick<Entry, 'tempat_id'>>`
    select distinct tempat_id from hak where kode_kabkota = ${listing.kode_kabkota} and program = ${listing.program}
      and ${sql.ref(listing.isPersonal ? 'individu_id' : 'keluarga_id')} = any (${holders}::uuid[])`.execute(
    act.tx,
  )
  const ids = [...holders, ...brought, ...rows.map(({ tempat_id }) => tempat_id)]
  return (await newestEntriesSql(listing, ids).execute(act.tx)).rows
}

/** A place keeps its id through transfers, moves and interruptions. A new one takes its first holder's id, if that is free. */
function startPlaces(
  { isPersonal, periode }: Listing,
  { begun, ended }: Omit<Comparison, 'changed'>,
  past: readonly Entry[],
  { origins, start }: Causes,
): Draft[] {
  const byHolder = (places: readonly Entry[]): Map<string, string> =>
    new Map(places.map((place) => [holderOf(isPersonal, place), place.tempat_id]))
  const left = byHolder(ended)
  const interrupted = byHolder(past.filter(({ berjalan }) => !berjalan))
  const used = new Set(past.map(({ tempat_id }) => tempat_id))
  const taken = new Set(past.filter(({ berjalan }) => berjalan).map(({ tempat_id }) => tempat_id))
  for (const { tempat_id } of ended) taken.delete(tempat_id)
  const findKnown = (holder: string, origin: Origin | undefined): string | null | undefined => {
    if (origin?.sebab === 'beralih' || origin?.sebab === 'kembali') return left.get(origin.asal_id)
    return origin?.sebab === 'datang' ? origin.tempat_id : interrupted.get(holder)
  }
  return begun.map((line) => {
    const holder = holderOf(isPersonal, line)
    const origin = origins.get(holder)
    const known = findKnown(holder, origin)
    if (known && !taken.has(known)) {
      taken.add(known)
      return { ...line, tempat_id: known, sebab: origin?.sebab ?? 'kembali' }
    }
    const tempat_id = used.has(holder) ? uuidFrom('tempat', holder, periode) : holder
    return { ...line, tempat_id, sebab: origin?.sebab ?? start }
  })
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Query } from './indikator.ts'
import { type Candidates, type Month, type Rows, within } from './rows/month.ts'
import { amountRows, timeRows } from './rows/payment-rows.ts'
import { peopleRows } from './rows/people-rows.ts'
import { kuotaRows, placeRows, removalCandidates, removalRows, reviewCandidates } from './rows/place-rows.ts'
import { listPlacesSql } from '../../core/kepesertaan/ask/list-lines.ts'

/** Where a list is searched: up to the village `last`, or in all. Its `holders` include everybody who is listed there. */
interface Scope extends Pick<Month, 'holders'> {
  last: string | null
}

interface Wanted {
  query: Query
  /** The list is of those for whom `query.bagian` holds. */
  isPart: boolean
  /** So many from the start of the list. */
  rows: number
}

export const EVERYBODY: Scope = { last: null }

/** Their village is derived last, so a condition on it alone would spare nothing. */
const BY_HOLDER: readonly Rows[] = [placeRows, removalRows, amountRows, timeRows]
const BY_VILLAGE: readonly Rows[] = [peopleRows, kuotaRows]
/** A number: the first villages, with so many people for each wanted row. */
type Try = number | Candidates
/** Lists of places are sparser than those of people, and dearer to read whole. */
const TRIES = { byVillage: [2, 40], byHolder: [4, 40, 200] }
/** For the lists of those who meet a `bagian`. Reviews are found at once; removals cost more than the first villages. */
const SPARSE_TRIES: Readonly<Record<string, readonly Try[]>> = {
  is_ditinjau: [reviewCandidates, ...TRIES.byHolder],
  is_keluar: [4, 40, removalCandidates, 200],
}
/** More ids than this take longer to send and plan than they spare. */
const MOST_HOLDERS = 20_000

/** Ever wider scopes; the last one holds the whole list. Lists go by village, so the first villages often fill a page. */
export async function* widenScope(act: Act, month: Month, wanted: Wanted): AsyncGenerator<Scope> {
  let tried: string | undefined
  for (const next of listTries(wanted)) {
    if (typeof next !== 'number') {
      const holders = await findHolders(act, next(act, month))
      if (!holders) continue
      yield { last: null, holders }
      return
    }
    const last = await findVillage(act, month, next * wanted.rows)
    if (last === undefined || last === tried) continue
    tried = last
    if (BY_VILLAGE.includes(wanted.query.rows)) yield { last }
    else {
      const holders = await findHolders(act, holdersUpToSql(month, last))
      if (holders) yield { last, holders }
    }
  }
  yield EVERYBODY
}

function listTries({ query, isPart }: Wanted): readonly Try[] {
  if (BY_VILLAGE.includes(query.rows)) return TRIES.byVillage
  if (!BY_HOLDER.includes(query.rows)) return []
  return (isPart && SPARSE_TRIES[query.bagian]) || TRIES.byHolder
}

/** The village of the first person who is left when so many are skipped. */
async function findVillage({ tx }: Act, month: Month, skipped: number): Promise<string | undefined> {
  const { rows } = await sql<{ kode_desa: string }>`
    select i.kode_desa from individu i where ${within(month, 'i')} order by 1 offset ${skipped} limit 1`.execute(
    tx,
  )
  return rows[0]?.kode_desa
}

/** Who lives in these villages, or was listed there before moving. */
function holdersUpToSql(month: Month, last: string): RawBuilder<unknown> {
  const isThere = sql`${within(month, 't')} and t.kode_desa <= ${last}`
  return sql`
    select individu_id as pemilik_id from individu t where ${isThere}
    union all
    select keluarga_id from keluarga t where ${isThere}
    union all
    select unnest(array[individu_id, holder_id]) from (${listPlacesSql(month.kode_kabkota)}) t where ${isThere}`
}

/** Null: they are too many. */
async function findHolders({ tx }: Act, source: RawBuilder<unknown>): Promise<string[] | null> {
  const { rows } = await sql<{ pemilik_id: string }>`
    select distinct pemilik_id from (${source}) h where pemilik_id is not null limit ${MOST_HOLDERS + 1}`.execute(
    tx,
  )
  return rows.length > MOST_HOLDERS ? null : rows.map((row) => row.pemilik_id)
}

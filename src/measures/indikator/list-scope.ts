import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Query } from './indikator.ts'
import { type Month, type Rows, within } from './rows/month.ts'
import { paymentRows } from './rows/payment-rows.ts'
import { peopleRows } from './rows/people-rows.ts'
import { kuotaRows, placeRows, removalRows } from './rows/place-rows.ts'

/** Where a list is searched: up to the village `last`, or in all. Its `holders` include everybody who is listed there. */
interface Scope extends Pick<Month, 'holders'> {
  last: string | null
}

interface Wanted {
  query: Query
  /** It is the side that `query.listed` names. */
  isListed: boolean
  /** So many from the start of the list. */
  rows: number
}

export const EVERYBODY: Scope = { last: null }

/** Their village is derived last, so a condition on it alone would spare nothing. */
const BY_HOLDER: readonly Rows[] = [placeRows, removalRows, paymentRows]
const BY_VILLAGE: readonly Rows[] = [peopleRows, kuotaRows]
/** People searched for each wanted row, in the first tries. Lists of places are sparser, and dearer to read whole. */
const TRIES = { byVillage: [2, 40], byHolder: [4, 40, 200] }
/** More ids than this take longer to send and plan than they spare. */
const MOST_HOLDERS = 20_000

/** Ever wider scopes; the last one holds the whole list. Lists go by village, so the first villages often fill a page. */
export async function* widenScope(
  act: Act,
  month: Month,
  { query, isListed, rows }: Wanted,
): AsyncGenerator<Scope> {
  const candidates = isListed && query.candidates && (await findHolders(act, query.candidates(month)))
  if (candidates) {
    yield { last: null, holders: candidates }
    return
  }
  if (BY_VILLAGE.includes(query.rows))
    for await (const last of findEarlyVillages(act, month, rows, TRIES.byVillage)) yield { last }
  if (BY_HOLDER.includes(query.rows))
    for await (const last of findEarlyVillages(act, month, rows, TRIES.byHolder)) {
      const holders = await findHolders(act, holdersUpToSql(month, last))
      if (!holders) break
      yield { last, holders }
    }
  yield EVERYBODY
}

async function* findEarlyVillages(
  { tx }: Act,
  month: Month,
  wanted: number,
  tries: readonly number[],
): AsyncGenerator<string> {
  let last = ''
  for (const times of tries) {
    const { rows } = await sql<{ kode_desa: string }>`
      select i.kode_desa from individu i where ${within(month, 'i')}
      order by 1 offset ${times * wanted} limit 1`.execute(tx)
    if (!rows[0]) return
    if (rows[0].kode_desa !== last) yield rows[0].kode_desa
    last = rows[0].kode_desa
  }
}

/** Who lives in these villages, or was listed there before moving. */
function holdersUpToSql(month: Month, last: string): RawBuilder<unknown> {
  const isThere = sql`${within(month, 't')} and t.kode_desa <= ${last}`
  return sql`
    select individu_id as pemilik_id from individu t where ${isThere}
    union all
    select keluarga_id from keluarga t where ${isThere}
    union all
    select unnest(array[individu_id, keluarga_id]) from penetapan_butir t where ${isThere} and nomor is not null`
}

/** Null: they are too many. */
async function findHolders({ tx }: Act, source: RawBuilder<unknown>): Promise<string[] | null> {
  const { rows } = await sql<{ pemilik_id: string }>`
    select distinct pemilik_id from (${source}) h where pemilik_id is not null limit ${MOST_HOLDERS + 1}`.execute(
    tx,
  )
  return rows.length > MOST_HOLDERS ? null : rows.map((row) => row.pemilik_id)
}

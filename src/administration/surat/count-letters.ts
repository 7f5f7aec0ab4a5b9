import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { MOST_COUNTED } from '../../core/work/capped-count.ts'
import { countItems } from '../../core/work/read-work.ts'
import { IS_OPEN, IS_PRINTED, IS_PRIVATE, LETTER_KEY, noticesSql, WAITS_SINCE, waitsFor } from './waiting.ts'

/** The letters of one village in one print. */
export interface LetterCount {
  kode_desa: string
  /** Null until they are printed. */
  cetakan_id: string | null
  jumlah: number
  /** Of the letter that has waited longest. A letter waits as long as its first notice. */
  since: Date
  /** There are more than `jumlah`. */
  isCapped?: boolean
}

/** Enough for `MOST_COUNTED` letters, unless most households have more than three notices. */
const MOST_NOTICES = 3 * MOST_COUNTED

/**
 * The letters that wait for this officer, longest first. A notice that `isPrinted` counts with the letter of
 * its print.
 */
export async function countLetters(
  act: Act,
  which: RawBuilder<unknown> = waitsFor(act),
  isPrinted: RawBuilder<unknown> = IS_PRINTED,
): Promise<LetterCount[]> {
  const counts = countsSql(act, which, isPrinted)
  return (await withPlan(act, 'onePass', () => counts.execute(act.tx))).rows
}

/** These notices, taken as unprinted, as one stack of all villages. Of a large one only the first are counted. */
export async function countStack(act: Act, which: RawBuilder<unknown>): Promise<LetterCount[]> {
  const first = sql`${which} order by k.created_at limit ${sql.lit(MOST_NOTICES)}`
  const { rows } = await withPlan(act, 'onePass', () => countsSql(act, first, sql`false`).execute(act.tx))
  if ((rows[0]?.notices ?? 0) < MOST_NOTICES)
    return rows.slice(0, 1).map((oldest) => ({ ...oldest, jumlah: countItems(rows) }))
  const jumlah = Math.min(MOST_COUNTED, countItems(rows))
  return (await findOldestLetter(act, which)).map((oldest) => ({ ...oldest, jumlah, isCapped: true }))
}

/** `notices` is the number of all that were read. */
function countsSql(
  act: Act,
  which: RawBuilder<unknown>,
  isPrinted: RawBuilder<unknown>,
): RawBuilder<LetterCount & { notices: number }> {
  // The households of the living are read together, where `LETTER_KEY` would look each one up. The full join adds no
  // row, but can't be a nested loop, which the planner would choose because it expects a few notices.
  return sql`
    with notices as materialized (
      select k.individu_id, k.kode_desa, k.created_at, ${WAITS_SINCE} as since,
        case when ${isPrinted} then k.cetakan_id end as cetakan_id,
        case when ${isPrinted} then k.surat_id::text
          when not ${IS_OPEN} or k.antar is not null or ${IS_PRIVATE} or i.status_hidup = 'meninggal' then ${LETTER_KEY} end as letter
      from ${noticesSql(act)} where ${which}),
    households as materialized (
      select individu_id, keluarga_id from anggota_keluarga
      where individu_id = any (array(select individu_id from notices where letter is null)) and sampai is null
        and kode_kabkota in (${sql.join(act.actor.kabkota.split(','))})),
    letters as (
      select distinct on (1, 2) case when letter is null then coalesce(keluarga_id, individu_id) end,
        coalesce(letter, kode_desa) collate "C", kode_desa, cetakan_id, since, created_at
      from notices full join households using (individu_id) order by 1, 2, created_at, since)
    select kode_desa, cetakan_id, count(*)::int as jumlah, min(since) as since, (select count(*)::int from notices) as notices
    from letters group by kode_desa, cetakan_id order by min(since), min(created_at), kode_desa, cetakan_id`
}

/** Of these notices, taken as unprinted, the letter that has waited longest. Its `jumlah` is not the count. */
export async function findOldestLetter(act: Act, which: RawBuilder<unknown>): Promise<LetterCount[]> {
  const { rows } = await sql<LetterCount & { isPutOff: boolean }>`
    select k.kode_desa, null::uuid as cetakan_id, 1 as jumlah, k.created_at as since, ${WAITS_SINCE} <> k.created_at as "isPutOff"
    from ${noticesSql(act)} where ${which} order by k.created_at limit 1`.execute(act.tx)
  // the first notice has waited longest, unless its days began later
  return rows[0]?.isPutOff ? (await countLetters(act, which, sql`false`)).slice(0, 1) : rows
}

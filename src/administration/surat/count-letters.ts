import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { IS_OPEN, IS_PRINTED, IS_PRIVATE, LETTER_KEY, noticesSql, WAITS_SINCE, waitsFor } from './waiting.ts'
import { uuidArray } from '../../platform/db/statements/by-ids.ts'

/** A letter, as far as counting needs it. */
export interface Envelope {
  kode_desa: string
  /** Null until it is printed. */
  cetakan_id: string | null
  since: Date
}

interface Counted extends Envelope {
  individu_id: string
  /** Null for the letter of a living person's household. */
  letter: string | null
}

/**
 * The letters that wait for this officer, longest first. A notice that `isPrinted` counts with the letter of
 * its print.
 */
export async function listEnvelopes(
  act: Act,
  which: RawBuilder<unknown> = waitsFor(act),
  isPrinted: RawBuilder<unknown> = IS_PRINTED,
): Promise<Envelope[]> {
  const { rows } = await sql<Counted>`
    select k.individu_id, k.kode_desa, ${WAITS_SINCE} as since, case when ${isPrinted} then k.cetakan_id end as cetakan_id,
      case when ${isPrinted} then k.surat_id::text
        when not ${IS_OPEN} or k.antar is not null or ${IS_PRIVATE} or i.status_hidup = 'meninggal' then ${LETTER_KEY} end as letter
    from ${noticesSql(act)} where ${which} order by k.created_at`.execute(act.tx)
  const letters = await groupNotices(act, rows)
  return letters.toSorted((a, b) => a.since.getTime() - b.since.getTime())
}

/** Reads the households together: `LETTER_KEY` looks each one up, which would be a third of a home page's reads. */
async function groupNotices({ tx, actor }: Act, notices: readonly Counted[]): Promise<Envelope[]> {
  if (notices.length === 0) return []
  const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga
    where individu_id = any (${uuidArray(notices.map(({ individu_id }) => individu_id))}) and sampai is null
      and kode_kabkota in (${sql.join(actor.kabkota.split(','))})`.execute(tx)
  const families = new Map(rows.map((row) => [row.individu_id, row.keluarga_id]))
  const letters = Map.groupBy(
    notices,
    ({ letter, kode_desa, individu_id }) =>
      letter ?? `${kode_desa} ${families.get(individu_id) ?? individu_id}`,
  )
  return [...letters.values()].flatMap((own) => own.slice(0, 1))
}

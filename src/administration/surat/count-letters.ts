import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { MOST_COUNTED } from '../../core/petugas/home.ts'
import { IS_OPEN, IS_PRINTED, IS_PRIVATE, LETTER_KEY, NOTICES, WAITS_SINCE, waitsFor } from './waiting.ts'

/** The notices that are read to count so many letters: first enough for monthly results, and then enough for large families. */
const COUNTED_NOTICES = [1.5 * MOST_COUNTED, 8 * MOST_COUNTED]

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
 * The letters that wait for this officer, longest first, up to MOST_COUNTED. A notice that `isPrinted` counts with the letter of
 * its print.
 */
export async function listEnvelopes(
  act: Act,
  which: RawBuilder<unknown> = waitsFor(act),
  isPrinted: RawBuilder<unknown> = IS_PRINTED,
): Promise<Envelope[]> {
  let letters: Envelope[] = []
  for (const most of COUNTED_NOTICES) {
    const { rows } = await sql<Counted>`
      select k.individu_id, k.kode_desa, ${WAITS_SINCE} as since, case when ${isPrinted} then k.cetakan_id end as cetakan_id,
        case when ${isPrinted} then k.surat_id::text
          when not ${IS_OPEN} or k.antar is not null or ${IS_PRIVATE} or i.status_hidup = 'meninggal' then ${LETTER_KEY} end as letter
      from ${NOTICES} where ${which} order by k.created_at limit ${most}`.execute(act.tx)
    letters = await groupNotices(act, rows)
    if (letters.length >= MOST_COUNTED || rows.length < most) break
  }
  return letters.toSorted((a, b) => a.since.getTime() - b.since.getTime()).slice(0, MOST_COUNTED)
}

/** Reads the households together: `LETTER_KEY` looks each one up, which would be a third of a home page's reads. */
async function groupNotices({ tx, actor }: Act, notices: readonly Counted[]): Promise<Envelope[]> {
  if (notices.length === 0) return []
  const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga
    where individu_id = any (${notices.map(({ individu_id }) => individu_id)}::uuid[]) and sampai is null
      and kode_kabkota in (${sql.join(actor.kabkota.split(','))})`.execute(tx)
  const families = new Map(rows.map((row) => [row.individu_id, row.keluarga_id]))
  const letters = Map.groupBy(
    notices,
    ({ letter, kode_desa, individu_id }) =>
      letter ?? `${kode_desa} ${families.get(individu_id) ?? individu_id}`,
  )
  return [...letters.values()].flatMap((own) => own.slice(0, 1))
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { KodeAlasanSanggahan } from './alasan.ts'

/** Fields that only an objection has. */
export interface Sanggahan {
  alasan_sanggahan: KodeAlasanSanggahan
  /** The open objection to the same person that this one follows. */
  induk_id: string | null
  /** How many days the person has to answer, from the day on which they were told; null when they were not asked. */
  jawab_hari: number | null
  /** The last day on which the person may answer, YYYY-MM-DD; null when they were not asked or not told yet. */
  jawab_sampai: string | null
}

/** Reads the objection-specific fields for several cases at once. */
export async function readSanggahan(
  act: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Sanggahan>> {
  const { rows } = await sql<Sanggahan & { perkara_id: string }>`
    select s.perkara_id, s.alasan_sanggahan, s.induk_id, s.jawab_hari, ${ANSWER_UNTIL} as jawab_sampai
    from sanggahan s where s.perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

/**
 * The time to answer starts on the day on which a notice of this case has reached the person, not on the day it was
 * sent.
 */
export const ANSWER_UNTIL = sql`(
  select (min(k.sampai_pada) at time zone 'Asia/Jakarta')::date + s.jawab_hari from kabar k
  where k.individu_id = s.individu_id and k.perkara_id = s.perkara_id and k.kode_kabkota = s.kode_kabkota)`

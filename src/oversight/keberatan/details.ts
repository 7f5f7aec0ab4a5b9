import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/** A reviewer's recommendation; stored as the reason (`alasan`) of the review step. */
export const SARAN = ['kabul', 'tolak'] as const
export type Saran = (typeof SARAN)[number]

/** Fields that only an appeal has. */
export interface Keberatan {
  /** The contested decision: a step of the case that the appeal belongs to. */
  atas: string
  atas_urutan: number
  /** Against what a month decided about a programme; null: against the decision of the case. */
  program: string | null
  periode: string | null
  /** The recommendations of its reviewers. The regency's advice to the ministry is none: it initials no remedy. */
  saran: readonly Saran[]
}

/** Reads the appeal-specific fields for several cases at once. */
export async function readKeberatan(
  act: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Keberatan>> {
  const { rows } = await sql<Keberatan & { perkara_id: string }>`
    select k.perkara_id, k.atas, k.atas_urutan, k.program, k.periode, array(
      select e.alasan from peristiwa e where e.perkara_id = k.perkara_id and e.kode_kabkota = k.kode_kabkota
        and e.tindakan = 'reviewKeberatan' and (e.peran = 'pusdatin' or not starts_with(e.jalur, 'kementerian'))
      order by e.urutan) as saran
    from keberatan k where k.perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

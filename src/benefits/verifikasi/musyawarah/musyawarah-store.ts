import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'

/** The part of a recorded meeting that its decisions depend on. */
export interface MusyawarahRow {
  musyawarah_id: string
  kode_desa: string
  kode_kabkota: string
  /** Who recorded it. */
  petugas_id: string
  /** The list may continue: the meeting had the quorum, or it is a signed statement, or the camat has allowed it. */
  isValid: boolean
}

export async function isRecorded(act: Act, musyawarah_id: string): Promise<boolean> {
  const { rows } = await sql`select from musyawarah where musyawarah_id = ${musyawarah_id}`.execute(act.tx)
  return rows.length > 0
}

/** The meeting with this id. Problem musyawarah.tidak_ada, also when it belongs to another region. */
export async function getMusyawarah(act: Act, musyawarah_id: string): Promise<MusyawarahRow> {
  const { rows } = await sql<MusyawarahRow>`
    select m.musyawarah_id, m.kode_desa, m.kode_kabkota, m.petugas_id,
      m.kuorum_inklusi or m.dasar = 'sptjm' or i.musyawarah_id is not null as "isValid"
    from musyawarah m
    left join musyawarah_izin i on i.musyawarah_id = m.musyawarah_id and i.kode_kabkota = m.kode_kabkota
    where m.musyawarah_id = ${musyawarah_id}`.execute(act.tx)
  if (!rows[0]) throw new Problem('musyawarah.tidak_ada')
  return rows[0]
}

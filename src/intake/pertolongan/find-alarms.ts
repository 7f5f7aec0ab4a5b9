import { sql } from 'kysely'
import { hidesPersonSql } from '../../core/perkara/secret.ts'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { listPertolongan } from './pertolongan-store.ts'

/** An urgent request for help about the person of a case. It has none of the request's words. */
export interface CaseAlarm {
  perkara_id: string
  pertolongan_id: string
  isOpen: boolean
}

/** Who visits, or sends a visitor. */
export const ALARM_READERS: readonly string[] = ['petugas_lapangan', 'verifikator', 'kepala_opd']

/**
 * The alarms that came with these cases, or with another case of their person that does not hide her. An answered one counts
 * while it is kept, unless it was no danger: a call to the neighbour does not change the house.
 */
export async function findCaseAlarms(act: Act, cases: readonly string[]): Promise<CaseAlarm[]> {
  if (cases.length === 0 || !ALARM_READERS.includes(act.actor.peran)) return []
  const requests = await withScope(act, SCOPE.alarms, () =>
    listPertolongan(act, sql`mendesak and hasil is distinct from 'bukan_bahaya' order by created_at`),
  )
  const alarms = requests.flatMap(({ pertolongan_id, selesai, content: { pesan, replies = [] } }) => {
    const named = [...pesan, ...replies.flatMap(({ filing }) => filing ?? [])]
    const ids = new Set(named.flatMap(({ perkara_id }) => perkara_id ?? []))
    return [...ids].map((source_id) => ({ source_id, pertolongan_id, isOpen: selesai === null }))
  })
  if (alarms.length === 0) return []
  const { rows } = await sql<{ perkara_id: string; source_id: string }>`
    select p.perkara_id, s.perkara_id as source_id from perkara p
    join perkara s on s.individu_id = p.individu_id and s.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${cases}::uuid[]) and ${inRegency(act.tx, 'p')}
      and (s.perkara_id = p.perkara_id or not ${hidesPersonSql('s')})`.execute(act.tx)
  return alarms.flatMap(({ source_id, ...alarm }) =>
    rows.filter((row) => row.source_id === source_id).map(({ perkara_id }) => ({ ...alarm, perkara_id })),
  )
}

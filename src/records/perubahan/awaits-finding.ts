import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'

/** The case `p` disputes a reported payment, and the finding about that is the task. */
export function awaitsFindingSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`exists (select u.perkara_id from perubahan u
    where u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota and u.pemilik_id is not null and u.menunggu_temuan
      and ${inRegency(tx, 'u')})`
}

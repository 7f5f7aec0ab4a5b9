import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'

/** Job: finds who is listed without a decile (src/records/individu/ranking/unranked-store.ts). */
export const UNRANKED_JOB = 'keluarga.menunggu_desil'

/** Call this in an act that imports or lists people, or takes that back. */
export function enqueueUnranked({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<void> {
  return enqueue(tx, { nama: UNRANKED_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

/** By when listed person `i` should have a decile: the end of the month after they were listed, or came into this register. */
export const RANK_DUE: RawBuilder<string> = sql`(greatest((left(i.terdaftar_sejak, 7) || '-01')::date,
  date_trunc('month', i.created_at at time zone 'Asia/Jakarta')::date) + interval '2 months')::date - 1`

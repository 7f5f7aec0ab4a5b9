import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { CATALOGUE } from './catalogue.ts'
import { BIT, changeMask, isHard, kodeOf } from '../read/values/codes.ts'

export interface Marked {
  perkara_id: string
  kode_kabkota: string
  /** The record's codes as bits. */
  mask: number
}

/** These codes are only shown in the result; they are no task for an officer. */
const RESULT_ONLY = BIT.GANDA | BIT.LUAR_WILAYAH | BIT.DITOLAK

/**
 * Opens an anomaly for each code of each case. An anomaly is only a mark and does not stop the case. One that an
 * officer has explained stays explained.
 */
export async function recordAnomaliBulk(act: Act, list: readonly Marked[]): Promise<void> {
  await insertRows(
    act.tx,
    'anomali',
    anomaliOf(list),
    sql`(anomali_id, kode_kabkota) do update set status = 'terbuka', ditutup_oleh = null, ditutup_pada = null
      where anomali.status = 'diperbaiki'`,
  )
}

/** Closes anomalies of earlier files on these cases when this file no longer has them, and opens those that it has. */
export async function renewAnomaliBulk(act: Act, list: readonly Marked[]): Promise<void> {
  await closeOthers(act, list)
  await recordAnomaliBulk(act, list)
}

/** The same for a file that is read again: what an officer has corrected since stays closed. */
export async function rereadAnomaliBulk(act: Act, list: readonly Marked[]): Promise<void> {
  await closeOthers(act, list)
  await insertRows(act.tx, 'anomali', anomaliOf(list), sql`do nothing`)
}

async function closeOthers(act: Act, list: readonly Marked[]): Promise<void> {
  const seen = anomaliOf(list).map((row) => row.anomali_id)
  await sql`update anomali
    set status = 'diperbaiki', ditutup_oleh = ${act.actor.petugas_id}, ditutup_pada = ${act.now}
    where perkara_id = any(${list.map((one) => one.perkara_id)}::uuid[]) and sumber = 'impor' and status = 'terbuka'
      and anomali_id <> all(${seen}::uuid[]) and ${inRegency(act.tx)}`.execute(act.tx)
}

function anomaliOf(list: readonly Marked[]) {
  return list.flatMap(({ perkara_id, kode_kabkota, mask }) =>
    kodeOf(changeMask(mask, mask & ~RESULT_ONLY)).map((kode) => ({
      anomali_id: uuidFrom(perkara_id, 'anomali', kode),
      ...{
        perkara_id,
        kode,
        kolom: CATALOGUE[kode].kolom,
        keras: isHard(kode),
        sumber: 'impor',
        kode_kabkota,
      },
    })),
  )
}

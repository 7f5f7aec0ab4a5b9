import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { inReach } from '../../../platform/db/outage.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { dateOf } from '../../../core/periode/wib.ts'

/** An officer's word that a file is to be taken back. */
export interface Tarik {
  tarik_id: string
  impor_id: string
  sidik_bi: Buffer
  sebab: string
  /** False: the first of two officers. */
  menentukan: boolean
  petugas_id: string
  waktu: Date
  selesai_at: Date | null
  kode_kabkota: string
}

/** The first officer's word lapses when no second one follows within this time. */
export const WAITS_DAYS = 14

/** The words that count, about the files of this regency and of the ministry; the decisive ones first. */
export function listTarik(act: Act, kode_kabkota: string): Promise<Tarik[]> {
  return listWhere(
    act,
    kode_kabkota === NASIONAL ? sql`true` : sql`kode_kabkota in (${kode_kabkota}, ${NASIONAL})`,
  )
}

/** Those about the files that this session sees. */
export function listOwnTarik(act: Act, days = WAITS_DAYS): Promise<Tarik[]> {
  return listWhere(act, sql`${inRegency(act.tx)} and ${inReach(act.tx)}`, days)
}

async function listWhere({ tx, now }: Act, where: RawBuilder<unknown>, days = WAITS_DAYS): Promise<Tarik[]> {
  const oldest = addDays(dateOf(now), -days)
  const { rows } = await sql<Tarik>`select * from impor_tarik where ${where}
    order by menentukan desc, waktu desc, tarik_id`.execute(tx)
  return rows.filter(({ menentukan, waktu }) => menentukan || dateOf(waktu) >= oldest)
}

/** The word that took this file back, or else the one that waits for a second officer. */
export async function findTarik(
  act: Act,
  { impor_id, kode_kabkota }: { impor_id: string; kode_kabkota: string },
): Promise<Tarik | null> {
  return (await listTarik(act, kode_kabkota)).find((one) => one.impor_id === impor_id) ?? null
}

export function isRunning({ menentukan, selesai_at }: Tarik): boolean {
  return menentukan && selesai_at === null
}

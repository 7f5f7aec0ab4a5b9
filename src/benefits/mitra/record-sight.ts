import { sql } from 'kysely'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import type { Mitra } from './mitra.ts'

/** What people read about it, with the partner's name and purpose. */
const PURPOSE: Keperluan = 'mitra'
/** For so long an answer is tried again. */
const TRIED_MS = 30 * DAY_MS

/**
 * Notes on each person's record that a partner saw their data. The person reads who it was, and what for: once for each message
 * (`pesan`), however often it must be sent until the partner takes it.
 */
export async function recordSight(
  act: Act,
  { nama, tujuan }: Pick<Mitra, 'nama' | 'tujuan'>,
  people: readonly { individu_id: string; kode_kabkota: string }[],
  pesan: string,
): Promise<void> {
  const isi = { keperluan: PURPOSE, mitra: nama, tujuan }
  const entries = new Map(
    people.map(({ individu_id: subject_id, kode_kabkota }) => {
      const audit_id = uuidFrom('mitra', pesan, subject_id)
      return [audit_id, { audit_id, jenis: 'individu.open', kode_kabkota, subject_id, isi }]
    }),
  )
  const { rows } = await sql<{ audit_id: string }>`
    select audit_id from audit where audit_id = any (${[...entries.keys()]}::uuid[])
      and periode >= ${periodeOf(new Date(act.now.getTime() - TRIED_MS))}`.execute(act.tx)
  for (const { audit_id } of rows) entries.delete(audit_id)
  await recordAuditBulk(act, [...entries.values()])
}

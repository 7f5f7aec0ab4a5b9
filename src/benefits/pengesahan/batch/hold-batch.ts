import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { USULAN_BATCH } from './batch-steps.ts'
import { isUndelivered } from '../hand-over-state.ts'

/** Proposals whose status says the wrong thing about being sent, since the ministry has left or joined. */
function isMisplaced({ luar }: Act) {
  const wrong = luar.includes('kementerian')
    ? sql`p.status = 'dikirim' and ${isUndelivered}`
    : sql`p.status = 'disahkan' and exists (select from peristiwa h
        where h.perkara_id = p.perkara_id and h.kode_kabkota = p.kode_kabkota and h.tindakan = 'holdBatch')`
  return sql`p.jenis = 'usulan' and p.tenggat is not null and ${wrong}`
}

/** The regencies that have work for `holdOrRelease`. */
export async function findMisplaced(act: Act): Promise<string[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct p.kode_kabkota from perkara p where ${isMisplaced(act)}`.execute(act.tx)
  return rows.map((row) => row.kode_kabkota)
}

/**
 * Without the ministry a proposal is `dikirim` only after a recorded hand-over: stored ones that never left, and repaired ones, wait
 * as `disahkan` again. When the ministry joins, the system sends those that still wait.
 */
export async function holdOrRelease(act: Act, kode_kabkota: string): Promise<void> {
  const { rows } = await sql<{ perkara_id: string; urutan: number }>`
    select p.perkara_id, p.urutan from perkara p where p.kode_kabkota = ${kode_kabkota} and ${isMisplaced(act)}
    order by p.perkara_id for update of p`.execute(act.tx)
  if (rows.length === 0) return
  const stepsTo = <K extends string>(ke: K) =>
    rows.map(({ perkara_id, urutan }) => ({
      perkara_id,
      peristiwa_id: uuidFrom('holdOrRelease', perkara_id, String(urutan)),
      ke,
    }))
  const isHeld = act.luar.includes('kementerian')
  if (isHeld) await USULAN_BATCH.holdBatch.take(act, stepsTo('disahkan'))
  else await USULAN_BATCH.sendBatch.take(act, stepsTo('dikirim'))
  const jenis = isHeld ? 'pengesahan.hold_batch' : 'pengesahan.send_batch'
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { jumlah: rows.length } })
}

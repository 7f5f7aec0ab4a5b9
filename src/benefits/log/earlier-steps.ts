import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'

/**
 * Commits to the steps that were taken before the log began, by one audit entry for each regency and month: those of a batch had
 * none of their own. The hash is made as in src/core/perkara/write-steps.ts.
 */
export async function recordEarlierSteps(act: Act): Promise<void> {
  const { rows } = await sql<{ kode_kabkota: string; periode: string; akar: string }>`
    select kode_kabkota, periode, encode(sha256(string_agg(
      sha256(convert_to(concat_ws(',', perkara_id, urutan, tindakan, ke, alasan), 'UTF8')), ''::bytea
      order by perkara_id, urutan)), 'hex') as akar
    from peristiwa group by kode_kabkota, periode`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.map(({ kode_kabkota, ...isi }) => ({
      jenis: 'perkara.seal_steps',
      kode_kabkota,
      subject_id: null,
      isi,
    })),
  )
}

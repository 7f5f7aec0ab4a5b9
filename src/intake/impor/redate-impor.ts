import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { readChunks } from '../../platform/lib/formats/csv/csv-file.ts'
import { readFullDate } from '../../platform/lib/formats/table/cell-values.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { NO_SOURCE, takeFile } from './lead-impor.ts'
import { type ImporRun, openKept } from './store/impor-run.ts'
import { type Impor, lockImpor, markTakenBack, mayRedate } from './store/impor-store.ts'
import { saveDraft } from './susunan/keep-draft.ts'

/**
 * An import keeps its day, so it is withdrawn, and its file begins again with the `typed` day and these answers. Null for a text
 * that is no day until today. Problem impor.tidak_ada.
 */
export async function redateImpor(
  run: ImporRun,
  actor: Actor,
  impor: Impor,
  { typed, answers }: { typed: string; answers: TableAnswers },
): Promise<Impor | null> {
  const { impor_id, kode_kabkota, nama_berkas, tujuan, asal, terdaftar_sejak, susunan } = impor
  const tanggal = readFullDate(typed, 'hari')
  if (tanggal === null || tanggal > (await run.act(async ({ now }) => dateOf(now)))) return null
  const chunks = readChunks(await openKept(run, impor))
  // first, or the same bytes would find this import again
  await run.act(async (act) => {
    if (!mayRedate({ tujuan, ...(await lockImpor(act, impor)) })) throw new Problem('impor.tidak_ada')
    await markTakenBack(act, impor)
    const isi = { impor_id, tanggal }
    await recordAudit(act, { jenis: 'impor.arrange', kode_kabkota, subject_id: null, isi })
  })
  const purpose = { tujuan, asal: asal ?? NO_SOURCE, terdaftar_sejak, tanggal }
  const said = susunan?.jenis ? { jenis: susunan.jenis } : {}
  const { impor: next } = await takeFile(run, actor, { ...purpose, nama_berkas, chunks, said }, true)
  await run.act((act) => saveDraft(act, next, answers))
  return next
}

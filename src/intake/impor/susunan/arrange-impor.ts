import { recordAudit } from '../../../platform/audit/audit-store.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { readChunks } from '../../../platform/lib/formats/csv/csv-file.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import { wrongField } from '../../../core/table/read-table.ts'
import { CHECK } from '../../../core/table/checks/row-checks.ts'
import type { Waiting } from '../account/survey-file.ts'
import { isMiscounted } from '../check/check-count.ts'
import { enqueueImpor } from '../impor-jobs.ts'
import { type ImporRun, openKept } from '../store/impor-run.ts'
import { type Impor, lockImpor, markTakenBack } from '../store/impor-store.ts'
import { startImpor } from '../run-impor.ts'
import { isReadable } from '../../../core/table/vocabulary/column-names.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import { saveSusunan } from './susunan-store.ts'
import { keepSusunan } from './keep-mapping.ts'
import { isUnconfirmed, releaseFile } from '../store/held-files.ts'
import { isSameReading } from './same-reading.ts'
import { wilayahOf } from '../../../core/wilayah/own-office.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { findClashes } from '../read/layout/twin-columns.ts'
import { toAsking } from './doubt.ts'
import { withoutUntouched } from './fill-sheet.ts'
import { markShapeAnswers } from './fill-shapes.ts'
import { offerRanges } from './offer-ranges.ts'
import { listSheetFields } from './sheet-fields.ts'
import { listUntouchedColumns } from './untouched-columns.ts'
import { lacksVillage } from './fill-village.ts'

/**
 * The officer confirms how a waiting file is read; then its check begins. The same names are the same columns from now
 * on. Problem masukan.tidak_sah without a name and a NIK, with one column twice on a sheet, without a sheet, without a village
 * that the file needs, or with an open question. Returns the import that is checked: for a file that was checked before, a new one,
 * unless the answers only confirm what was assumed for a program.
 */
export async function arrangeImpor(run: ImporRun, actor: Actor, sent: Impor, said: Waiting): Promise<Impor> {
  const { petugas_id } = actor
  if (petugas_id === null) throw new Problem('impor.tidak_ada')
  const { kamus, layout, susunan } = said
  const sender = { ...sent, wilayah: run.wilayah }
  const { kolom, bulan_dulu, kode_desa, lembar = [] } = susunan
  requireReadable(layout, susunan)
  if (lembar.length === 0) throw new Problem('masukan.tidak_sah', { isian: 'lembar' })
  const isVillage = kode_desa === '' || (run.wilayah.isDesa(kode_desa) && scopeOf(actor)(kode_desa))
  if (!isVillage || (sent.tujuan === 'register' && lacksVillage(said)))
    throw new Problem('masukan.tidak_sah', { isian: 'kode_desa' })
  const asking = toAsking(said, sender)
  const open = [...listSheetFields(asking), ...offerRanges(asking).given].find(isOpenQuestion)
  if (open) throw new Problem('masukan.tidak_sah', { isian: open.parameter })
  // a long file's count is that of its last check, and the next one counts again
  if (!said.account.unread && isMiscounted(said))
    throw new Problem('masukan.tidak_sah', { isian: CHECK.count })
  // an empty list remains of a confirmed reading, whose form may come twice
  const mayConfirm =
    isUnconfirmed(sent) || (sent.tahap !== 'ditarik' && sent.susunan?.diandaikan?.length === 0)
  const stored = { susunan: sent.susunan ?? susunan, kamus: sent.kamus }
  // only storing lists people, so a second officer approves the confirmed reading
  const mustList = sent.terdaftar_sejak !== null && sent.tahap === 'selesai' && isUnconfirmed(sent)
  const confirms = mayConfirm && !mustList && (await isSameReading(layout, sender, stored, said))
  const impor = confirms || sent.tahap === 'disusun' ? sent : await restart(run, actor, sent, said)
  const ditebak = await listUntouchedColumns(run, asking)
  await run.act(async (act) => {
    if (confirms) {
      if (!(await releaseFile(act, impor, { ...susunan, diandaikan: [] }))) return
    } else {
      if ((await lockImpor(act, impor)).tahap !== 'disusun') return
      await saveSusunan(act, impor, { susunan, kamus }, 'diperiksa')
      await enqueueImpor(act, impor)
    }
    await keepSusunan(act, impor, withoutUntouched(asking), { ditebak, marks: markShapeAnswers(asking) })
    const { impor_id, kode_kabkota } = impor
    const isi = { impor_id, kolom: [...kolom], bulan_dulu, kamus }
    await recordAudit(act, { jenis: 'impor.arrange', kode_kabkota, subject_id: null, isi })
  })
  return impor
}

/** Another reading is another import, so nobody approves what they have not seen. One that has stored nothing is withdrawn. */
async function restart(run: ImporRun, actor: Actor, earlier: Impor, said: Waiting): Promise<Impor> {
  await run.act(async (act) => {
    if ((await lockImpor(act, earlier)).tahap === 'ditinjau') await markTakenBack(act, earlier)
  })
  const { asal, ...purpose } = earlier
  const chunks = readChunks(await openKept(run, earlier))
  const { jawaban = {}, kode_desa } = said.susunan
  // from another region it would pass for the first reading, whose rows are stored already
  const wishes = earlier.kode_wilayah === wilayahOf(actor) ? { jawaban } : { jawaban, kode_desa }
  const impor = await startImpor(run, actor, { ...purpose, ...(asal && { asal }), chunks, said: wishes })
  if (impor.susunan === null) await run.act((act) => saveSusunan(act, impor, said, 'disusun'))
  return impor
}

function requireReadable(layout: Layout, susunan: Susunan): void {
  const [twice] = findClashes(layout, susunan).keys()
  if (twice) throw wrongField(twice, 'galat.dua_kali')
  if (!isReadable(susunan.kolom)) throw wrongField('nama_lengkap', 'galat.required')
}

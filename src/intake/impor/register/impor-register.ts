import { runAct, runBulkAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { getImpor, type Impor } from '../store/impor-store.ts'
import {
  type ImporUsulanInput,
  type ImporUsulanReport,
  type Register,
  refused,
  reportAccount,
  reportAsked,
  sendFile,
} from '../impor-usulan.ts'
import { previewFamilies } from '../account/preview-families.ts'
import { tellFamilies } from '../susunan/tell-plan.ts'
import { linesOfRalat } from '../mend/tell-ralat.ts'
import { openResult } from '../result-store.ts'
import { refusalOf, resumeImpor } from '../run-impor.ts'
import { writeResult } from '../write-result.ts'
import { approveImpor } from './approve-impor.ts'
import { linesOfDifferences } from '../compare/open-differences.ts'

export interface ImporRegisterInput extends ImporUsulanInput {
  tujuan: 'register' | 'desil'
  asal: string
  terdaftar_sejak: string | null
  /** Who has seen the findings and lets them be stored; null: only check. */
  approver: Actor | null
}

/** `setara impor register FILE --petugas X`: checks an existing register; with `--simpan` also stores it. */
export async function imporRegister(
  input: ImporRegisterInput,
  { deps, actor }: Register,
): Promise<ImporUsulanReport> {
  const run: ImporRun = { ...deps, act: (fn) => runBulkAct(deps, actor, fn) }
  const { impor: checked, asked } = await sendFile(input, { deps, actor })
  if (asked && checked.tahap === 'disusun') return reportAsked(asked, input)
  const penolakan = refusalOf(checked)
  if (penolakan) return refused(penolakan)
  if (input.hasil !== undefined) await writeResult(input.hasil, await openResult(run, checked))
  const account = await reportAccount(run, { impor: checked, asked }, input)
  if (checked.tahap === 'ditinjau' && input.approver === null) {
    const { records } = await openResult(run, checked)
    const families =
      checked.tujuan === 'desil' ? [] : await previewFamilies({ ...checked, records, wilayah: run.wilayah })
    const next = 'Belum ada yang disimpan. Bila temuannya wajar, ulangi dengan --simpan.'
    return {
      kode_keluar: 0,
      laporan: [
        ...tell(checked),
        ...account,
        ...(await linesOfDifferences(run, checked, input.isTerminal)),
        ...tellFamilies(families, input),
        next,
      ],
    }
  }
  if (checked.tahap === 'ditinjau' && input.approver) {
    const { impor_id } = checked
    await runAct(deps, input.approver, (act) =>
      approveImpor.run(act, { peristiwa_id: uuidFrom(impor_id), impor_id }, null),
    )
  }
  const approved = await run.act((act) => getImpor(act, checked.impor_id))
  const stored = await resumeImpor(deps, actor, approved, input.onProgress)
  return {
    kode_keluar: 0,
    laporan: [
      ...tell(stored),
      ...account,
      ...(await linesOfDifferences(run, stored, input.isTerminal)),
      ...(await linesOfRalat(run, stored)),
    ],
  }
}

function tell(impor: Impor): string[] {
  const { jumlah, jumlah_tercatat, jumlah_ditolak, jumlah_tersimpan, jumlah_diperbarui } = impor
  const read = `${jumlah} baris dibaca, ${jumlah_ditolak} belum bisa disimpan.`
  if (impor.tahap === 'ditinjau')
    return [read, `${jumlah_tercatat} orang sudah tercatat menurut NIK dan nama.`]
  if (impor.tujuan === 'desil') return [read, `Desil ${jumlah_tersimpan} keluarga dicatat.`]
  return [read, `${jumlah_tersimpan} orang baru, ${jumlah_diperbarui} sudah tercatat dan dilengkapi.`]
}

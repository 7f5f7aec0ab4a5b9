import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type ActDeps, requireTugas, runAct } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeKabkota } from '../../../core/perkara/fields.ts'
import { findGone } from './find-gone.ts'
import { lookGone } from './look-gone.ts'
import { reportDeceased, reportMoved } from './mutasi-steps.ts'

export const MUTASI_JOB = 'pbi.mutasi'

/** Two officers put all insured people who have died or moved away into the next file for BPJS. Problem pbi.tanpa_mutasi. */
export const reportMutasi = defineOfficeAct('peserta', 'reportMutasi', {
  isFromRow: true,
  correction: { by: 'tellKematian' },
  kedua: 'verifikator',
  oleh: ['kepala_opd'],
  fields: { kode_kabkota: KodeKabkota },
  preview: (act, { kode_kabkota }) => lookGone(act, kode_kabkota),
  async check(act, { kode_kabkota }) {
    requireTugas(act, kode_kabkota)
    if ((await findGone(act, kode_kabkota)).length === 0) throw new Problem('pbi.tanpa_mutasi')
  },
  async run(act, { peristiwa_id: acuan, kode_kabkota }) {
    requireTugas(act, kode_kabkota)
    const isi = { acuan, kode_kabkota, sampai: act.now.toISOString() }
    await recordAudit(act, { jenis: 'pbi.report_mutasi', kode_kabkota, subject_id: null, isi })
    await enqueue(act.tx, { nama: MUTASI_JOB, isi, key: acuan })
  },
})

const Approved = Type.Object({ acuan: Type.String(), kode_kabkota: Type.String(), sampai: Type.String() })
const CASES_AT_ONCE = 1_000

/** Job pbi.mutasi: opens a case for each person of an approved list. One transaction, so that they share a file. */
export function runMutasi(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const { acuan, kode_kabkota, sampai } = Value.Parse(Approved, isi)
  return runAct(deps, { ...sistem, kabkota: kode_kabkota }, async (act) => {
    const gone = (await findGone(act, kode_kabkota)).filter(({ sejak }) => sejak <= new Date(sampai))
    const inputs = gone.map(({ individu_id, kode_desa, status_hidup }) => ({
      perkara_id: uuidFrom(acuan, individu_id),
      peristiwa_id: uuidFrom(acuan, individu_id, status_hidup),
      ke: 'didaftarkan_bpjs' as const,
      individu_id,
      kode_desa,
      status_hidup,
    }))
    for (let at = 0; at < inputs.length; at += CASES_AT_ONCE) {
      const { meninggal = [], pindah = [] } = Object.groupBy(
        inputs.slice(at, at + CASES_AT_ONCE),
        (one) => one.status_hidup,
      )
      await reportDeceased.take(
        act,
        meninggal.map((one) => ({ ...one, alasan: 'meninggal' as const })),
      )
      await reportMoved.take(act, pindah)
    }
  })
}

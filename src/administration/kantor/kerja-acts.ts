import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Kata } from '../../core/perkara/fields.ts'

const KerjaId = Type.String({ pattern: '^[1-9][0-9]{0,17}$' })

/** Starts a background job again that has failed, without waiting for its next try. Problem kerja.tidak_ada. */
export const retryKerja = defineOfficeAct('kerja', 'retryKerja', {
  correction: { by: 'discardKerja' },
  isFromRow: true,
  oleh: ['admin_kabkota'],
  fields: { kerja_id: KerjaId },
  run: (act, { kerja_id }) => settle(act, 'kerja.retry', kerja_id, {}),
})

/** Gives up a background job that can't succeed, with the reason. Problem kerja.tidak_ada. */
export const discardKerja = defineOfficeAct('kerja', 'discardKerja', {
  correction: { final: 'kerja' },
  isFromRow: true,
  oleh: ['admin_kabkota'],
  fields: { kerja_id: KerjaId, sebab_penghentian: Kata },
  run: (act, { kerja_id, sebab_penghentian: sebab }) => settle(act, 'kerja.discard', kerja_id, { sebab }),
})

async function settle(
  act: Act,
  jenis: 'kerja.retry' | 'kerja.discard',
  kerja_id: string,
  isi: { sebab?: string },
): Promise<void> {
  const failed = (await findFailed(act)).find((one) => one.kerja_id === kerja_id)
  const { rows } = await sql<{ ada: boolean }>`
    select settle_job(${kerja_id}, ${jenis === 'kerja.retry'}) as ada`.execute(act.tx)
  if (!failed || !rows[0]?.ada) throw new Problem('kerja.tidak_ada')
  const { nama, galat } = failed
  const kode_kabkota = act.actor.kabkota.split(',')[0] ?? ''
  await recordAudit(act, { jenis, kode_kabkota, subject_id: null, isi: { ...isi, nama, galat } })
}

/** A background job that has failed at least three times. */
interface FailedJob {
  kerja_id: string
  /** `impor.lanjut` */
  nama: string
  kali: number
  /** It is not tried again by itself. */
  berhenti: boolean
  /** The name and a code, never what a person typed. */
  galat: string
  waktu: Date
}

export async function findFailed({ tx }: Pick<Act, 'tx'>): Promise<FailedJob[]> {
  const { rows } = await sql<FailedJob>`select * from failed_jobs()`.execute(tx)
  return rows
}

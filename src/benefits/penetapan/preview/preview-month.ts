import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Periode, PeriodeDaftar } from '../../../core/perkara/fields.ts'
import { previewList } from './preview-list.ts'

export const PREVIEW_JOB = 'penetapan.pratinjau'

/** Starts a preview of a month's decision. Decides nothing. */
export const previewMonth = defineOfficeAct('penetapan', 'previewMonth', {
  correction: { final: 'tanpa_ubah' },
  oleh: ['pusdatin', 'menteri'],
  fields: { periode: Periode },
  run: (act, { periode }) => enqueuePreview(act, periode),
})

export function enqueuePreview(act: Act, periode: string): Promise<void> {
  return enqueue(act.tx, { nama: PREVIEW_JOB, isi: { periode }, key: periode })
}

/** The same for one regency, whose month may be corrected. */
export function previewRegency(
  { tx }: Pick<Act, 'tx'>,
  periode: string,
  kode_kabkota: string,
): Promise<void> {
  return enqueue(tx, { nama: PREVIEW_JOB, isi: { periode, kode_kabkota }, key: `${periode} ${kode_kabkota}` })
}

const JobInput = Type.Object({ periode: PeriodeDaftar, kode_kabkota: Type.Optional(Type.String()) })

/** Job penetapan.pratinjau: counts one regency; without one, enqueues a job for each regency with a quota. */
export async function runPreview(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return
  const { periode, kode_kabkota } = isi
  if (kode_kabkota !== undefined)
    return runAct(setara, sistem, (act) => previewList(act, periode, kode_kabkota), 'repeatable read')
  await runAct(setara, sistem, async ({ tx }) => {
    const { rows } = await sql<{ kode: string }>`
      select distinct kode_kabkota as kode from kuota where periode <= ${periode}`.execute(tx)
    for (const { kode } of rows) await previewRegency({ tx }, periode, kode)
  })
}

import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../../core/perkara/write-steps.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { correctIndividu, CORRECTION } from './correct-individu.ts'
import { enqueueMatch } from '../enqueue-padan.ts'

/**
 * The village or the maker corrects or confirms the data that differ, and the case is sent again at once. The old
 * data are kept as an earlier version. Problem individu.nik_dipakai.
 */
export const repairUsulan = defineAct(usulan, 'repairUsulan', {
  correction: { by: 'correctIndividu' },
  ke: { dikirim: {} },
  fields: CORRECTION,
  async write(act, cases) {
    for (const { perkara, input } of cases)
      await matchAgain(act, perkara, await correctIndividu(act, subjectOf(usulan, perkara), input))
  },
})

/** Closes the anomalies of an import about these corrected columns, and enqueues matching. */
export async function matchAgain(act: Act, perkara: Perkara, kolom: readonly string[]): Promise<void> {
  const { perkara_id, kode_kabkota } = perkara
  const status = kolom.length > 0 ? 'diperbaiki' : 'dijelaskan'
  await sql`
    update anomali set status = ${status}, ditutup_pada = ${act.now}, ditutup_oleh = ${act.actor.petugas_id}
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and status = 'terbuka'
      and (kolom is null or ${kolom.length} = 0 or kolom = any (${kolom}::text[]))`.execute(act.tx)
  await enqueueMatch(act.tx, kode_kabkota)
}

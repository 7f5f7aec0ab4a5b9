import type { Act } from '../../../platform/audit/act.ts'
import { defineAct } from '../../../core/perkara/act.ts'
import { Kata } from '../../../core/perkara/fields.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import { subjectOf } from '../../../core/perkara/write-steps.ts'
import { correctIndividu, CORRECTION } from './correct-individu.ts'
import { enqueueCheck } from '../enqueue-padan.ts'
import { perbaikan } from '../steps.ts'

/**
 * An officer corrects the data that differ, or finds nothing to correct. The registry is asked again at once: only
 * its new answer ends the task. Problem individu.nik_dipakai.
 */
export const repairIndividu = defineAct(perbaikan, 'repairIndividu', {
  correction: 'again',
  ke: { terbuka: {} },
  fields: CORRECTION,
  async write(act, cases) {
    for (const { perkara, input } of cases) await correctIndividu(act, subjectOf(perbaikan, perkara), input)
    await askAgain(act, cases)
  },
})

/**
 * The registry's office has corrected its record, or explains why a NIK is inactive and what to do. The registry is
 * asked again.
 */
export const recordJawabanDukcapil = defineAct(perbaikan, 'recordJawabanDukcapil', {
  correction: { final: 'keterangan' },
  ke: { terbuka: { kata: Kata } },
  write: askAgain,
})

async function askAgain(act: Act, cases: readonly { perkara: Perkara }[]): Promise<void> {
  for (const { perkara } of cases) {
    const { kode_kabkota } = perkara
    await enqueueCheck(act.tx, { individu_id: subjectOf(perbaikan, perkara), kode_kabkota })
  }
}

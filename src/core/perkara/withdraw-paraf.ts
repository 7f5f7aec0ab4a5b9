import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { jenisOf } from '../../platform/audit/entry.ts'
import { type CaseAct, withCall } from './act.ts'
import type { Perkara } from './perkara-store.ts'
import { type Kind, type Step, stepsOfAct } from './steps.ts'
import { subjectOf } from './write-steps.ts'

export const WITHDRAW_PARAF = 'withdrawParaf'

/**
 * The act by which an officer withdraws their own initials before the second officer has used them; none if no act of `acts` needs
 * two. The case does not change, so it writes no step. Problem perkara.paraf_tidak_ada.
 */
export function deriveWithdrawParaf(kind: Kind, acts: readonly CaseAct[]): CaseAct[] {
  const initialled = acts
    .filter(({ through }) => !through)
    .flatMap(stepsOfAct)
    .filter(({ peran_kedua }) => peran_kedua !== '')
  if (initialled.length === 0) return []
  const findOwn = ({ actor }: Act, { jalur, status, paraf }: Perkara) => {
    const own = paraf.filter(({ petugas_id }) => petugas_id === actor.petugas_id)
    return own.flatMap(({ tindakan }) =>
      initialled.filter(
        (step) =>
          step.tindakan === tindakan &&
          step.jalur === jalur &&
          step.dari === status &&
          step.peran_kedua === actor.peran,
      ),
    )
  }
  const withdraw = withCall({
    tindakan: WITHDRAW_PARAF,
    kind,
    noun: 'perkara',
    correction: { final: 'pembatalan' },
    aside: true,
    writesNoStep: true,
    fields: {},
    ke: Object.fromEntries(initialled.map(({ dari }) => [dari, {}])),
    derived: {
      steps: initialled.map(withdrawalOf),
      absent: 'perkara.paraf_tidak_ada',
      find: (perkara, act) => findOwn(act, perkara).map(withdrawalOf),
    },
    async write(act, cases) {
      for (const { perkara } of cases)
        await deleteParaf(act, kind, perkara, [
          ...new Set(findOwn(act, perkara).map((step) => step.tindakan)),
        ])
    },
  })
  return [withdraw]
}

function withdrawalOf(step: Step): Step {
  return {
    ...step,
    tindakan: WITHDRAW_PARAF,
    ke: step.dari,
    peran: step.peran_kedua,
    kelas: step.kelas_kedua,
    peran_kedua: '',
    kelas_kedua: '',
    jendela: '',
    beralasan: '',
  }
}

async function deleteParaf(act: Act, kind: Kind, perkara: Perkara, tindakan: string[]): Promise<void> {
  const { perkara_id, urutan, kode_kabkota } = perkara
  const ofCase = sql`perkara_id = ${perkara_id} and urutan = ${urutan} and kode_kabkota = ${kode_kabkota}`
  const { numAffectedRows = 0n } = await sql`
    delete from paraf where ${ofCase} and petugas_id = ${act.actor.petugas_id} and tindakan = any (${tindakan}::text[])`.execute(
    act.tx,
  )
  if (Number(numAffectedRows) === perkara.paraf.length)
    await sql`update perkara set paraf_urutan = null where ${ofCase}`.execute(act.tx)
  await recordAudit(act, {
    jenis: jenisOf(kind.jenis, WITHDRAW_PARAF),
    kode_kabkota,
    perkara_id,
    subject_id: subjectOf(kind, perkara),
    isi: { tindakan, urutan },
  })
}

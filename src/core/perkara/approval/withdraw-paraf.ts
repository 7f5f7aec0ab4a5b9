import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { jenisOf } from '../../../platform/audit/entry.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type CaseAct, withCall, type Case } from '../act.ts'
import type { Perkara } from '../perkara-store.ts'
import { type Kind, type Step, stepsOfAct } from '../steps.ts'
import { subjectOf } from '../write-steps.ts'
import { Refusal } from './refuse-usul.ts'
import { insertPrepared } from './prepared-store.ts'

export const WITHDRAW_PARAF = 'withdrawParaf'
const REFUSE_PARAF = 'refuseParaf'

/** The policy `tolak` of `paraf` has the same list. */
const REFUSERS: readonly string[] = ['kepala_opd', 'pusdatin']

/**
 * The acts that end initials before they are used: their officer withdraws them, or the second officer refuses them. None if no act
 * of `acts` needs two. The case does not change, so they write no step. Problem perkara.paraf_tidak_ada.
 */
export function deriveWithdrawParaf(kind: Kind, acts: readonly CaseAct[]): CaseAct[] {
  const initialled = acts
    .filter(({ through }) => !through)
    .flatMap(stepsOfAct)
    .filter(({ peran_kedua }) => peran_kedua !== '')
  const refusable = initialled.filter(({ peran }) => REFUSERS.includes(peran))
  return [...deriveEnd(kind, WITHDRAW_PARAF, initialled), ...deriveEnd(kind, REFUSE_PARAF, refusable)]
}

function deriveEnd(kind: Kind, tindakan: string, steps: readonly Step[]): CaseAct[] {
  if (steps.length === 0) return []
  const isOwn = tindakan === WITHDRAW_PARAF
  const endOf = (step: Step): Step => ({
    ...step,
    ...(isOwn && { peran: step.peran_kedua, kelas: step.kelas_kedua }),
    tindakan,
    ke: step.dari,
    peran_kedua: '',
    kelas_kedua: '',
    jendela: '',
    beralasan: '',
  })
  const findEnded = ({ actor }: Act, { jalur, status, paraf }: Perkara): Step[] =>
    steps.filter(
      (step) =>
        paraf.some(
          (one) => one.tindakan === step.tindakan && (one.petugas_id === actor.petugas_id) === isOwn,
        ) &&
        step.jalur === jalur &&
        step.dari === status &&
        endOf(step).peran === actor.peran,
    )
  const end = withCall({
    tindakan,
    kind,
    noun: 'perkara',
    correction: { final: isOwn ? 'pembatalan' : 'ditolak' },
    aside: true,
    writesNoStep: true,
    fields: isOwn ? {} : { sebab_penolakan: Refusal },
    ke: Object.fromEntries(steps.map(({ dari }) => [dari, {}])),
    derived: {
      steps: steps.map(endOf),
      absent: 'perkara.paraf_tidak_ada',
      find: (perkara, act) => findEnded(act, perkara).map(endOf),
    },
    async check(_, { input }) {
      if (!isOwn && !('sebab_penolakan' in input))
        throw new Problem('masukan.tidak_sah', {}, undefined, { sebab_penolakan: 'galat.required' })
    },
    async write(act, cases) {
      for (const one of cases)
        await deleteParaf(act, kind, one, { isOwn, steps: findEnded(act, one.perkara) })
    },
  })
  return [end]
}

async function deleteParaf(
  act: Act,
  kind: Kind,
  { perkara, input }: Case,
  { isOwn, steps }: { isOwn: boolean; steps: readonly Step[] },
): Promise<void> {
  const { perkara_id, urutan, kode_kabkota } = perkara
  const tindakan = [...new Set(steps.map((step) => step.tindakan))]
  const ofCase = sql`perkara_id = ${perkara_id} and urutan = ${urutan} and kode_kabkota = ${kode_kabkota}`
  const { rows } = await sql<{ pengusul_id: string; diusulkan_pada: Date }>`
    delete from paraf where ${ofCase} and (petugas_id = ${act.actor.petugas_id}) = ${isOwn} and tindakan = any (${tindakan}::text[])
    returning petugas_id as pengusul_id, waktu as diusulkan_pada`.execute(act.tx)
  if (rows.length === perkara.paraf.length)
    await sql`update perkara set paraf_urutan = null where ${ofCase}`.execute(act.tx)
  const [step] = steps
  if (step && 'sebab_penolakan' in input) {
    const asked = { perkara_id, peristiwa_id: uuidFrom(input.peristiwa_id, perkara_id), ke: step.ke }
    const refusal = { ...rows[0], sebab_penolakan: String(input.sebab_penolakan), diambil_pada: act.now }
    await insertPrepared(act, { kind, tindakan: step.tindakan }, perkara, asked, refusal)
  }
  await recordAudit(act, {
    jenis: jenisOf(kind.jenis, isOwn ? WITHDRAW_PARAF : REFUSE_PARAF),
    kode_kabkota,
    perkara_id,
    subject_id: subjectOf(kind, perkara),
    isi: { tindakan, urutan },
  })
}

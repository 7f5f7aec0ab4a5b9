import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type Case, type CaseAct, type CaseInput, withCall } from '../act.ts'
import { correctionOf } from './correction.ts'
import type { LastStep, Perkara } from '../perkara-store.ts'
import { enqueueRetraction, retractNotices } from './retract-notices.ts'
import { TAKE_BACK } from './standing.ts'
import { isOn, type Kind, RECORDERS, type Step } from '../steps.ts'
import { listHiddenActs } from '../hidden-steps.ts'

/** What citizens and the system did is not an officer's to take back. */
const NOT_OFFICERS: readonly string[] = ['pembuat', 'subjek', 'sistem']

type TakenBack = Case<Perkara, CaseInput & { sebab_ditarik?: string }>

/**
 * The act that takes back the last step of a case, for the steps that `acts` declare as `takeBack`; none if there is no such step.
 * It is taken in the roles and classes of that step, so it needs as many humans. The step stays in the history. Problems:
 * perkara.tak_bisa_ditarik, perkara.sudah_dilanjutkan, perkara.di_daftar, perkara.orang_berubah.
 */
export function deriveTakeBack(kind: Kind, acts: readonly CaseAct[]): CaseAct[] {
  const actOf = new Map(acts.map((one) => [one.tindakan, one]))
  const undoable = new Set(
    kind.steps.filter(
      (step) =>
        !NOT_OFFICERS.includes(step.peran) &&
        correctionOf(actOf.get(step.tindakan) ?? {}, step) === 'takeBack',
    ),
  )
  if (undoable.size === 0) return []
  const startsOf = (step: Pick<Step, 'jalur' | 'ke'>) => [step.ke, ...findPassedTo(kind, actOf, step)]
  const steps = [...undoable].flatMap((step) => startsOf(step).map((dari) => reverse(step, dari)))
  const takeBack = withCall({
    tindakan: TAKE_BACK,
    kind,
    noun: 'perkara',
    correction: { final: 'pembatalan' },
    aside: true,
    fields: { sebab_ditarik: Type.String({ minLength: 3, maxLength: 500, pattern: '\\S' }) },
    ke: Object.fromEntries(steps.map(({ ke }) => [ke, {}])),
    derived: {
      steps: [...new Map(steps.map((step) => [JSON.stringify(step), step])).values()],
      absent: 'perkara.tak_bisa_ditarik',
      find: (perkara, act) =>
        findLast(kind, perkara)
          .filter((step) => undoable.has(step) && isOn(step, act.luar) && hasPart(act, step))
          .map((step) => reverse(step, perkara.status)),
    },
    blocked(perkara, act) {
      const { tindakan, ke } = lastOf(perkara)
      if (!startsOf({ jalur: perkara.jalur, ke }).includes(perkara.status)) return 'perkara.di_daftar'
      return actOf.get(tindakan)?.blocked?.(perkara, act, ke) ?? null
    },
    check: checkTakeBack,
    async write(act, cases) {
      for (const [tindakan, same] of Map.groupBy(cases, ({ perkara }) => lastOf(perkara).tindakan)) {
        const undone = actOf.get(tindakan)
        const list = same.map(({ perkara }) => perkara)
        await undone?.restore?.(act, list)
        for (const perkara of list)
          await retractNotices(act, perkara, undone?.kabar ?? kind.kabar?.[lastOf(perkara).ke])
      }
      // a later step that is hidden from this officer falls too, so its notice is wrong
      const followed = cases.filter(({ perkara }) => perkara.urutan_standing !== lastOf(perkara).urutan)
      for (const tindakan of listHiddenActs(act))
        for (const { perkara } of followed) await enqueueRetraction(act, perkara, actOf.get(tindakan)?.kabar)
    },
  })
  return [takeBack]
}

/** The statuses to which the system passes a case on by itself, outside any list. Nobody has built on the step there. */
function findPassedTo(
  kind: Kind,
  actOf: ReadonlyMap<string, CaseAct>,
  { jalur, ke }: Pick<Step, 'jalur' | 'ke'>,
): string[] {
  return (kind.passing ?? [])
    .filter((tindakan) => !actOf.get(tindakan)?.through)
    .flatMap((tindakan) => kind.find(tindakan, jalur, ke))
    .filter(({ syarat }) => syarat !== 'kembali')
    .map((step) => step.ke)
}

/** No window binds a take-back, and the conditions on the order of steps are those of the step that it undoes. */
function reverse(step: Step, dari: string): Step {
  const syarat = step.syarat === 'sekali' || step.syarat === 'kembali' ? '' : step.syarat
  return { ...step, tindakan: TAKE_BACK, dari, ke: step.dari, jendela: '', beralasan: 'kata', syarat }
}

/** The row of the step table by which the last step was taken. */
function findLast(kind: Kind, { jalur, last }: Perkara): readonly Step[] {
  if (!last) return []
  return kind
    .find(last.tindakan, jalur, last.dari)
    .filter(({ ke, peran, kelas }) => ke === last.ke && peran === last.peran && kelas === last.kelas)
}

function hasPart({ actor, pencatatan }: Act, step: Step): boolean {
  if (step.peran === 'luar') return pencatatan !== undefined || RECORDERS.includes(actor.peran)
  return actor.petugas_id !== null && [step.peran, step.peran_kedua].includes(actor.peran)
}

/** The step that a take-back undoes. */
function lastOf({ last }: Pick<Perkara, 'last'>): LastStep {
  if (!last) throw new Error('a case without a step')
  return last
}

async function checkTakeBack(act: Act, { perkara, input }: TakenBack): Promise<void> {
  // the schema can't demand it: the first of two officers sends no reason
  if (input.sebab_ditarik === undefined)
    throw new Problem('masukan.tidak_sah', {}, undefined, { sebab_ditarik: 'galat.required' })
  if (await hasLaterCase(act, perkara)) throw new Problem('perkara.sudah_dilanjutkan')
  if (perkara.tenggat === null && (await isGone(act, perkara))) throw new Problem('perkara.orang_berubah')
}

/** An appeal against the step; or, after a step that ended a request, a new request in its place. A referral for a NIK is neither. */
async function hasLaterCase({ tx }: Act, perkara: Perkara): Promise<boolean> {
  const { perkara_id, akar_id, jenis, individu_id, tenggat, kode_kabkota } = perkara
  const { waktu } = lastOf(perkara)
  const { rows: children } = await sql`
    select from perkara where akar_id = ${perkara_id} and akar_id <> perkara_id and kode_kabkota = ${kode_kabkota}
      and jenis <> 'rujukan' and status <> 'ditarik' and created_at >= ${waktu}::timestamptz limit 1`.execute(
    tx,
  )
  if (children.length > 0) return true
  if (tenggat !== null || individu_id === null || akar_id !== perkara_id || !REQUESTS.includes(jenis))
    return false
  const { rows: newer } = await sql`
    select from perkara where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and jenis = ${jenis}
      and status <> 'ditarik' and created_at > ${waktu}::timestamptz limit 1`.execute(tx)
  return newer.length > 0
}

/** Kinds in which a person's new case stands in for the one that ended. In the others it is another matter, or a key refuses it. */
const REQUESTS: readonly string[] = ['usulan', 'pbi', 'rujukan', 'perbaikan']

/** No case opens again for somebody who has died, moved away or was recorded by mistake. */
async function isGone({ tx }: Act, { individu_id }: Perkara): Promise<boolean> {
  if (individu_id === null) return false
  const { rows } = await sql`
    select from individu where individu_id = ${individu_id} and ${inRegency(tx)} and status_hidup <> 'hidup'`.execute(
    tx,
  )
  return rows.length > 0
}

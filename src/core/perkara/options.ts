import type { Act } from '../../platform/audit/act.ts'
import { isVillageRegister, type Pihak } from '../../platform/db/installation/pihak.ts'
import { Problem, type ProblemCode } from '../../platform/lib/problem.ts'
import type { CaseAct } from './act.ts'
import type { LastStep, Perkara } from './perkara-store.ts'
import { TAKE_BACK } from './undo/standing.ts'
import { isOn, RECORDERS, type Step } from './steps.ts'
import { TYPIST, isOpenToTypist } from './typist.ts'
import { listVillageActRoles } from '../petugas/village-preset.ts'

/** A possible next step for a case, and why this officer can't take it now. */
export interface Option {
  act: CaseAct
  step: Step
  /** `<act>.<outcome>`: the value in a form, and the key of its text. */
  langkah: string
  /** This officer only initials the step; another one completes it. */
  isParaf: boolean
  /** It is the step of an outside party: this officer prepares its record, and a head confirms it. */
  isPreparing: boolean
  /** Optional fields that its form leaves out. */
  unasked?: readonly string[]
  /** For a take-back: the step that it undoes. */
  undone?: LastStep
  problem: Problem | null
}

/**
 * The possible next steps of a case, and which of them this officer can take. This is the only place that decides it:
 * the case page and the API show it, and each act checks it again after locking the case.
 */
export function findOptions(act: Act, perkara: Perkara, acts: readonly CaseAct[]): Option[] {
  return acts.flatMap((declared) => {
    if (declared.applies?.(perkara) === false || isClosedInVillage(act, declared)) return []
    const only = declared.follow?.(perkara)
    const here =
      declared.derived?.find(perkara, act) ??
      declared.kind.find(declared.tindakan, perkara.jalur, perkara.status)
    const steps = here
      .filter((step) => isOn(step, act.luar) && (!declared.follow || step.ke === only))
      .map((step) => afterTakeBack(perkara, step))
    // Several rows may lead to the same outcome for other roles or windows. Use the one that this officer can take.
    return [...Map.groupBy(steps, (step) => step.ke).values()].flatMap((rows) => {
      const { peran } = takerOf(act, rows)
      const own = [
        ...rows.filter((step) => step.peran === peran || step.peran_kedua === peran),
        ...rows.filter((step) => isRecordedBy(act, declared, step)),
      ]
      const options = (own.length > 0 ? own : rows.slice(0, 1)).map((step) =>
        optionOf(act, perkara, declared, step),
      )
      return options.find(({ problem }) => problem === null) ?? options.slice(0, 1)
    })
  })
}

/** The keys of `kembali` and `sekali` count rows, also those that were taken back. There the step is stored without them. */
function afterTakeBack(
  { urutan, urutan_standing = urutan, langkah_ditarik, langkah_saya }: Perkara,
  step: Step,
): Step {
  if (step.syarat === 'kembali' && urutan_standing < urutan) return { ...step, syarat: 'pulih' }
  const isRepeated = langkah_ditarik?.includes(step.tindakan) && !langkah_saya.includes(step.tindakan)
  return step.syarat === 'sekali' && isRepeated ? { ...step, syarat: 'ulang' } : step
}

/** Who takes one of these steps: the outside party if the act carries its record, otherwise the actor. */
export function takerOf(
  { actor, pencatatan }: Act,
  steps: readonly Step[],
): Pick<Act['actor'], 'peran' | 'petugas_id' | 'dasar'> {
  const isRecorded = steps.some(({ peran, kelas }) => peran === 'luar' && kelas === pencatatan?.pihak)
  return isRecorded ? { peran: 'luar', petugas_id: null } : actor
}

function optionOf(act: Act, perkara: Perkara, declared: CaseAct, step: Step): Option {
  const isParaf = isInitials(act, perkara, step)
  const isRecord = !isParaf && isRecordedBy(act, declared, step)
  const problem = isRecord
    ? findRecordProblem(act, perkara, declared, step)
    : findProblem(act, perkara, declared, step, isParaf)
  const isPreparing = isRecord && act.actor.peran === 'verifikator'
  const option = {
    act: declared,
    step,
    langkah: `${step.tindakan}.${step.ke}`,
    isParaf,
    isPreparing,
    unasked: declared.unasked?.(perkara, act) ?? [],
    problem,
  }
  return step.tindakan === TAKE_BACK && perkara.last ? { ...option, undone: perkara.last } : option
}

/** Whether this officer is one of the two who record this step for one case, and has not confirmed a record yet. */
function isRecordedBy({ actor, pencatatan }: Act, { through }: CaseAct, step: Step): boolean {
  return step.peran === 'luar' && !through && !pencatatan && RECORDERS.includes(actor.peran)
}

/** A record is judged as the party's own step would be. Classes don't count, because recording judges nothing. */
function findRecordProblem(act: Act, perkara: Perkara, declared: CaseAct, step: Step): Problem | null {
  const { tindakan } = step
  if (tugasFor(act, perkara, step) === undefined) return new Problem('perkara.wilayah_lain', { tindakan })
  if (act.actor.isUnconfirmed) return new Problem('petugas.belum_diakui', { tindakan })
  const pencatatan = { pencatatan_id: '', pihak: step.kelas as Pihak }
  const problem = findProblem({ ...act, pencatatan }, perkara, declared, step, false)
  if (problem || act.actor.peran === 'verifikator') return problem
  return new Problem('perkara.belum_disiapkan', { tindakan })
}

/**
 * Whether this officer only initials the step or completes it. When both officers have the same role, the first one
 * initials.
 */
function isInitials({ actor }: Act, perkara: Perkara, step: Step): boolean {
  if (step.peran_kedua !== actor.peran) return false
  if (step.peran !== actor.peran) return true
  const kelas = perkara.pelaku[actor.petugas_id ?? '']
  return kelas === undefined
    ? findParaf(perkara, step, actor.petugas_id) === undefined
    : kelas === step.kelas_kedua
}

function findProblem(
  act: Act,
  perkara: Perkara,
  declared: CaseAct,
  step: Step,
  isParaf: boolean,
): Problem | null {
  const { petugas_id, peran } = takerOf(act, [step])
  const no = (code: ProblemCode, data: Readonly<Record<string, string>> = {}) =>
    new Problem(code, { tindakan: step.tindakan, ...data })
  if (step.peran !== peran && !isParaf) return no('perkara.peran_lain', { peran: step.peran })
  if (petugas_id !== null) {
    const conflict = findConflict(act, perkara, step, isParaf)
    if (conflict) return no(conflict)
  }
  if (step.jendela !== '' && !findOpen(perkara, step))
    return no('perkara.jendela_tutup', { jendela: step.jendela })
  const code = declared.blocked?.(perkara, act, step.ke)
  if (code) return no(code)
  if (step.peran_kedua !== '' && !isParaf && !findParaf(perkara, step, petugas_id))
    return no('perkara.tanpa_paraf', { peran: step.peran_kedua })
  return null
}

type Officer = Pick<Act['actor'], 'petugas_id' | 'tugas' | 'isUnconfirmed'>

/** Why this human can't have this part in a step on any day: their region, their account, or what they have done. */
export function findConflict(
  { actor }: { actor: Officer },
  perkara: Pick<Perkara, 'kode_desa' | 'pelaku' | 'langkah_saya'>,
  step: Step,
  isParaf: boolean,
): ProblemCode | null {
  if (tugasFor({ actor }, perkara, step) === undefined) return 'perkara.wilayah_lain'
  if (actor.isUnconfirmed && needsConfirmedAccount(step)) return 'petugas.belum_diakui'
  const [peran, kelas] = isParaf ? [step.peran_kedua, step.kelas_kedua] : [step.peran, step.kelas]
  const held = perkara.pelaku[actor.petugas_id ?? ''] ?? kelas
  const isFree = held === TYPIST ? kelas === 'pengisi' || isOpenToTypist(peran, kelas) : held === kelas
  if (!isFree) return 'perkara.orang_sama'
  return step.syarat === 'sekali' && perkara.langkah_saya.includes(step.tindakan)
    ? 'perkara.orang_sama'
    : null
}

/** Anybody can fill in a form, also without an account. */
export function needsConfirmedAccount({ kelas, kelas_kedua }: Step): boolean {
  return kelas !== 'pengisi' || kelas_kedua !== ''
}

/**
 * The officer's appointment that allows the step: it must cover the village, or for `desa_lain` be in another place.
 */
export function tugasFor(
  { actor }: { actor: Officer },
  { kode_desa }: Pick<Perkara, 'kode_desa'>,
  { syarat }: Pick<Step, 'syarat'>,
): string | undefined {
  if (syarat === 'desa_lain') return actor.tugas.find((kode) => kode !== kode_desa)
  return actor.tugas.find((kode) => kode_desa.startsWith(kode))
}

/** Today's open window for this step, in the month of the case. */
export function findOpen({ jendela, periode }: Perkara, step: Step) {
  return jendela.find((open) => open.jendela === step.jendela && open.periode === periode)
}

/** The initials that another officer gave for this step since the last change of the case. */
export function findParaf(perkara: Perkara, { tindakan }: Step, petugas_id: string | null) {
  return perkara.paraf.find((row) => row.tindakan === tindakan && row.petugas_id !== petugas_id)
}

/** The system's steps, and those that another act takes for an officer, stay possible. */
function isClosedInVillage(act: Act, declared: CaseAct): boolean {
  const isOwnStep = act.actor.petugas_id !== null && !declared.begin && !declared.through
  return isVillageRegister(act) && isOwnStep && listVillageActRoles(act.actor, declared.tindakan).length === 0
}

import type { TProperties, TSchema } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { type Pihak, PIHAK_OF } from '../../platform/db/installation/pihak.ts'
import type { KodeKabar } from '../kabar/kabar.ts'
import type { WindowedKegiatan } from '../periode/periode.ts'
import type { PeranPetugas } from '../petugas/petugas.ts'
import type { CitizenPage } from './citizen/citizen.ts'
import type { DueRule } from './due.ts'
import type { WorkCost } from '../work/cost.ts'

/**
 * Who acts on cases. `pembuat` created the case; `subjek` is the person whom it is about, if somebody else created
 * it. `luar` is a party that is not on this installation: its class names the party, and two officers record its step.
 */
export type Peran = 'pembuat' | 'subjek' | 'sistem' | 'luar' | PeranPetugas

/** What a step must give to the person: a reason from the catalogue, a text, or both. */
type ReasonNeeded = '' | 'alasan' | 'kata' | 'alasan+kata'

/**
 * `sekali`: an officer can take this step only once per case. `kembali`: the case returns to its previous status.
 * `desa_lain`: only for an officer of another village.
 */
type Requirement = '' | 'sekali' | 'kembali' | 'desa_lain'

/**
 * Roles with their class, which is the kind of work that the person does. One person can have only one class on a
 * case and its related cases; typist.ts has the one exception.
 */
type ByRole = { readonly [P in Peran]?: P extends 'luar' ? Pihak : string }

/** One line of a step table: the old statuses, the act, the roles that can do it, and the new statuses. */
export interface Row {
  readonly dari: readonly string[]
  readonly tindakan: string
  readonly oleh: ByRole
  readonly ke: Readonly<Record<string, ReasonNeeded>>
  /** Only for these branches; without it, for every branch of the kind. */
  readonly jalur?: readonly string[]
  /** The window that must be open. */
  readonly jendela?: WindowedKegiatan
  /** The role that must initial the act before it is done. */
  readonly kedua?: ByRole
  readonly syarat?: Requirement
  /** Only while this party is not on the installation. Such a row has no other `syarat`. */
  readonly tanpa?: Pihak
  /** Only while this party is on the installation. The steps of its own roles need not say so. */
  readonly dengan?: Pihak
}
export type StepTable = readonly Row[]

/** One step without lists: a row of the reference table `alur`. It is copied into each peristiwa. */
export interface Step {
  jenis: string
  jalur: string
  dari: string
  tindakan: string
  ke: string
  peran: string
  kelas: string
  peran_kedua: string
  kelas_kedua: string
  jendela: WindowedKegiatan | ''
  beralasan: ReasonNeeded
  /** `pulih` and `ulang` stand for `kembali` and `sekali` after a take-back (migration 0080). */
  syarat: Requirement | 'pulih' | 'ulang' | `tanpa_${string}`
  /** Not stored: a step that was taken stays true when its party leaves. */
  dengan?: Pihak
}

type Statuses<S extends StepTable> = KeyOf<S[number]['ke']>

type StepCost = Pick<WorkCost, 'kind' | 'minutes'>

/** What one step at a desk costs for one family. `costOfTurn` adds what holds for all visits and second signatures. */
interface CaseWork extends StepCost {
  /** The statuses in which it differs. */
  statuses?: Readonly<Record<string, StepCost>>
  /** Statuses in which another party is awaited, so that the verifier has nothing to decide until the deadline is near. */
  awaiting?: readonly string[]
  /** Its cases never stand in the row of their person's family. */
  isPrivate?: true
}

interface KindSpec<S extends StepTable, D> {
  /** The branches for cases of this kind. */
  jalur: readonly string[]
  table: S
  /** When the next step is due, by status. A status that is missing here is final, except for an appeal. */
  tempo: { readonly [K in Statuses<S>]?: DueRule | Readonly<Record<string, DueRule>> }
  work: CaseWork
  /** Statuses that the person is notified about, with the code of the text. */
  kabar?: { readonly [K in Statuses<S>]?: KodeKabar }
  /** True for a case whose person has not been told of it yet, and so gets no notice of its steps. */
  isUntold?(perkara: { rinci?: unknown }): boolean
  /**
   * For a kind that the office works on by family (bundle.ts): the branches whose cases are grouped, and the acts that a page takes
   * on the whole family. Every other act is about one person.
   */
  family?: { readonly jalur: readonly string[]; readonly acts: readonly string[] }
  /** Acts that only carry a case along. They decide nothing, so the step before them can still be taken back. */
  passing?: readonly string[]
  /** Statuses that share one deadline: a step from one of them to another does not start it again. */
  sharedDue?: readonly string[]
  /**
   * Statuses in which the case must not trouble its person, because nobody has read it or it was found abusive. It stands on none of
   * their pages, also not among the openings of their data, and holds up no move.
   */
  quiet?: readonly string[]
  /** Whose key encrypts the texts: the person's, or the case's own. */
  subject: 'individu' | 'perkara'
  /** What a ticket opens; null for a kind without tickets. */
  citizen: CitizenPage<NoInfer<D>> | null
  /** Reads the data that only this kind has, for all cases at once. */
  details(act: Act, perkara_ids: readonly string[]): Promise<ReadonlyMap<string, D>>
  /** Runs after the steps of any act, also of the shared ones. */
  afterSteps?(act: Act, steps: readonly Stepped[]): Promise<void>
}

/** What a step changed in its case's row. */
export interface Stepped {
  perkara_id: string
  jalur: string
  kode_kabkota: string
  /** Null for the first step. */
  before: { status: string; individu_id: string | null } | null
  after: { status: string; individu_id: string | null }
}

export interface Kind<S extends StepTable = StepTable, D = unknown> extends KindSpec<S, D> {
  jenis: string
  steps: readonly Step[]
  /** The steps for an act, a branch and a status. */
  find(tindakan: string, jalur: string, dari: string): readonly Step[]
}

/**
 * Defines a kind of case: its branches, its step table, when steps are due, and how to read the data that only this
 * kind has.
 */
export function defineKind<const S extends StepTable, D>(jenis: string, spec: KindSpec<S, D>): Kind<S, D> {
  const steps = [...flatten(jenis, spec.jalur, spec.table)]
  const byPlace = Map.groupBy(steps, (step) => `${step.tindakan} ${step.jalur} ${step.dari}`)
  for (const alike of byPlace.values()) requireOneOutcome(alike)
  const find = (tindakan: string, jalur: string, dari: string) =>
    byPlace.get(`${tindakan} ${jalur} ${dari}`) ?? []
  const kind = { ...spec, jenis, steps, find }
  DEFINED.set(jenis, kind)
  return kind
}

/** `paraf` stores the act and the role, so with two outcomes the second officer could take one that the first never meant. */
function requireOneOutcome(steps: readonly Step[]): void {
  for (const { jenis, tindakan, peran_kedua, ke } of steps)
    if (peran_kedua !== '' && steps.some((other) => other.peran_kedua === peran_kedua && other.ke !== ke))
      throw new Error(
        `${jenis}/${tindakan} needs two officers, so each of its outcomes needs an act of its own.`,
      )
}

/** For shared code that knows only the `jenis` of a row, and comes before the kind in the import order. */
const DEFINED = new Map<string, Kind>()

export function findKind(jenis: string): Kind | undefined {
  return DEFINED.get(jenis)
}

export function listFamilyKinds(): Kind[] {
  return [...DEFINED.values()].filter(({ family }) => family)
}

/** The `jenis` of each kind with a citizen's page that passes the test. */
export function listCitizenKinds(test: (page: CitizenPage) => boolean): string[] {
  return [...DEFINED.values()].filter(({ citizen }) => citizen && test(citizen)).map(({ jenis }) => jenis)
}

/** `<jenis> <status>` for each status that a kind declares as `quiet`. */
export function listQuietStatuses(): string[] {
  return [...DEFINED.values()].flatMap(({ jenis, quiet = [] }) => quiet.map((status) => `${jenis} ${status}`))
}

/** Every combination that a table allows. */
function* flatten(jenis: string, branches: readonly string[], table: StepTable): Generator<Step> {
  for (const { tindakan, jendela = '', kedua = { '': '' }, dengan, ...row } of table)
    for (const jalur of row.jalur ?? branches)
      for (const dari of row.dari)
        for (const [peran, kelas] of Object.entries(row.oleh))
          for (const [peran_kedua, kelas_kedua] of Object.entries(kedua))
            for (const [ke, beralasan] of Object.entries(row.ke)) {
              const syarat = syaratOf(row, peran === 'luar' ? kelas : row.tanpa)
              // biome-ignore format: the columns of a row
              const step: Step = { jenis, jalur, dari, tindakan, ke, peran, kelas, peran_kedua, kelas_kedua, jendela, beralasan, syarat }
              yield dengan ? { ...step, dengan } : step
            }
}

function syaratOf({ syarat = '' }: Pick<Row, 'syarat'>, tanpa: string | undefined): Step['syarat'] {
  if (tanpa === undefined) return syarat
  if (syarat !== '') throw new Error(`a step without ${tanpa} can't also be ${syarat}`)
  return `tanpa_${tanpa}`
}

/** The party whose absence this step stands in for, or null. */
export function tanpaOf({ syarat }: Pick<Step, 'syarat'>): string | null {
  return syarat.startsWith('tanpa_') ? syarat.slice('tanpa_'.length) : null
}

/** Whether a step exists on an installation that does without these parties. */
export function isOn(step: Step, luar: readonly string[]): boolean {
  const tanpa = tanpaOf(step)
  if (tanpa !== null && !luar.includes(tanpa)) return false
  const needed = step.dengan ?? PIHAK_OF[step.peran]
  return needed === undefined || !luar.includes(needed)
}

/** The steps of a kind on an installation that does without these parties. */
export function stepsOn({ steps }: Pick<Kind, 'steps'>, luar: readonly string[]): Step[] {
  return steps.filter((step) => isOn(step, luar))
}

/** Who records what an outside party did: the first prepares it, the second confirms it. */
export const RECORDERS: readonly string[] = ['verifikator', 'kepala_opd']

/** The steps of an act that are recorded case by case. Those of whole lists come `through` an office act. */
export function recordedSteps(declared: Declared & { through?: string }): Step[] {
  return declared.through ? [] : stepsOfAct(declared).filter(({ peran }) => peran === 'luar')
}

interface Declared {
  kind: Kind
  tindakan: string
  derived?: { steps: readonly Step[] }
}

/** All steps of an act: its rows of the step table, or those that were derived for it. */
export function stepsOfAct({ kind, tindakan, derived }: Declared): readonly Step[] {
  return derived?.steps ?? kind.steps.filter((step) => step.tindakan === tindakan)
}

/** The names of all acts in a table. Each act needs a declaration. */
export type ActName<S extends StepTable> = S[number]['tindakan']

type RowOf<S extends StepTable, T> = Extract<S[number], { readonly tindakan: T }>
type KeyOf<U> = U extends unknown ? keyof U & string : never
type ValueOf<U, K extends PropertyKey> = U extends { readonly [P in K]: infer V } ? V : never

/** The outcomes of an act, from the table. */
export type Outcome<S extends StepTable, T> = KeyOf<RowOf<S, T>['ke']>

/** The fields for each outcome. Where the table requires a reason or a text, the fields must include them. */
export type OutcomeFields<S extends StepTable, T> = {
  readonly [K in Outcome<S, T>]: TProperties & Due<ValueOf<RowOf<S, T>['ke'], K>>
}
type Due<B> = 'alasan+kata' extends B
  ? Record<'alasan' | 'kata', TSchema>
  : 'alasan' extends B
    ? { alasan: TSchema }
    : 'kata' extends B
      ? { kata: TSchema }
      : unknown

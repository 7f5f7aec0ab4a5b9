import type { RawBuilder } from 'kysely'
import { type Static, type TObject, type TProperties, type TSchema, Type } from 'typebox'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import { isInReach, WorkerDown } from '../../platform/db/outage.ts'
import type { Pihak } from '../../platform/db/installation/pihak.ts'
import type { KodeKabar } from '../kabar/kabar.ts'
import { Problem, type ProblemCode } from '../../platform/lib/problem.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import { inSpan } from '../../platform/lib/span.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { requireTanda } from '../petugas/tanda-kunci.ts'
import { requireVillageSecond } from './approval/village-second.ts'
import { checkFileSizes } from './check-file-sizes.ts'
import { claimFiles } from './claim-files.ts'
import type { CaseCorrection, Correction } from './undo/correction.ts'
import { Bacaan } from './fields.ts'
import type { LookAbout, Section } from './look.ts'
import { type ActTable, keepReading, pinReading, withoutPinned, withSheet } from '../table/table-act.ts'
import { endUsul, findUsul, ownKabkota, proposeAct, type Usul, lockUsul } from './approval/usul-store.ts'
import { readOffice } from './read-input.ts'
import type { Begun, Perkara } from './perkara-store.ts'
import type { Roots } from './roots.ts'
import type { ActName, Kind, Outcome, OutcomeFields, Peran, Step, StepTable } from './steps.ts'
import type { Reading } from '../table/table-reading.ts'
import { takeAll, takeEach, type Verdict } from './take.ts'
import { claimAnswers, lockAnswers, requireAsProposed } from './approval/same-answers.ts'
import { type BarsSecond, type Before, requireConfirmed, requireSecond } from './approval/approval.ts'
import { HOLDABLE_ACTS } from './approval/held-steps.ts'
import type { SheetResults } from '../table/sheet-results.ts'

/**
 * Which case, which act, and the new status. The caller chooses the act's id: an act sent twice with one id is done
 * once.
 */
export interface CaseInput {
  perkara_id: string
  peristiwa_id: string
  ke: string
  /** The last step that the caller has seen. If the case has changed since, the act fails and nothing is done. */
  urutan?: number
  /** The record that the step refers to: a visit, a meeting, a batch, an answer of the registry. */
  acuan?: string
  /** The month that the case belongs to from now on. */
  periode?: string
  /** The person whom the case is about, if not known before. */
  individu_id?: string
}
export interface Case<P = Perkara, I = CaseInput> {
  perkara: P
  input: I
}

interface Rules<P, I, R> {
  /** Only for acts that start from `belum_ada`: the data of the new case. */
  begin?(act: Act, input: I, roots: Roots): Begun | Promise<Begun>
  /** False for a case that never has this act, although its branch does. Pages then say nothing of it. */
  applies?(perkara: P): boolean
  /** Optional fields that this case's form does not ask. */
  unasked?(perkara: P, act: Act): readonly string[]
  /** The new status when nobody chooses one, for example the status before the last step. */
  follow?(perkara: P): string | undefined
  /** The record that the step refers to, when it follows from the case or the input. */
  refer?(perkara: P, input: I): string | null
  /**
   * Why this case can't have this act, or this outcome `ke` of it, yet. Pages show it instead of the form, and the act
   * checks it again. The take-back of its step asks it too.
   */
  blocked?(perkara: P, act: Act, ke: string): ProblemCode | null
  /**
   * Checks whom an officer names by an id, through a page or the API; other acts know whom they mean. Throws a Problem.
   */
  admit?(act: Act, input: I): Promise<void>
  /** Checks the input for one case and throws a Problem. Writes nothing. */
  check?(act: Act, one: Case<P, I>): Promise<void> | void
  /**
   * Asked after `check`: why the step must wait until its person has been met. A page shows that; a program's step is
   * held (held-steps.ts).
   */
  waitsFor?(act: Act, one: Case<P, I>): Promise<ProblemCode | null>
  /** Writes the rows of this step for all cases that passed the checks. A Problem here rolls all of them back. */
  write?(act: Act, cases: readonly Case<P, I>[]): Promise<void>
  /**
   * For an act that is corrected by `takeBack`: undoes what `write` changed outside the case's own row and its history. The cases are
   * as they were before the take-back. Throws perkara.sudah_dilanjutkan when something was built on the step.
   */
  restore?(act: Act, cases: readonly P[]): Promise<void>
  /** The results for the caller, in the order of the cases. A retry gets the same results. */
  hand?(act: Act, cases: readonly Case<P, I>[]): Promise<readonly R[]>
}

/** The input from a page or the API: the fields that apply to all cases, and the cases. */
export interface Sent {
  peristiwa_id?: string
  perkara?: readonly Partial<CaseInput>[]
}

/** Any act, as pages and the API see it. */
export interface AnyAct {
  readonly tindakan: string
  /** `perkara` or another subject: the first part of the act's address. */
  readonly noun: string
  /** Fields for every outcome. With many cases they are asked only once. */
  readonly fields: TProperties
  /** Fields for each case, by outcome. The step table defines the outcomes. */
  readonly ke: Readonly<Record<string, TProperties>>
  readonly hands?: TSchema
  /** Every act that an officer takes through a door of its own has one; `test/flow/corrections.test.ts` checks it. */
  readonly correction?: CaseCorrection
  /** Optional fields that its form requires. A program, or a form that lacks them, may leave them out. */
  readonly askedOnForm?: readonly string[]
  /** Officers with a passkey sign it. */
  readonly isSigned?: boolean
  /** For an act on a list that officers send: its rows as they were understood, shown before anything is done. `sheet` gets each row's result. */
  preview?(act: Act, sent: Sent, sheet?: SheetResults): Promise<readonly Section[]>
  /** What a signature covers besides the input, as a digest. For an officer who has no passkey. */
  digest?(act: Act, sent: Sent): Promise<string>
  /** For an act with a `table`: its field, and how the file that was sent is read; null when none was sent. */
  readonly sentTable?: { field: string; open(act: Act, sent: Sent): Promise<Reading | null> }
  /** Validates the input and runs the act. Returns a result for each case, in order. */
  call(act: Act, sent: Sent): Promise<Verdict[]>
}
export interface CaseAct extends AnyAct, Rules<Perkara, CaseInput, unknown> {
  readonly kind: Kind
  /**
   * Outcomes that may be given to many cases on one page or in one API call. Only outcomes in the person's favour.
   */
  readonly bulk?: readonly string[]
  /**
   * The office act that runs this one for a whole list, for example `pengesahan/freezeBatch`. It can't be called for
   * a single case.
   */
  readonly through?: string
  /** An optional act: officers can run it, but it puts no case into their work queue. */
  readonly aside?: boolean
  /** A condition on the case `p`: while it holds, the case waits for something else, and is not in this act's queue. */
  readonly rests?: (tx: Act['tx']) => RawBuilder<unknown>
  /** The same for the pages and their counts only, as when a batch stands for the case. The API still lists it. */
  readonly noTask?: (tx: Act['tx']) => RawBuilder<unknown>
  /** The notice to the person, in place of the new status's own. Null: the person knows already. */
  readonly kabar?: KodeKabar | null
  /** `batch`: one audit entry holds the hash of all steps, and the caller writes what the batch is. */
  readonly audit?: 'case' | 'batch'
  /** For an act that follows from the declarations of others, and so has no rows in the step table. */
  readonly derived?: Derived
  /** The person hears nothing of it, so a program's step is taken, and `waitsFor` holds the second officer's. */
  readonly onlyProposes?: true
  /** The case stays as it is: only the act's `write` runs. */
  readonly writesNoStep?: true
}

interface Derived {
  readonly steps: readonly Step[]
  /** Those of its steps in which this actor has a part on this case. */
  find(perkara: Perkara, act: Act): readonly Step[]
  /** The answer to a call when there is none. */
  readonly absent: ProblemCode
}

/** The input for one case: only the fields of the chosen outcome. */
type InputOf<F, O> = { [K in keyof O]: CaseInput & { ke: K } & Fields<F> & Fields<O[K]> }[keyof O]
type Fields<F> = F extends TProperties ? Static<TObject<F>> : never

/** Declares an act on a case, next to its rule. Its page, API and tests are derived from this declaration. */
export function defineAct<
  S extends StepTable,
  D,
  const T extends ActName<S> & string,
  O extends OutcomeFields<S, T> & { [X in Exclude<keyof O, Outcome<S, T>>]: never },
  // oxlint-disable-next-line typescript/no-generated-empty-object-type -- an act without fields of its own
  F extends TProperties = Record<never, never>,
  R extends TSchema = TSchema,
>(
  kind: Kind<S, D>,
  tindakan: T,
  spec: { ke: O; fields?: F; bulk?: readonly (keyof O & string)[]; hands?: R } & Pick<
    CaseAct,
    'through' | 'aside' | 'rests' | 'noTask' | 'kabar' | 'audit' | 'correction' | 'onlyProposes'
  > &
    Rules<Perkara<D>, InputOf<F, O>, Static<R>>,
) {
  const declared = { ...withCall({ fields: {}, ...spec, tindakan, kind, noun: 'perkara' }), tindakan }
  /**
   * For imports, jobs and other acts, whose input comes from code. All or nothing: the first failure rolls everything
   * back.
   */
  const take = (act: Act, inputs: readonly InputOf<F, O>[]) => takeAll<Static<R>>(act, declared, inputs)
  return { ...declared, take }
}

/** Gives an act on cases its door for pages and the API. */
export function withCall(rules: Omit<CaseAct, 'call'>): CaseAct {
  const declared: CaseAct = {
    ...rules,
    call(act, { perkara = [], peristiwa_id, ...once }) {
      const idOf = ({ perkara_id = '' }: Partial<CaseInput>) =>
        peristiwa_id === undefined ? {} : { peristiwa_id: uuidFrom(peristiwa_id, perkara_id) }
      const inputs = perkara.map((one) => ({ ...idOf(one), ...once, ...one }))
      return takeEach(act, declared, inputs)
    },
  }
  if (rules.waitsFor) HOLDABLE_ACTS.set(rules.tindakan, declared)
  return declared
}

/** An act that is not about a case, as pages and the API see it. */
export interface OfficeAct extends AnyAct, Takers, Parties {
  /** Started from a link beside the thing that it is about, so the page has no button for it. */
  readonly isFromRow?: true
  readonly about?: LookAbout
  /** It decides many rows, which this field counts. The second officer reads the drawn ones, as a batch. */
  readonly countedBy?: string
  readonly approval?: Before
  readonly barsSecond?: BarsSecond
}

interface Takers {
  readonly oleh: readonly [Peran, ...Peran[]]
  /**
   * For acts that need two officers: the role of the first one, who proposes it. The second has a role in `oleh` and
   * must be another person.
   */
  readonly kedua?: Peran
}

interface Pair extends Required<Takers> {
  /** The region that a request is about. Of the first officer's appointments, the one that has it decides who reads the request. */
  placeOf?(act: Act, input: object): Promise<string | undefined>
}

/** How an office act depends on who is on the installation, and on who begins it. */
interface Parties {
  /** Further pairs of officers who may take it, each with a first role of its own. The second serves the first one's region. */
  readonly pairs?: readonly Pair[]
  /** It stands in for this party, and exists only while the party is not on the installation. */
  readonly pihak?: Pihak
  /** It exists only while this party is on the installation. */
  readonly dengan?: Pihak
  /** Who takes it while the party `tanpa` is not on the installation. */
  readonly instead?: Takers & { readonly tanpa: Pihak }
}

/** What the ministry decides, a head decides without it, proposed by a verifikator. */
export const BY_HEAD = { tanpa: 'kementerian', oleh: ['kepala_opd'], kedua: 'verifikator' } as const

/** Who takes an office act on an installation that does without these parties. `first`: when this role begins it. */
export function takersOf(declared: Takers & Parties, luar: readonly Pihak[], first?: string): Takers {
  const pair = declared.pairs?.find(({ kedua }) => kedua === first)
  if (pair) return pair
  return declared.instead && luar.includes(declared.instead.tanpa) ? declared.instead : declared
}

/** Why an office act does not exist on such an installation, or null. */
export function findAbsence({ pihak, dengan }: Parties, luar: readonly Pihak[]): ProblemCode | null {
  if (pihak && !luar.includes(pihak)) return 'perkara.pihak_hadir'
  return dengan && luar.includes(dengan) ? 'perkara.pihak_luar' : null
}

/** The first of two officers, as recorded in the second one's act. */
export interface Proposer {
  petugas_id: string
  tugas: string
  hari: string
}

interface OfficeSpec<F extends TProperties, R extends TSchema> extends Parties {
  oleh: readonly [Peran, ...Peran[]]
  kedua?: Peran
  approval?: Before
  /** For an act whose `run` refuses some second officers: the same rule, so that their inbox does not offer it. */
  barsSecond?: BarsSecond
  correction?: Exclude<Correction, 'takeBack'>
  isFromRow?: true
  about?: LookAbout
  askedOnForm?: readonly string[]
  countedBy?: string
  fields: F
  hands?: R
  /** The table that it takes. The act then has the field `bacaan`, and its page shows the sheet. */
  table?: ActTable<NoInfer<OfficeInput<F>>>
  /**
   * The act reaches far, so officers sign it with their passkey. Returns what they see but don't send, for example
   * the root of the list that they endorse; the signature covers this and the input.
   */
  tanda?: (act: Act, input: OfficeInput<F>) => Promise<JsonObject> | JsonObject
  /** As in AnyAct. Who signs sees the rows with what they sign, so `tanda` must refuse a wrong list too. */
  preview?: (act: Act, input: OfficeInput<F>, sheet?: SheetResults) => Promise<readonly Section[]>
  /** Checks what the first of two officers proposes and throws a Problem. `run` must check it again. */
  check?: (act: Act, input: OfficeInput<F>) => Promise<void>
  /** `run` calls a function with its owner's rights, which Citus refuses once the transaction has written. */
  isClaimedLast?: true
  run: (act: Act, input: OfficeInput<F>, first: Proposer | null) => Promise<Static<R> | void>
}

/** Declares an act that is not about a case but about a quota, a signatory, an officer or a batch. */
export function defineOfficeAct<F extends TProperties, R extends TSchema = TSchema>(
  noun: string,
  tindakan: string,
  declared: OfficeSpec<F, R>,
) {
  const { table, fields } = declared
  const spec = table ? { ...declared, fields: { ...fields, bacaan: Type.Optional(Bacaan) } } : declared
  const call: AnyAct['call'] = (act, sent) =>
    inSpan(`${noun}/${tindakan}`, () => callOffice(act, { ...spec, noun, tindakan }, sent))
  const inputOf = async (act: Act, sent: Sent) =>
    readSent<F>(act, spec, sent, await findProposed(act, tindakan, sent))
  const { preview, ...more } = spec
  const shown = preview && {
    preview: async (act: Act, sent: Sent, sheet?: SheetResults) =>
      preview(act, await inputOf(act, sent), sheet),
    digest: async (act: Act, sent: Sent) =>
      uuidFrom(JSON.stringify((await spec.tanda?.(act, await inputOf(act, sent))) ?? {})),
  }
  const opened = table && {
    sentTable: {
      field: table.field,
      open: async (act: Act, sent: Sent) => table.open(act, await inputOf(act, sent)),
    },
  }
  return { ...more, ...shown, ...opened, noun, tindakan, isSigned: spec.tanda !== undefined, ke: {}, call }
}

async function callOffice<F extends TProperties, R extends TSchema>(
  act: Act,
  spec: OfficeSpec<F, R> & { noun: string; tindakan: string },
  sent: Sent,
): Promise<Verdict[]> {
  const { noun, tindakan, table } = spec
  const requireSigned = async (input: OfficeInput<F>) => {
    if (spec.tanda) await requireTanda(act, { ...input, tindakan, ...(await spec.tanda(act, input)) })
  }
  // only the API's calls may wait
  const asOnPage = (input: OfficeInput<F>) => (table && act.mayWait ? withSheet(act, table, input) : input)
  const { peran } = act.actor
  const first = (spec.pairs && (await findProposed(act, tindakan, sent))?.peran) ?? peran
  const { oleh, kedua } = takersOf(spec, act.luar, first)
  const mayTake = oleh.some((one) => one === peran)
  const isSecondOnly = first === peran && spec.pairs?.some((pair) => pair.oleh.some((one) => one === peran))
  if (!mayTake && kedua !== peran && !isSecondOnly)
    throw new Problem('perkara.peran_lain', { peran: oleh[0] })
  const absence = findAbsence(spec, act.luar)
  if (absence) throw new Problem(absence)
  const proposed = kedua || spec.approval ? await lockProposed(act, { tindakan, kedua }, sent) : null
  if (kedua && !proposed) {
    // what the ministry has proposed may lie on a worker that is down
    if (kedua !== peran && !isInReach(act.tx, NASIONAL)) throw new WorkerDown()
    if (kedua !== peran) throw new Problem('perkara.tanpa_paraf', { peran: kedua })
    requireVillageSecond(act, tindakan, oleh)
    const input = await asOnPage(await readSent(act, spec, sent, null))
    await spec.check?.(act, input)
    await requireSigned(input)
    const place = await spec.pairs?.find((pair) => pair.kedua === peran)?.placeOf?.(act, input)
    await proposeAct(act, {
      noun,
      tindakan,
      place,
      input: table ? await pinReading(act, table, input) : input,
    })
    await claimFiles(act, spec.fields, input)
    return [{ perkara_id: '', status: 'diusulkan' }]
  }
  if (proposed?.petugas_id === act.actor.petugas_id && kedua === peran)
    return [{ perkara_id: '', status: 'diusulkan' }]
  if (proposed) requireSecond(act, proposed.petugas_id)
  if (proposed && spec.pairs) requireTugas(act, proposed.tugas)
  if (!mayTake) throw new Problem('perkara.peran_lain', { peran: oleh[0] })
  // an approval is used once; an act that hands something over finds its own result again
  if (proposed?.diambil_pada && !spec.hands) return []
  const given = await readSent(act, spec, sent, proposed)
  const input = proposed ? given : await asOnPage(given)
  await requireSigned(input)
  const answers = proposed ? null : { tindakan, input: given, kode_kabkota: ownKabkota(act) }
  if (answers) await (spec.isClaimedLast ? lockAnswers : claimAnswers)(act, answers)
  const hasil = await spec.run(proposed ? { ...act, isSeconded: true } : act, input, proposed)
  if (answers && spec.isClaimedLast) await claimAnswers(act, answers)
  if (table) await keepReading(act, table, input)
  await (proposed ? endUsul(act, proposed) : claimFiles(act, spec.fields, input))
  return hasil === undefined ? [] : [{ perkara_id: '', hasil }]
}

/** The request that is sent again or confirmed, unless it was ended or the input differs. Null for a new one. */
async function lockProposed(
  act: Act,
  { tindakan, kedua }: { tindakan: string; kedua: Peran | undefined },
  sent: Sent,
): Promise<Usul | null> {
  requireConfirmed(act)
  const proposed = await lockUsul(act, sent.peristiwa_id ?? '')
  if (proposed?.tindakan !== tindakan || proposed.perkara_id !== null) return null
  if (proposed.sebab_penolakan) throw new Problem('perkara.usul_ditolak')
  // a party has joined or left since it was proposed
  if (proposed.peran !== kedua) throw new Problem('perkara.tanpa_paraf', { peran: kedua ?? '' })
  requireAsProposed(withoutPinned(sent, proposed.isi), proposed.isi)
  return proposed
}

/** What was proposed, or else what is sent now. A proposal's files were taken when it was made. */
async function readSent<F extends TProperties>(
  act: Act,
  { fields }: { fields: F },
  sent: Sent,
  proposed: Pick<Usul, 'isi'> | null,
): Promise<OfficeInput<F>> {
  const input: OfficeInput<F> = readOffice(fields, proposed?.isi ?? sent)
  if (!proposed) await checkFileSizes(act, fields, input)
  return input
}

/** Takes an act of one officer for a page of its own, and returns what the act hands over. */
export async function takeHanded<R extends TSchema>(
  act: Act,
  declared: { call: AnyAct['call']; hands?: R },
  sent: Sent & JsonObject,
): Promise<Static<R>> {
  const [verdict] = await declared.call(act, sent)
  return verdict?.hasil as Static<R>
}

/** What the first of two officers sent under this id. */
async function findProposed(act: Act, tindakan: string, { peristiwa_id = '' }: Sent): Promise<Usul | null> {
  const found = await findUsul(act, peristiwa_id)
  return found?.tindakan === tindakan && found.perkara_id === null ? found : null
}

export type OfficeInput<F> = { peristiwa_id: string } & Fields<F>

/** One declaration for each act of the kind's step table, stored under the act's name. */
export type ActsOf<K extends Kind> = {
  readonly [T in ActName<K['table']>]: CaseAct & { readonly tindakan: T }
}

import { type TSchema, Type } from 'typebox'
import type { Act, ActDeps } from '../audit/act.ts'
import type { Actor } from '../db/transaction.ts'
import { Problem } from '../lib/problem.ts'
import type { AnyAct, CaseAct, OfficeAct } from '../perkara/act.ts'
import { Uuid } from '../perkara/fields.ts'
import type { FindChoices, LookCase, LookLines, LookNoun } from '../perkara/look.ts'
import type { RegistryDoor } from '../padan/registry-door.ts'
import type { Usul } from '../perkara/usul-store.ts'
import type { Kind, Step } from '../perkara/steps.ts'
import type { OfficeSection } from '../petugas/home.ts'
import type { WilayahList } from '../wilayah/wilayah.ts'
import type { Coach } from './frame.tsx'

/** Everything that the officers' pages and API are derived from, put together by src/main. */
export interface OfficeDeps extends ActDeps {
  acts: readonly AnyAct[]
  cases: Readonly<Record<string, LookCase>>
  /** What the queue of a kind tells about each case; without it only the code. */
  lines: Readonly<Record<string, LookLines>>
  nouns: Readonly<Record<string, LookNoun>>
  choices: Readonly<Record<string, FindChoices>>
  /** Pages other than the derived ones. */
  sections: readonly OfficeSection[]
  wilayah: WilayahList
  /** The civil registry, if this installation has one. */
  registry?: RegistryDoor
  /** Routes for other systems, as paths of the OpenAPI document. */
  others?: Readonly<Record<string, object>>
  /** Only in a practice register: the exercise that this officer is doing. */
  findCoach?: (actor: Actor) => Promise<Coach | null>
}

/** A kind of case with the acts that people can take on it. */
export interface KindOfCase {
  kind: Kind
  acts: readonly CaseAct[]
}

/** Kinds of case in the order of the acts. Acts that only the system takes are left out, because they have no page. */
export function kindsOf(acts: readonly AnyAct[]): KindOfCase[] {
  const own = acts.filter((act) => isCaseAct(act)).filter(isHuman)
  return [...Map.groupBy(own, ({ kind }) => kind)].map(([kind, list]) => ({ kind, acts: list }))
}

export function officeActsOf(acts: readonly AnyAct[]): OfficeAct[] {
  return acts.filter((act) => isOfficeAct(act))
}

function isCaseAct(act: AnyAct): act is CaseAct {
  return 'kind' in act
}

function isOfficeAct(act: AnyAct): act is OfficeAct {
  return 'oleh' in act
}

/** Does this role take part in an act, as the first or the second officer? */
export function hasPart(act: AnyAct, peran: string): boolean {
  if (isOfficeAct(act)) return act.oleh.some((one) => one === peran) || act.kedua === peran
  if (!isCaseAct(act)) return false
  return act.kind.steps.some(
    (step) => isStepOf(act, step) && (step.peran === peran || step.peran_kedua === peran),
  )
}

/** May this role only read the page of a noun? Then a section leads there. */
export function isReader(
  noun: string,
  { sections, acts }: Pick<OfficeDeps, 'sections' | 'acts'>,
  peran: string,
): boolean {
  const own = sections.filter(({ path }) => path.split('#')[0] === `/petugas/${noun}`)
  const isActor = officeActsOf(acts).some((act) => act.noun === noun && hasPart(act, peran))
  return !isActor && own.some((section) => section.peran.includes(peran))
}

const { pattern: UUID }: { pattern?: string; type: string } = Uuid

/** Throws sesi.peran_salah unless the officer's role takes part in the act, whatever they send. */
export function requirePart({ actor }: Act, declared: AnyAct): void {
  if (!hasPart(declared, actor.peran)) throw new Problem('sesi.peran_salah')
}

/**
 * Can its form be started without an existing thing? If the act needs the id of one, the officer starts from the page
 * of that thing.
 */
export function isTypable({ fields, ke }: AnyAct, { choices }: Pick<OfficeDeps, 'choices'>): boolean {
  return Object.entries({ ...fields, ...Object.values(ke)[0] }).every(
    ([name, schema]) => Type.IsOptional(schema) || !isUuid(schema) || name in choices,
  )
}

export function isUuid(schema: TSchema): boolean {
  return 'pattern' in schema && schema.pattern === UUID
}

/** Does this noun have its own page in the list of sections? */
export function hasOwnPage(noun: string, { sections }: Pick<OfficeDeps, 'sections'>): boolean {
  return sections.some(({ path }) => path === `/petugas/${noun}`)
}

/** Is the page of this noun made from its acts? */
export function isDerived(noun: string, { sections }: Pick<OfficeDeps, 'sections'>): boolean {
  const own = sections.find(({ path }) => path === `/petugas/${noun}`)
  return own === undefined || own.isDerived === true
}

/** May this officer be the second of two, and confirm what another one proposed? */
export function mayTake(
  { petugas_id, peran }: Pick<Actor, 'petugas_id' | 'peran'>,
  { tindakan, oleh }: OfficeAct,
  usul: Pick<Usul, 'tindakan' | 'petugas_id'>,
): boolean {
  const isOwn = usul.petugas_id === petugas_id
  return usul.tindakan === tindakan && !isOwn && oleh.some((one) => one === peran)
}

export function isStepOf({ tindakan }: CaseAct, step: Step): boolean {
  return step.tindakan === tindakan
}

/** Roles that are not officers: citizens have their own pages, and the system needs none. */
const OTHERS: readonly string[] = ['pembuat', 'subjek', 'sistem', 'luar']

function isHuman({ kind, tindakan, through }: CaseAct): boolean {
  return !through && kind.steps.some((step) => step.tindakan === tindakan && !OTHERS.includes(step.peran))
}

import { type TSchema, Type } from 'typebox'
import type { Act, ActDeps } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type AnyAct, type CaseAct, findAbsence, type OfficeAct } from '../../../core/perkara/act.ts'
import {
  hasPart,
  isCaseAct,
  isOffered,
  isOfficeAct,
  isOutside,
  rolesOf,
} from '../../../core/perkara/act-roles.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { FindChoices, LookCase, LookLines, LookNoun, Tone } from '../../../core/perkara/look.ts'
import type { OpenModel } from '../../../records/linkage/score-online.ts'
import type { RegistryDoor } from '../../../records/padan/dukcapil/registry-door.ts'
import { type Kind, stepsOfAct } from '../../../core/perkara/steps.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Coach } from './frame.tsx'
import { MOVED } from './moved.ts'
import type { Operation } from '../api/operations.ts'
import { createMemo } from '../../../platform/lib/memory/memoize.ts'
import type { Export } from '../../../core/export/define-export.ts'
import type { Work } from '../../../core/work/work.ts'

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
  work: readonly Work[]
  exports: readonly Export[]
  wilayah: WilayahList
  /** The linkage model. */
  padan: () => OpenModel
  /** The civil registry, if this installation has one. */
  registry?: RegistryDoor
  /** Routes for other systems, as paths of the OpenAPI document. */
  others?: Readonly<Record<string, object>>
  /** Keeps an operation of the API as released versions had it. */
  adapt: (operation: Operation) => Operation
  /** Only in a practice register: the exercise that this officer is doing. */
  findCoach?: (actor: Actor) => Promise<Coach | null>
  lookMachine?: () => Promise<MachineLine[]>
}

/** A check of backups, disks, jobs or an outside service, as `setara status` tells it. */
export interface MachineLine {
  title: string
  tag: string
  tone: Tone | ''
  text: string
}

/** A kind of case with the acts that people can take on it. */
export interface KindOfCase {
  kind: Kind
  acts: readonly CaseAct[]
}

const knownKinds = createMemo<readonly KindOfCase[]>()

/** Kinds of case in the order of the acts. Acts that only the system takes are left out, because they have no page. */
export function kindsOf(acts: readonly AnyAct[]): readonly KindOfCase[] {
  return knownKinds(acts, '', () => {
    const own = acts.filter((act) => isCaseAct(act)).filter(isHuman)
    return [...Map.groupBy(own, ({ kind }) => kind)].map(([kind, list]) => ({ kind, acts: list }))
  })
}

export function officeActsOf(acts: readonly AnyAct[]): OfficeAct[] {
  return acts.filter((act) => isOfficeAct(act))
}

/** The pages of this officer's role that have a use on this installation. */
export function sectionsOf(
  { actor, luar }: Act,
  { sections }: Pick<OfficeDeps, 'sections'>,
): OfficeSection[] {
  if (isOutside(actor.peran, luar) || actor.ditelaah) return []
  return sections.filter(
    ({ peran, tanpa, dengan }) =>
      peran.includes(actor.peran) && (!tanpa || luar.includes(tanpa)) && !(dengan && luar.includes(dengan)),
  )
}

/** May this role only read the page of a noun? Then a section leads there. */
export function isReader(noun: string, deps: Pick<OfficeDeps, 'sections' | 'acts'>, act: Act): boolean {
  const isActor = officeActsOf(deps.acts).some((one) => one.noun === noun && isOffered(one, act))
  return !isActor && sectionsOf(act, deps).some(({ path }) => path.split('#')[0] === `/petugas/${noun}`)
}

const { pattern: UUID }: { pattern?: string; type: string } = Uuid

/** Throws sesi.peran_salah unless the officer's role takes part in the act, whatever they send. */
export function requirePart({ actor, luar }: Act, declared: AnyAct): void {
  if (rolesOf(declared, luar).includes(actor.peran)) return
  const absence = isOfficeAct(declared) && hasPart(declared, actor.peran) && findAbsence(declared, luar)
  throw new Problem(absence || 'sesi.peran_salah')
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
  return own === undefined ? !(noun in MOVED) : own.isDerived === true
}

/** Roles that are not officers: citizens have their own pages, and the system needs none. */
const OTHERS: readonly string[] = ['pembuat', 'subjek', 'sistem']

function isHuman(act: CaseAct): boolean {
  return !act.through && stepsOfAct(act).some((step) => !OTHERS.includes(step.peran))
}

import { type TSchema, Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type AnyAct, type CaseAct, findAbsence, type OfficeAct } from '../act.ts'
import { hasPart, isCaseAct, isOffered, isOfficeAct, isOutside, rolesOf } from '../act-roles.ts'
import { Uuid } from '../fields.ts'
import type { FindChoices, LookNoun } from '../look.ts'
import { type Kind, stepsOfAct } from '../steps.ts'
import type { OfficeSection } from '../../petugas/home.ts'
import type { WilayahList } from '../../wilayah/wilayah.ts'
import { MOVED } from './moved.ts'
import { createMemo } from '../../../platform/lib/memory/memoize.ts'
import type { Work } from '../../work/work.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** What all features have declared for officers, and the regions. Put together by src/main. */
export interface Declared {
  acts: readonly AnyAct[]
  nouns: Readonly<Record<string, LookNoun>>
  choices: Readonly<Record<string, FindChoices>>
  /** Pages other than the derived ones. */
  sections: readonly OfficeSection[]
  work: readonly Work[]
  wilayah: WilayahList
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
export function sectionsOf({ actor, luar }: Act, { sections }: Pick<Declared, 'sections'>): OfficeSection[] {
  if (isOutside(actor.peran, luar) || actor.ditelaah || isVillageRegister({ luar })) return []
  return sections.filter(
    ({ peran, tanpa, dengan }) =>
      peran.includes(actor.peran) && (!tanpa || luar.includes(tanpa)) && !(dengan && luar.includes(dengan)),
  )
}

/** May this role only read the page of a noun? Then a section leads there. */
export function isReader(noun: string, deps: Pick<Declared, 'sections' | 'acts'>, act: Act): boolean {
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
export function isTypable({ fields, ke }: AnyAct, { choices }: Pick<Declared, 'choices'>): boolean {
  return Object.entries({ ...fields, ...Object.values(ke)[0] }).every(
    ([name, schema]) => Type.IsOptional(schema) || !isUuid(schema) || name in choices,
  )
}

export function isUuid(schema: TSchema): boolean {
  return 'pattern' in schema && schema.pattern === UUID
}

/** Does this noun have its own page in the list of sections? */
export function hasOwnPage(noun: string, { sections }: Pick<Declared, 'sections'>): boolean {
  return sections.some(({ path }) => path === `/petugas/${noun}`)
}

/** Is the page of this noun made from its acts? */
export function isDerived(noun: string, { sections }: Pick<Declared, 'sections'>): boolean {
  const own = sections.find(({ path }) => path === `/petugas/${noun}`)
  return own === undefined ? !(noun in MOVED) : own.isDerived === true
}

/** Roles that are not officers: citizens have their own pages, and the system needs none. */
const OTHERS: readonly string[] = ['pembuat', 'subjek', 'sistem']

function isHuman(act: CaseAct): boolean {
  return !act.through && stepsOfAct(act).some((step) => !OTHERS.includes(step.peran))
}

import { addPeriode } from '../../../src/core/periode/wib.ts'

export const PROGRAMS = ['BPNT', 'PKH'] as const
export type Program = (typeof PROGRAMS)[number]

export const HOME = '3201'
export const AWAY = '3301'
export const REGENCIES = [HOME, AWAY] as const

/** Somebody as the simulation has played them. Nothing here is read from the register. */
export interface Person {
  /** Unique in the register. */
  nama: string
  /** Their newest record: a move to another regency makes another. */
  individu_id: string
  nik: string | null
  jenis_kelamin: 'L' | 'P'
  tanggal_lahir: string
  hamil_sampai: string | null
  mulai_sekolah: number | null
  isDisabled: boolean
  isDead: boolean
  isSealed: boolean
  isAbroad?: true
  /** Of the family with which they were ranked. */
  desil: number
  family: Family
}

/** People who live together. It stays the same family when all of them move. */
export interface Family {
  kode_desa: string
  desil: number
  /** It has split off since the last list. */
  isNew: boolean
  /** The first list that its split has missed by waiting for the head. */
  waitsSince?: string
  /** Places that its members' way since the last list may have brought, beside those that it must have. */
  claims: Set<Program>
  /** The facts on which an officer has found that it qualifies. */
  reviewed: Set<string>
  /** The month from which a letter ends its Sembako. */
  excludedFrom?: string | undefined
}

/** A family's place in the last list. */
export interface Place {
  program: Program
  family: Family
  periode: string
  tempat_id?: string | undefined
  members: readonly Person[]
  /** Those for whom it has had the rate of a small child. */
  toddlers: readonly Person[]
  /** Null: nobody could be paid. */
  payee: Person | null
  jumlah: number | null
  /** What the bank's list pays for this month or quarter. */
  instalment?: number | null | undefined
}

/** A month of a place that no list has paid. */
export interface Debt {
  periode: string
  place: Place
  /** Rupiah a year that a confirmed change adds to a month which was paid. */
  rise?: number
  /** Of a backdated change: the first list that it missed. */
  waitsSince?: string
}

/** A family, and those into which it marries. No two stories share a person, so each is judged alone. */
export interface Story {
  title: string
  /** Ends each name. */
  surname: string
  /** The woman whom the story follows stands first. */
  people: Person[]
  /** A groom who has moved in without a note for the head. He takes no aid along when he leaves. */
  unseen?: Person | undefined
  /** The men who wait for a wedding, each in a family of his own. */
  suitors: Person[]
  /** The name of each record that its people have had. */
  records: Map<string, string>
  places: Place[]
  /** Places that a death or a letter has ended, each with its first month without aid. */
  ended: Debt[]
  debts: Debt[]
  /** The quarters in which a list has paid PKH, with the members of that time. */
  quarters: { quarter: string; members: readonly Person[] }[]
  /** Everybody as they were when the head last confirmed, with the months of the last event and of its confirmation. */
  confirmed: { people: ReadonlyMap<Person, Person>; changedIn: string; periode: string }
  /** What the head does about this month's differences. */
  verdict: 'confirm' | 'wait' | 'refuse'
  /** The month of the last event; '' before the first. */
  changedIn: string
  hasMoved?: true
  /** The last month in which some of its people left their regency. */
  leftIn?: string
  /** The case that ends a member's Sembako. */
  perkara_id?: string
  /** Takes the last event back. */
  undo?: () => Promise<void>
  diary: string[]
  faults: string[]
}

export const monthAt = (at: number): string => addPeriode('2026-11', at)
export const regencyOf = ({ kode_desa }: Pick<Family, 'kode_desa'>): string => kode_desa.slice(0, 4)
export const hasSealed = ({ people }: Story): boolean => people.some(({ isSealed }) => isSealed)
export const livingIn = ({ people }: Story): Person[] => people.filter(({ isDead }) => !isDead)
export const familiesOf = (story: Story): Family[] => [
  ...new Set(livingIn(story).map(({ family }) => family)),
]

export function membersOf(story: Story, family: Family): Person[] {
  return livingIn(story).filter((one) => one.family === family)
}

export function formatFamily(story: Story, family: Family): string {
  return `the family of ${membersOf(story, family)[0]?.nama}`
}

/** Full years on the first of the month. */
export function ageIn(periode: string, { tanggal_lahir }: Person): number {
  const years = Number(periode.slice(0, 4)) - Number(tanggal_lahir.slice(0, 4))
  return `${periode.slice(5)}-01` < tanggal_lahir.slice(5) ? years - 1 : years
}

export const isAdult = (periode: string, person: Person): boolean => ageIn(periode, person) >= 17

export function createFamily(kode_desa: string, desil: number): Family {
  return { kode_desa, desil, isNew: false, claims: new Set(), reviewed: new Set() }
}

export function placeOf(story: Story, family: Family, program: Program): Place {
  return {
    program,
    family,
    periode: '',
    members: membersOf(story, family),
    toddlers: [],
    payee: null,
    jumlah: null,
  }
}

export function copyPeople({ people }: Story): Map<Person, Person> {
  return new Map(people.map((one) => [one, { ...one }]))
}

/** Who was not born then counts as dead. */
export function resetPeople({ people }: Story, copies: ReadonlyMap<Person, Person>): void {
  for (const one of people) Object.assign(one, copies.get(one) ?? { isDead: true })
}

/** Notes a broken invariant where it happened in the story. One that lasts is noted once. */
export function noteFault(story: Story, fault: string): void {
  if (story.faults.includes(fault)) return
  story.faults.push(fault)
  story.diary.push(`  WRONG: ${fault}`)
}

import { addPeriode } from '../../../../src/core/periode/wib.ts'
import { type Family, familiesOf, membersOf, type Person, type Program, type Story } from '../story.ts'
import type { Area } from './areas.ts'
import type { Payment } from './payer.ts'
import type { PayingScript } from './scripts.ts'

/** A family as it was in one month. Its members are copies. */
export interface Home {
  family: Family
  aid: ReadonlySet<Program>
  members: readonly Person[]
}

/** By month. */
export type History = Map<string, readonly Home[]>

/** A story, with what became of its money. */
export interface Tale {
  story: Story
  script: PayingScript
  area: Area
  /** Wherever its people have lived, or will next month. */
  villages: Set<string>
  /** What the office knew when it made each list, and what has turned out to be so. */
  known: History
  truth: History
  payments: Payment[]
  /** The months of Sembako that she says she did not get. */
  complaints: string[]
  /** Its payer reports no Sembako before this month, and then one sum. */
  sumsIn?: string
  /** Months of Sembako that an administrator calls paid, and his file once he has sent it. */
  falseReport?: { months: readonly string[]; berkas_id?: string }
  /** A death that was recorded late. */
  death?: { person: Person; tanggal: string }
  /** A payee who has been sealed. */
  hiding?: Person
}

export function listHomes(story: Story): Home[] {
  return familiesOf(story).map((family) => ({
    family,
    aid: new Set(family.claims),
    members: membersOf(story, family).map((one) => ({ ...one })),
  }))
}

/** The families have been as they are today from this month on. */
export function correctSince({ story, truth }: Tale, first: string): void {
  for (const periode of truth.keys()) if (periode >= first) truth.set(periode, listHomes(story))
}

/** The first month of the period that has this month. */
export function periodOf(program: Program, periode: string): string {
  return program === 'BPNT' ? periode : addPeriode(periode, -((Number(periode.slice(5)) - 1) % 3))
}

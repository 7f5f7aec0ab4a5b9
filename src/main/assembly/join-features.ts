import type { AnyAct } from '../../core/perkara/act.ts'
import type { Feature, Job, KindWithActs } from '../../core/perkara/declare-feature.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { ACT_ORDER, JOB_ORDER, KIND_ORDER } from './order.ts'

type Declared = Omit<Feature, 'jobs' | 'routes' | 'officePages'>

interface Joined extends Required<Pick<Feature, 'nouns' | 'choices' | 'lines' | 'work' | 'exports'>> {
  kinds: readonly KindWithActs[]
  /** Those that are not about a case. */
  acts: readonly AnyAct[]
  menu: readonly OfficeSection[]
}

/** The entries of all features, sorted by order.ts. Throws when a key is declared twice. */
export function joinFeatures(features: readonly Declared[]): Joined {
  const kinds = features.flatMap((one) => one.kinds ?? []).sort(by(KIND_ORDER, ({ kind }) => kind.jenis))
  const acts = features.flatMap((one) => one.acts ?? []).sort(by(ACT_ORDER, ({ tindakan }) => tindakan))
  const menu = features.flatMap((one) => one.menu ?? [])
  requireOnce(
    'kind',
    kinds.map(({ kind }) => kind.jenis),
  )
  // without the noun: a proposal that waits for its second officer is found by the act's name alone
  requireOnce(
    'act',
    acts.map(({ tindakan }) => tindakan),
  )
  const work = features.flatMap((one) => one.work ?? [])
  requireOnce(
    'work',
    work.map(({ name }) => name),
  )
  const exports = features.flatMap((one) => one.exports ?? [])
  requireOnce(
    'export',
    exports.map(({ name }) => name),
  )
  requireOnce('menu entry', menu.flatMap(keysOfSection))
  return {
    kinds,
    acts,
    menu,
    work,
    exports,
    nouns: joinRecords(
      'noun',
      features.map((one) => one.nouns ?? {}),
    ),
    choices: joinRecords(
      'choice',
      features.map((one) => one.choices ?? {}),
    ),
    lines: joinRecords(
      'queue line',
      features.map((one) => one.lines ?? {}),
    ),
  }
}

/** All jobs, sorted by order.ts. Throws when a name is declared twice. */
export function joinJobs(lists: readonly Readonly<Record<string, Job>>[]): Record<string, Job> {
  const jobs = Object.entries(joinRecords('job', lists))
  return Object.fromEntries(jobs.sort(by(JOB_ORDER, ([nama]) => nama)))
}

function joinRecords<T>(what: string, records: readonly Readonly<Record<string, T>>[]): Record<string, T> {
  const entries = records.flatMap((one) => Object.entries(one))
  requireOnce(
    what,
    entries.map(([key]) => key),
  )
  return Object.fromEntries(entries)
}

/** One page may have several entries, for different roles or installations. */
function keysOfSection({ path, peran, tanpa, dengan }: OfficeSection): string[] {
  const where = `${tanpa ? ` without ${tanpa}` : ''}${dengan ? ` with ${dengan}` : ''}`
  return peran.map((one) => `${path} for ${one}${where}`)
}

function requireOnce(what: string, keys: readonly string[]): void {
  const twice = keys.find((key, n) => keys.indexOf(key) !== n)
  if (twice !== undefined)
    throw new Error(`The ${what} "${twice}" is declared twice. Rename or remove one in its feature.ts.`)
}

/** Compares entries by the place of their names in `order`. Unlisted names come last. */
function by<T>(order: readonly string[], nameOf: (entry: T) => string): (a: T, b: T) => number {
  const placeOf = (entry: T) => (order.includes(nameOf(entry)) ? order.indexOf(nameOf(entry)) : order.length)
  return (a, b) => placeOf(a) - placeOf(b)
}

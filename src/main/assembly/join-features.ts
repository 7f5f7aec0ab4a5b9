import type { AnyAct } from '../../core/perkara/act.ts'
import type { Feature, Job, KindWithActs } from '../../core/perkara/declare-feature.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'

type Declared = Omit<Feature, 'jobs' | 'routes' | 'officePages'>

interface Joined extends Required<Pick<Feature, 'nouns' | 'choices' | 'lines'>> {
  kinds: readonly KindWithActs[]
  /** Those that are not about a case. */
  acts: readonly AnyAct[]
  menu: readonly OfficeSection[]
}

/** The entries of all features, in the order of their ranks. Throws when a key is declared twice. */
export function joinFeatures(features: readonly Declared[]): Joined {
  const kinds = features.flatMap((one) => one.kinds ?? []).toSorted(byRank)
  const groups = features.flatMap((one) => one.acts ?? []).toSorted(byRank)
  const acts = groups.flatMap(({ list }) => list)
  const menu = features.flatMap((one) => one.menu ?? []).toSorted(byRank)
  requireOnce(
    'kind',
    kinds.map(({ kind }) => kind.jenis),
  )
  // without the noun: a proposal that waits for its second officer is found by the act's name alone
  requireOnce(
    'act',
    acts.map(({ tindakan }) => tindakan),
  )
  requireOnce('menu entry', menu.flatMap(keysOfSection))
  return {
    kinds,
    acts,
    menu,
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

/** All jobs, in the order of their ranks. Throws when a name is declared twice. */
export function joinJobs(lists: readonly Readonly<Record<string, Job>>[]): Record<string, Job> {
  const jobs = Object.entries(joinRecords('job', lists))
  return Object.fromEntries(jobs.toSorted(([, a], [, b]) => byRank(a, b)))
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

const LAST = Number.MAX_SAFE_INTEGER

function byRank(a: { rank?: number }, b: { rank?: number }): number {
  return (a.rank ?? LAST) - (b.rank ?? LAST)
}

import type { Span } from './share.ts'
import { SMALLEST } from './small-cells.ts'

/** Counts, by name, that add up to another. */
export interface Sum {
  total: string
  parts: readonly string[]
}

/** What a reader is told about a count. `shown`: its number, if its cell key gave it one by the usual step. */
export interface Told {
  name: string
  span: Span
  shown?: number | undefined
}

/** One end of what a count can be, with its proof. */
interface End {
  value: number
  told?: Told
  from?: readonly End[]
}

interface Count {
  low: End
  high: End
  keyed?: Told
  equations: Equation[]
}

interface Equation {
  total: Count
  parts: Count[]
}

/** More than any count. */
export const ANY = 2 ** 40
const [NONE, UNBOUNDED]: [End, End] = [{ value: 0 }, { value: ANY }]
/** Sums that contradict each other, as after corrected records, could narrow a count by one for a long time. */
const MOST_VISITS = 50

/**
 * Plays a reader who adds and subtracts intervals along the sums until nothing narrows (the shuttle algorithm of Buzzigoli and Giusti).
 * Returns each count that is then sure to lie between 1 and 9, with the facts that prove it. It sees no exact count.
 */
export function findExposed(facts: readonly Told[], sums: readonly Sum[]): Map<string, Set<Told>> {
  const counts = new Map<string, Count>()
  const rootOf = joinEqual(sums)
  const countOf = (any: string): Count => {
    const name = rootOf(any)
    const count = counts.get(name) ?? { low: NONE, high: UNBOUNDED, equations: [] }
    counts.set(name, count)
    return count
  }
  for (const told of facts) {
    const count = countOf(told.name)
    if (told.span[0] > count.low.value) count.low = { value: told.span[0], told }
    if (told.span[1] < count.high.value) count.high = { value: told.span[1], told }
    if (told.shown !== undefined) count.keyed = told
  }
  const equations = sums
    .filter(({ parts }) => parts.length !== 1)
    .flatMap((sum) => poolHidden(sum, (name) => countOf(name).low.value === 0))
    .map(({ total, parts }) => ({ total: countOf(total), parts: parts.map(countOf) }))
  for (const equation of equations) {
    for (const count of [equation.total, ...equation.parts]) count.equations.push(equation)
    compareKeys(equation)
  }
  const waiting = new Set(equations)
  let visits = MOST_VISITS * equations.length
  for (const equation of waiting) {
    waiting.delete(equation)
    if ((visits -= 1) < 0) break
    for (const count of narrow(equation)) for (const other of count.equations) waiting.add(other)
  }
  const exposed = [...counts].filter(([, { low, high }]) => low.value > 0 && high.value < SMALLEST)
  return new Map(exposed.map(([name, count]) => [name, listProof(count)]))
}

/** A sum of one part is that count under another name. */
function joinEqual(sums: readonly Sum[]): (name: string) => string {
  const same = new Map<string, string>()
  const rootOf = (name: string): string => {
    const next = same.get(name)
    return next === undefined ? name : rootOf(next)
  }
  for (const { total, parts } of sums)
    for (const part of parts.length === 1 ? parts : [])
      if (rootOf(total) !== rootOf(part)) same.set(rootOf(total), rootOf(part))
  return rootOf
}

/** The hidden parts together are a count to protect too. */
function poolHidden({ total, parts }: Sum, isHidden: (name: string) => boolean): Sum[] {
  const hidden = parts.filter(isHidden)
  if (hidden.length < 2 || hidden.length === parts.length) return [{ total, parts }]
  const pool = hidden.join('+')
  return [
    { total, parts: [...parts.filter((name) => !isHidden(name)), pool] },
    { total: pool, parts: hidden },
  ]
}

/** The same records get the same number, so a total with another number than one part has somebody in the other. */
function compareKeys({ total, parts }: Equation): void {
  if (parts.length !== 2 || !total.keyed) return
  for (const [at, { keyed }] of parts.entries()) {
    const other = parts[1 - at]
    if (keyed && keyed.shown !== total.keyed.shown && other?.low.value === 0)
      other.low = { value: 1, told: keyed, from: [{ value: 1, told: total.keyed }] }
  }
}

/** Returns the counts that it narrowed. */
function narrow({ total, parts }: Equation): Count[] {
  const narrowed: Count[] = []
  const offer = (count: Count, end: 'low' | 'high', value: number, from: () => End[]): void => {
    if (value < count.low.value || value > count.high.value || value === count[end].value) return
    if (value > ANY / 2) return
    count[end] = { value, from: from() }
    narrowed.push(count)
  }
  for (const [end, opposite] of ENDS) {
    const ends = parts.map((part) => part[end])
    const sum = ends.reduce((all, { value }) => all + value, 0)
    offer(total, end, sum, () => ends)
    const limit = total[opposite]
    for (const [at, part] of parts.entries())
      offer(part, opposite, limit.value - sum + part[end].value, () => ends.with(at, limit))
  }
  return narrowed
}

const ENDS = [
  ['low', 'high'],
  ['high', 'low'],
] as const

function listProof({ low, high }: Count): Set<Told> {
  const ends = new Set([low, high])
  for (const { from = [] } of ends) for (const end of from) ends.add(end)
  return new Set([...ends].flatMap(({ told }) => told ?? []))
}

import { sumBy } from '../../platform/lib/sum.ts'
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
  name: string
  low: End
  high: End
  keyed: Told | undefined
  equations: Equation[]
}

interface Equation {
  total: Count
  parts: Count[]
}

/** More than every count. */
export const ANY = 2 ** 40
const [NONE, UNBOUNDED]: [End, End] = [{ value: 0 }, { value: ANY }]
/** Sums that contradict each other, as after corrected records, could narrow a count by one for a long time. */
const MOST_VISITS = 50

/**
 * Plays a reader who adds and subtracts intervals along the sums until nothing narrows (the shuttle algorithm of Buzzigoli and Giusti).
 * Given facts, it returns each count that is then sure to lie between 1 and 9, with those that prove it. It sees no exact count.
 */
export function createReader(sums: readonly Sum[]): (facts: readonly Told[]) => Map<string, Set<Told>> {
  const rootOf = joinEqual(sums)
  const counts = new Map<string, Count>()
  const countOf = (alias: string): Count => {
    const name = rootOf(alias)
    const count = counts.get(name) ?? { name, low: NONE, high: UNBOUNDED, keyed: undefined, equations: [] }
    counts.set(name, count)
    return count
  }
  const given = sums
    .filter(({ parts }) => parts.length !== 1)
    .map(({ total, parts }) => ({ total: countOf(total), parts: parts.map(countOf) }))
  return (facts) => {
    for (const count of counts.values()) {
      count.low = NONE
      count.high = UNBOUNDED
      count.keyed = undefined
      count.equations = []
    }
    for (const told of facts) {
      const count = countOf(told.name)
      if (told.span[0] > count.low.value) count.low = { value: told.span[0], told }
      if (told.span[1] < count.high.value) count.high = { value: told.span[1], told }
      if (told.shown !== undefined) count.keyed = told
    }
    shuttle(given.flatMap((one) => (one.parts.length > 2 ? poolHidden(one, countOf) : one)))
    const exposed = [...counts.values()].filter(({ low, high }) => low.value > 0 && high.value < SMALLEST)
    return new Map(exposed.map((count) => [count.name, listProof(count)]))
  }
}

function shuttle(equations: readonly Equation[]): void {
  for (const equation of equations) {
    equation.total.equations.push(equation)
    for (const count of equation.parts) count.equations.push(equation)
    compareKeys(equation)
  }
  const waiting = new Set(equations)
  let visits = MOST_VISITS * equations.length
  for (const equation of waiting) {
    waiting.delete(equation)
    if ((visits -= 1) < 0) return
    narrow(equation, 'low', 'high', waiting)
    narrow(equation, 'high', 'low', waiting)
  }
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
function poolHidden({ total, parts }: Equation, countOf: (name: string) => Count): Equation[] {
  const hidden = parts.filter(({ low }) => low.value === 0)
  if (hidden.length < 2 || hidden.length === parts.length) return [{ total, parts }]
  const pool = countOf(hidden.map(({ name }) => name).join('+'))
  return [
    { total, parts: [...parts.filter(({ low }) => low.value > 0), pool] },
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

type Which = 'low' | 'high'

/** One end of the parts bounds that end of the total, and with the total the opposite end of each part. */
function narrow({ total, parts }: Equation, end: Which, opposite: Which, waiting: Set<Equation>): void {
  const sum = sumBy(parts, (part) => part[end].value)
  if (isNarrower(total, end, sum)) {
    total[end] = { value: sum, from: parts.map((part) => part[end]) }
    for (const other of total.equations) waiting.add(other)
  }
  const limit = total[opposite]
  for (const part of parts) {
    const value = limit.value - sum + part[end].value
    if (!isNarrower(part, opposite, value)) continue
    part[opposite] = { value, from: parts.map((one) => (one === part ? limit : one[end])) }
    for (const other of part.equations) waiting.add(other)
  }
}

function isNarrower(count: Count, end: Which, value: number): boolean {
  return (
    value >= count.low.value && value <= count.high.value && value !== count[end].value && value < ANY / 2
  )
}

function listProof({ low, high }: Count): Set<Told> {
  const ends = new Set([low, high])
  for (const { from = [] } of ends) for (const end of from) ends.add(end)
  return new Set([...ends].flatMap(({ told }) => told ?? []))
}

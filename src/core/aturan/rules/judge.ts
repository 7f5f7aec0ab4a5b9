import type { Waiting } from './facts.ts'
import type { Comparison, Constant, FactRef, Tree } from '../file/tree.ts'

/** Facts by name; null: not known. */
export type Row = Readonly<Record<string, Constant | readonly string[] | null>>

/** What is known about one person or family in a month. */
export interface Known {
  /** Left out when the question is about the whole family. */
  individu?: Row
  keluarga: Row
  hunian: Row
  /** The living members, one row each. */
  anggota: readonly Row[]
}

/** A fact that decided, with the row in which it stands. `value`: the programme that was looked for in a list. */
export interface Reason {
  ref: FactRef
  row: Row
  value?: string
}

/** Yes, no, or null: not known. `because`: what decided, or what is missing. */
export interface Judgement {
  value: boolean | null
  because: readonly Reason[]
}

/**
 * Judges a condition for one. What is missing decides nothing: whatever it turns out to be, a yes or no that was given
 * without it stays.
 */
export function judge(tree: Tree, known: Known): Judgement {
  switch (tree.kind) {
    case 'and':
    case 'or':
      return combine(
        tree.parts.map((part) => judge(part, known)),
        tree.kind === 'or',
      )
    case 'not': {
      const { value, because } = judge(tree.part, known)
      return { value: value === null ? null : !value, because }
    }
    case 'exists':
    case 'all': {
      const members = known.anggota.map((individu) => judge(tree.part, { ...known, individu }))
      // in the order in which SQL finds what is missing (rule-sql.ts)
      return combine(
        members.toSorted(
          (a, b) => Number(firstWaiting(a) > firstWaiting(b)) - Number(firstWaiting(a) < firstWaiting(b)),
        ),
        tree.kind === 'exists',
      )
    }
    case 'compare':
    case 'in':
    case 'has':
      return judgeFact(tree, known)
  }
}

/** The worklist of the first missing fact; '' when nothing is missing. */
export function firstWaiting({ value, because }: Judgement): Waiting | '' {
  return value === null ? (because[0]?.ref.fact.menunggu ?? '') : ''
}

/** One part with the value `decisive` is enough; then only that one is the reason. */
function combine(parts: readonly Judgement[], decisive: boolean): Judgement {
  const decided = parts.find(({ value }) => value === decisive)
  if (decided) return decided
  const missing = parts.filter(({ value }) => value === null)
  if (missing.length > 0) return { value: null, because: missing.flatMap(({ because }) => because) }
  return { value: !decisive, because: parts.flatMap(({ because }) => because) }
}

function judgeFact(tree: Extract<Tree, { ref: FactRef }>, known: Known): Judgement {
  const { ref } = tree
  const row = known[ref.subject] ?? {}
  const found = row[ref.name] ?? null
  if (tree.kind === 'has') {
    const isMissing = found === null && ref.fact.menunggu !== undefined
    const value = isMissing ? null : Array.isArray(found) && found.includes(tree.value)
    return { value, because: [{ ref, row, value: tree.value }] }
  }
  const answer = (op: Comparison, value: Constant) => compareFact(ref, row, op, value)
  const value =
    tree.kind === 'compare'
      ? answer(tree.op, tree.value)
      : combine(
          tree.values.map((one) => ({ value: answer('==', one), because: [] })),
          true,
        ).value
  return { value, because: [{ ref, row }] }
}

/** A number may be known only roughly, from its lowest to its highest possible value. */
function compareFact({ name, fact }: FactRef, row: Row, op: Comparison, value: Constant): boolean | null {
  const low = row[name] ?? null
  if (low === null) return null
  const high = fact.type === 'int' && fact.upTo !== undefined ? (row[fact.upTo] ?? low) : low
  if (op === '==' || op === '!=') {
    const isSame = low === value && high === value
    const isOther = low === high ? low !== value : Number(low) > Number(value) || Number(high) < Number(value)
    return isSame || isOther ? isSame === (op === '==') : null
  }
  const [first, last] = [low, high].map((one) => compareNumbers(Number(one), op, Number(value)))
  return first === last ? (first ?? null) : null
}

function compareNumbers(one: number, op: Exclude<Comparison, '==' | '!='>, other: number): boolean {
  switch (op) {
    case '<':
      return one < other
    case '<=':
      return one <= other
    case '>':
      return one > other
    case '>=':
      return one >= other
  }
}

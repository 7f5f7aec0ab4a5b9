import { sumBy } from '../../platform/lib/sum.ts'
import { minutesOf, WORK_KINDS, type WorkKind } from '../../core/work/cost.ts'
import { byDue, isLate } from '../../core/work/read-work.ts'
import type { Matter } from './matters.ts'

/** One task of the inbox: the matters of a family, or one that stands alone. The most urgent is first. */
export type Task = readonly [Matter, ...Matter[]]

/** The rows of the inbox: danger first, then by the earliest deadline. Opportunities are none of them. */
export function listInbox(matters: readonly Matter[]): Task[] {
  const sorted = matters.filter((one) => !isOpportunity(one)).sort(byUrgency)
  return groupMatters(sorted, rowOf)
}

/** The first matter of `listInbox`, without its sorting. */
export function findMostUrgent(matters: readonly Matter[]): Matter | undefined {
  let first: Matter | undefined
  for (const one of matters) if (!isOpportunity(one) && (!first || byUrgency(one, first) < 0)) first = one
  return first
}

function rowOf(matter: Matter): unknown {
  return matter.keluarga_id ?? matter
}

export function isOpportunity({ cost }: Pick<Matter, 'cost'>): boolean {
  return cost.class === 'opportunity'
}

function byUrgency(a: Matter, b: Matter): number {
  return Number(b.isUrgent) - Number(a.isUrgent) || byDue(a, b)
}

/** The groups, and the matters in each, keep their order. */
export function groupMatters(matters: readonly Matter[], keyOf: (one: Matter) => unknown): Task[] {
  return [...Map.groupBy(matters, keyOf).values()].filter(
    (group): group is [Matter, ...Matter[]] => group.length > 0,
  )
}

/** Each kind that has work, with the rows that its filter shows. */
export function listByKind(matters: readonly Matter[]): { kind: WorkKind; tasks: Task[] }[] {
  const byKind = Map.groupBy(matters, ({ cost }) => cost.kind)
  return WORK_KINDS.map((kind) => ({ kind, tasks: listInbox(byKind.get(kind) ?? []) })).filter(
    ({ tasks }) => tasks.length > 0,
  )
}

/** The length of `listInbox`, without its sorting. */
export function countTasks(matters: readonly Matter[]): number {
  return new Set(matters.filter((one) => !isOpportunity(one)).map(rowOf)).size
}

export function listLate(tasks: readonly Task[], now: Date): Task[] {
  return tasks.filter((task) => task.some((one) => isLate(one, now)))
}

/** By the declared minutes, which are assumptions. */
export function sumMinutes(tasks: readonly Task[]): number {
  return sumBy(tasks.flat(), (one) => minutesOf(one.cost, one))
}

import type { Act } from '../../platform/audit/act.ts'
import { withSettings } from '../../platform/db/citus.ts'

/** Under the row policies the planner expects a few rows where there are a million. So each kind of statement forbids what suits a few. */
const FORBIDDEN = {
  /** Joins of rows that were looked up. */
  hashed: ['enable_nestloop'],
  /** Joins and groups of whole tables. */
  whole: ['enable_nestloop', 'enable_mergejoin', 'enable_sort'],
  /** The first rows in the order of an index. */
  ordered: ['enable_sort'],
} as const

export function withPlanner<T>({ tx }: Act, kind: keyof typeof FORBIDDEN, fn: () => Promise<T>): Promise<T> {
  return withSettings(tx, Object.fromEntries(FORBIDDEN[kind].map((name) => [name, ['off', 'on']])), fn)
}

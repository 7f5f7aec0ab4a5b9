import type { Act } from '../../platform/audit/act.ts'
import { nameConstraint, problemOfDatabase } from '../../platform/db/constraint.ts'
import { withSavepoint } from '../../platform/db/session-connection.ts'
import { Problem } from '../../platform/lib/problem.ts'

/** Runs acts. When one refuses, their writes are undone, the transaction goes on, and the Problem is returned. */
export async function attempt<T>({ tx }: Act, run: () => Promise<T>): Promise<T | Problem> {
  try {
    return await withSavepoint(tx, run)
  } catch (error) {
    const problem = error instanceof Problem ? error : problemOfDatabase(nameConstraint(error))
    // a failure of the server says nothing about the work, which is judged again
    if (problem === null || problem.status >= 500) throw error
    return problem
  }
}

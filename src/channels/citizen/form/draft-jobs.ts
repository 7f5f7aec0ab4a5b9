import type { Actor } from '../../../platform/db/transaction.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { deleteOldDrafts } from './draft-store.ts'

export const DRAFTS_DELETE = 'isian.buang'

/**
 * Deletes forms that nobody changed for 180 days, with their data. They were never sent, so they are no cases;
 * nothing else is deleted.
 */
export async function deleteDrafts(deps: ActDeps, sistem: Actor): Promise<void> {
  await runAct(deps, sistem, deleteOldDrafts)
}

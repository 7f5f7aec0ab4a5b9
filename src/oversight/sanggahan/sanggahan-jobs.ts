import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { endAnswerTimes, followAll } from './follow-sanggahan.ts'

/** Moves objections that need no officer: followers of other objections, and those whose time to answer has ended. */
export async function continueSanggahan(setara: ActDeps, sistem: Actor): Promise<void> {
  await runAct(setara, sistem, endAnswerTimes)
  while ((await runAct(setara, sistem, followAll)) > 0);
}

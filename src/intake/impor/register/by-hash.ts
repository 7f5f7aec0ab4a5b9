import type { Act } from '../../../platform/audit/act.ts'
import { setLocal } from '../../../platform/db/citus.ts'

/**
 * For a transaction that joins all people of a register. Their rows may have no statistics yet, so the planner would expect
 * few of them and compare everybody with everybody.
 */
export async function joinByHash({ tx }: Act): Promise<void> {
  await setLocal(tx, { enable_nestloop: 'off', work_mem: '48MB' })
}

import { runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { listClientCases } from '../../../fieldwork/pendamping/client/client-store.ts'
import { listActivePendamping } from '../../../fieldwork/pendamping/client/give-consent.ts'
import { findPendampingRegencies } from '../../../fieldwork/pendamping/pendamping-jobs.ts'
import { runPendamping } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { isListedCase } from '../list/standing.ts'
import { type FollowDeps, noteClientAid, readConsented } from './follow-case.ts'

/** A list can't read each client's aid as her page does, so this reads those pages at night. */
export async function noteAllAid(deps: FollowDeps, sistem: Actor): Promise<void> {
  for (const kode_kabkota of await runAct(deps, sistem, findPendampingRegencies)) {
    const done = new Set<string>()
    for (const pendamping of await listActivePendamping(deps.db, kode_kabkota)) {
      const cases = await runPendamping(deps, pendamping, (act) => listClientCases(act, pendamping))
      for (const client of cases.filter(
        (one) => one.isHeard && isListedCase(one) && !done.has(one.perkara_id),
      )) {
        done.add(client.perkara_id)
        await noteClientAid(deps, client, await readConsented(deps, client))
      }
    }
  }
}

import type { ActDeps } from '../../../src/platform/audit/act.ts'
import { createCaseDesk } from '../../../src/channels/citizen/case/case-desk.ts'
import type { CaseDeps } from '../../../src/channels/citizen/case/case-routes.tsx'
import { openTicket } from '../../../src/administration/akses/ticket/holder.ts'
import {
  TICKET_LIMITS,
  TicketLock,
  type TicketLimits,
} from '../../../src/channels/citizen/case/access/ticket-lock.ts'
import { createSharedCountsForTest } from './shared-counts.ts'
import { CASE_ACTS } from '../../../src/main/assembly/features.ts'

/**
 * The dependencies of a case's pages, on a test's own database. The rate limits are high, because all test requests
 * come from one network.
 */
export function caseWeb(setara: ActDeps, limits: Partial<TicketLimits> = {}): Omit<CaseDeps, 'now'> {
  return {
    lock: new TicketLock(
      (tiket, pin) => openTicket(setara, tiket, pin),
      { ...TICKET_LIMITS, triesPerNetwork: 1e6, ...limits },
      createSharedCountsForTest(),
    ),
    desk: createCaseDesk(setara, CASE_ACTS),
    keystore: setara.keystore,
    alamat: 'https://setara.example.go.id',
  }
}

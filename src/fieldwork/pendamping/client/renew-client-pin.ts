import type { ActDeps } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { issuePin, type Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { usulan } from '../../../intake/usulan/public.ts'
import type { Pendamping } from '../pendamping.ts'
import { runForClient } from '../run-pendamping.ts'
import type { ClientCase } from './client-store.ts'

/** A PIN opens all that her page shows, so it needs a consent that was heard, to the companion who filed the case. */
export function mayRenewPin({ mayComplete, isHeard, cara }: ClientCase): boolean {
  return mayComplete && isHeard && cara !== 'tiket'
}

/**
 * A client who lost ticket or PIN gets a new PIN through their companion; the old one stops working. Problem
 * perkara.tidak_ada, unless `mayRenewPin`.
 */
export function renewClientPin(deps: ActDeps, pendamping: Pendamping, typed: string): Promise<Receipt> {
  return runForClient(deps, pendamping, typed, (act, client) => {
    if (!mayRenewPin(client)) throw new Problem('perkara.tidak_ada')
    return issuePin(act, usulan, client, { tiket: client.tiket })
  })
}

import type { Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { findOrders, type OrderPeriod } from '../../../core/kepesertaan/perintah/order-store.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { isKeptToReach } from '../../../platform/db/reach.ts'
import { findMovers, periodOfList } from '../perintah/find-sent.ts'

/**
 * What one regency's download leaves to a later one, because a worker of the cluster is down. Each step adds to it, so a row
 * that has missed a check stays held when the worker returns meanwhile.
 */
export interface Deferred {
  /** By holder: lines of recorded aid that its round lacks. */
  unbooked: Map<string, Entry>
  /** Places without an order here, which are neither ordered nor made an arrear. */
  places: Set<string>
  /** Payees who may have died elsewhere. An order that they have is repeated. */
  people: Set<string>
  /** The holders of the rows that were held. */
  holders: Set<string>
  /** An earlier month may be owed, which only another download would find. */
  mayOwe: boolean
}

export function createDeferred(): Deferred {
  return { unbooked: new Map(), places: new Set(), people: new Set(), holders: new Set(), mayOwe: false }
}

/** The value of `penerima_unduhan.tertunda`. */
export function listDeferred(deferred: Deferred | undefined): string[] | null {
  return deferred && (deferred.mayOwe || deferred.holders.size > 0) ? [...deferred.holders] : null
}

export type DeferringList = OrderPeriod & { deferred?: Deferred }

/** Defers those of these places that have no order here. */
export async function deferPlaces(act: Act, list: DeferringList, ids: readonly string[]): Promise<void> {
  const ordered = new Set((await findOrders(act, periodOfList(list), ids)).map((one) => one.tempat_id))
  for (const id of ids) if (!ordered.has(id)) list.deferred?.places.add(id)
}

/** Any regency may have the order of a mover who has brought none. */
export async function deferMovers(act: Act, list: DeferringList): Promise<void> {
  if (isKeptToReach(act.tx)) await deferPlaces(act, list, [...(await findMovers(act, list))])
}

import type { Act } from '../../platform/audit/act.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import { periodeTujuan } from '../../core/periode/periode.ts'
import { findPlace } from '../../core/periode/periode-store.ts'

const asked = new WeakMap<Tx, Map<string, Promise<string>>>()

/**
 * The month of a proposal that is made now in this regency, the same for every channel: after the close it is the
 * next month. The result is cached per transaction.
 */
export function findTargetMonth({ tx, now }: Pick<Act, 'tx' | 'now'>, kode_kabkota: string): Promise<string> {
  const known = asked.get(tx) ?? new Map<string, Promise<string>>()
  asked.set(tx, known)
  const month =
    known.get(kode_kabkota) ??
    findPlace(tx, kode_kabkota).then((tempat) => periodeTujuan('usulan', now, tempat))
  known.set(kode_kabkota, month)
  return month
}

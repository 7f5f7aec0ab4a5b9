import type { ActDeps } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { type Pengusul, pinIndex, type HolderKind } from '../../../core/perkara/citizen/tiket.ts'

/** Somebody who opened a case with ticket and PIN, and their relation to it. */
export interface Holder {
  tiket: string
  perkara_id: string
  /** The case to show: for the ticket of an appeal, this is the case that the appeal belongs to. */
  akar_id: string
  sebagai: HolderKind
  pengusul: Pengusul | null
  kode_kabkota: string
  /** The ticket that was typed, if this case was opened from its page. */
  key?: Holder
  /** The secret number that has opened the reader's reports. */
  secret?: string | undefined
}

/** A ticket and PIN that opened a case. The forms of its page send them along. */
export interface TicketPin {
  tiket: string
  pin: string
  /** The id of the case under this key that the page shows. */
  urusan?: string | undefined
  secret?: string | undefined
}

/**
 * The case behind a ticket and PIN. Null when one of them is wrong or the ticket is locked for an hour; the caller
 * can't tell which.
 */
export async function openTicket(
  { db, keystore }: ActDeps,
  tiket: string,
  pin: string,
): Promise<Holder | null> {
  const { rows } = await db.publik.query<Omit<Holder, 'tiket'> | { perkara_id: null }>({
    name: 'buka_tiket',
    text: 'select perkara_id, akar_id, sebagai, pengusul, kode_kabkota from buka_tiket($1, $2)',
    values: [tiket, pinIndex(keystore, tiket, pin)],
  })
  const [row] = rows
  return row && row.perkara_id !== null ? { tiket, ...row } : null
}

/** The session of a ticket's holder: not an officer, limited to one regency and to this case. */
export function holderActor({ sebagai, kode_kabkota, akar_id }: Holder): Actor {
  const peran = sebagai === 'subjek' ? 'subjek' : 'pembuat'
  return { petugas_id: null, peran, tugas: [], kabkota: kode_kabkota, desa: '', perkara: [akar_id] }
}

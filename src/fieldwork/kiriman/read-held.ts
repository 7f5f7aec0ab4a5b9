import type { Act } from '../../platform/audit/act.ts'
import { type KirimanRow, openBytes } from './kiriman-store.ts'
import type { Kiriman } from './protocol.ts'
import { type Read, readEnvelope, readKiriman } from './read-kiriman.ts'

/** `sent` has also the answers that a wrong one made the check skip. */
export type Held = Read & { sent: Kiriman }

/** The answers of work that waits. Null when it is damaged, of an unknown version, or erased. */
export async function readHeld(act: Act, row: KirimanRow): Promise<Held | null> {
  const bytes = await openBytes(act, row)
  const sent = bytes && readEnvelope(bytes, row.kiriman_id)
  const read = sent && readKiriman(sent)
  return sent && read && { ...read, sent }
}

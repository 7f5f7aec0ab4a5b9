import { HOUR_MS } from '../../../../platform/lib/duration.ts'
import type { Keystore } from '../../../../platform/keys/keys.ts'
import type { CaseDesk } from '../case-desk.ts'
import type { Holder, TicketPin } from '../../../../administration/akses/ticket/holder.ts'
import type { TicketLock } from './ticket-lock.ts'

/** The holder of the case that a session shows. Null when the key no longer opens it. */
export async function openSession(
  { lock, desk }: { lock: TicketLock; desk: CaseDesk },
  from: string,
  { tiket, pin, urusan, secret }: TicketPin,
): Promise<Holder | null> {
  const found = await lock.open(from, tiket, pin)
  const key = found && { ...found, secret }
  if (!key || !urusan) return key
  const { cases } = await desk.listKeyed(key)
  return cases.find(({ holder }) => holder.perkara_id === urusan)?.holder ?? null
}

/** Long enough to write an answer without hurry (WCAG 2.2.1 names twenty hours). */
const LASTS_MS = 20 * HOUR_MS
const CELL = { table: 'kasus', column: 'sesi', id: '' }

/**
 * Encrypts ticket and PIN into the page itself. There is no cookie and nothing on the server, so closing the page
 * ends the session. After a change of PIN, or a quick exit (`round`), an old session opens nothing.
 */
export class CaseSession {
  readonly #keystore: Keystore
  readonly #now: () => Date

  constructor(keystore: Keystore, now: () => Date) {
    this.#keystore = keystore
    this.#now = now
  }

  seal({ tiket, pin, urusan = '', secret = '' }: TicketPin, round = ''): string {
    const text = JSON.stringify([tiket, pin, this.#now().getTime() + LASTS_MS, round, urusan, secret])
    return this.#keystore.encryptField(this.#key(), CELL, text).toString('base64url')
  }

  /** Decrypts a session; null when we did not create it, or when it is older than twenty hours. */
  open(sealed: string, round = ''): TicketPin | null {
    try {
      const text = this.#keystore.decryptField(this.#key(), CELL, Buffer.from(sealed, 'base64url'))
      const read: unknown = JSON.parse(text)
      if (!Array.isArray(read)) return null
      const [tiket = '', pin = '', ends, made = '', urusan, secret] = read.map(String)
      const ticket = { tiket, pin, ...(urusan && { urusan }), ...(secret && { secret }) }
      return made === round && Number(ends) > this.#now().getTime() ? ticket : null
    } catch {
      // not created by us, or damaged on the way: the page asks for ticket and PIN again
      return null
    }
  }

  #key() {
    return this.#keystore.sharedKey('kasus', 'sesi')
  }
}

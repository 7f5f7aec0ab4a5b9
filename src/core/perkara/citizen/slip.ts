import { timingSafeEqual } from 'node:crypto'
import type { ActDeps } from '../../../platform/audit/act.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { createTiket } from '../../../platform/lib/codes/crockford.ts'
import { drawPin } from './tiket.ts'

/**
 * A ticket and PIN that are handed out before their case exists, where there is no signal. Nothing is stored: the PIN
 * follows from the ticket by a key, and so shows that this installation made the slip.
 */
export interface Slip {
  tiket: string
  pin: string
}

export function createSlip(keystore: Keystore, kode_kabkota: string): Slip {
  const tiket = createTiket(kode_kabkota)
  return { tiket, pin: pinOf(keystore, tiket) }
}

export function isGenuine(keystore: Keystore, { tiket, pin }: Slip): boolean {
  const [own, given] = [Buffer.from(pinOf(keystore, tiket)), Buffer.from(pin)]
  return own.length === given.length && timingSafeEqual(own, given)
}

/** A genuine slip that has no case yet. Any other ticket and PIN cost no statement. */
export async function isAwaited({ db, keystore }: ActDeps, slip: Slip): Promise<boolean> {
  if (!isGenuine(keystore, slip)) return false
  const { rows } = await db.publik.query<{ isRecorded: boolean }>(
    'select tiket_tercatat($1) as "isRecorded"',
    [slip.tiket],
  )
  return rows[0]?.isRecorded === false
}

function pinOf(keystore: Keystore, tiket: string): string {
  return drawPin((round) => keystore.blindIndex('pin', `slip/${tiket}/${round}`))
}

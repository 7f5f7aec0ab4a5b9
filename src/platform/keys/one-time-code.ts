import { createHash } from 'node:crypto'
import { crockford, readChecked, withCheck } from '../lib/codes/crockford.ts'
import type { Keystore } from './keys.ts'
import { takeRandom } from './random.ts'

const KODE_BITS = 80
const KODE_CHARACTERS = 16

/** A new code that works once: 80 random bits and a check character. */
export function newKode(): string {
  return drawKode(() => takeRandom(KODE_BITS / 8))
}

/** A code derived from the data of the request, so that a retry gives the same one. */
export function derivedKode(keystore: Keystore, from: string): string {
  return drawKode((attempt) => keystore.sharedKey('kode', `${from}/${attempt}`).export())
}

/** Only letters and digits, including the check character, because the code is read aloud and typed by hand. */
function drawKode(draw: (attempt: number) => Buffer): string {
  for (let attempt = 0; ; attempt++) {
    const kode = withCheck(crockford(draw(attempt), KODE_BITS))
    if (/^[0-9A-Z]+$/.test(kode)) return kode
  }
}

/** The hash of a typed code, or null when its format is invalid. */
export function readKode(typed: string): Buffer | null {
  const kode = readChecked(typed, KODE_CHARACTERS)
  return kode === null ? null : hashKode(kode)
}

/** A plain hash is enough: the code has 80 random bits and is valid for a few days. */
export function hashKode(kode: string): Buffer {
  return createHash('sha256').update(kode).digest()
}

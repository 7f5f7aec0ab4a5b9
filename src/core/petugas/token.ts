import { createHash } from 'node:crypto'
import type { Keystore } from '../../platform/keys/keys.ts'
import { takeRandom } from '../../platform/keys/random.ts'

const TOKEN_BYTES = 32
const SHAPE = /^setara_[A-Za-z0-9_-]{43}$/

/**
 * A new personal token: 256 random bits. The prefix lets a secret scanner find a token that was published by
 * accident.
 */
export function newToken(): string {
  return shape(takeRandom(TOKEN_BYTES))
}

/**
 * A token derived from the data of the request, so that a retry gives the same one. Without the keystore nobody can
 * calculate it.
 */
export function derivedToken(keystore: Keystore, from: string): string {
  return shape(keystore.sharedKey('token', from).export())
}

/** A new value for the session cookie. */
export function newSession(): string {
  return `sesi_${takeRandom(TOKEN_BYTES).toString('base64url')}`
}

function shape(bytes: Buffer): string {
  return `setara_${bytes.toString('base64url')}`
}

export function isToken(text: string): boolean {
  return SHAPE.test(text)
}

/**
 * The hash under which a token or session is stored. A plain hash is enough, because 256 random bits can't be
 * guessed.
 */
export function hashToken(token: string): Buffer {
  return createHash('sha256').update(token).digest()
}

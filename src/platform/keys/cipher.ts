import { createCipheriv, createDecipheriv, type KeyObject } from 'node:crypto'
import { takeRandom } from './random.ts'

const ALGORITHM = 'aes-256-gcm'
const IV_BYTES = 12
const TAG_BYTES = 16

/**
 * Encrypts with AES-256-GCM and a new random IV. Result: `head` ‖ iv (12) ‖ ciphertext ‖ tag (16). `aad` identifies
 * the place where the text is stored. Keys are KeyObjects: with raw bytes each call takes four times as long.
 */
export function seal(key: KeyObject, aad: string, plain: Buffer | string, head: Buffer): Buffer {
  const iv = takeRandom(IV_BYTES)
  const cipher = createCipheriv(ALGORITHM, key, iv)
  cipher.setAAD(Buffer.from(aad))
  const body = typeof plain === 'string' ? cipher.update(plain, 'utf8') : cipher.update(plain)
  cipher.final()
  return Buffer.concat([head, iv, body, cipher.getAuthTag()])
}

/**
 * Decrypts what `seal` returned, without its head. Throws when the key or the place is different or any bit was
 * changed.
 */
export function unseal(key: KeyObject, aad: string, sealed: Buffer): Buffer {
  if (sealed.length < IV_BYTES + TAG_BYTES) throw new RangeError('sealed text is too short')
  const decipher = createDecipheriv(ALGORITHM, key, sealed.subarray(0, IV_BYTES), {
    authTagLength: TAG_BYTES,
  })
  decipher.setAAD(Buffer.from(aad))
  decipher.setAuthTag(sealed.subarray(-TAG_BYTES))
  return Buffer.concat([decipher.update(sealed.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()])
}

import { createHash, timingSafeEqual } from 'node:crypto'

/** Compares in a time that tells nothing about the secret. */
export function isSecret(given: unknown, secret: string): boolean {
  const hash = (text: string) => createHash('sha256').update(text).digest()
  return typeof given === 'string' && timingSafeEqual(hash(given), hash(secret))
}

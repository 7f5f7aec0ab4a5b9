import { createHash, randomBytes } from 'node:crypto'
import type { RateLimit } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'

/**
 * Proof of work that a browser does by itself when too many questions come in: it finds a number whose SHA-256
 * together with the task begins with a given number of zero bits (Back, Hashcash, 2002). It costs a person at most a
 * few seconds and no action, but makes millions of questions too expensive.
 */

/**
 * Required zero bits. 16 bits are about 65 thousand tries. Each time the number of questions doubles, the tries
 * double too, up to 2^18.
 */
export const LOWEST_BITS = 16
export const HIGHEST_BITS = 18
const VALID_MS = 10 * 60_000

/** Required zero bits, when there are `kali` times as many questions as the limit without work. */
export function bitsOf(kali: number): number {
  return Math.min(HIGHEST_BITS, LOWEST_BITS + Math.max(0, Math.floor(Math.log2(kali))))
}

export class ProofOfWork {
  readonly #kunci: Pick<Keystore, 'blindIndex'>
  readonly #now: () => number
  /** Tasks that were already used: each is accepted once, by any process. Processes share them within a second. */
  readonly #terpakai: RateLimit

  constructor(
    keystore: Pick<Keystore, 'blindIndex'>,
    sharedCounts: SharedCounts,
    now: () => number = Date.now,
  ) {
    this.#kunci = keystore
    this.#now = now
    this.#terpakai = sharedCounts.createLimit('cek.kerja', { most: 1, window_ms: VALID_MS })
  }

  /**
   * Creates a task for this question and asker. Any process of the installation accepts its solution for ten minutes.
   */
  ask(subject: readonly string[], bits: number): string {
    const head = [this.#now() + VALID_MS, bits, randomBytes(9).toString('base64url')].join('.')
    return `${head}.${this.#sign(head, subject)}`
  }

  /** Is `jawaban` a correct solution of a task that we made, in time and not used before? */
  isDone(tugas: string, jawaban: string, subject: readonly string[]): boolean {
    const [habis = '', asked = '', nonce = '', tanda = ''] = tugas.split('.')
    const isOurs = tanda !== '' && tanda === this.#sign([habis, asked, nonce].join('.'), subject)
    if (!isOurs || Number(habis) <= this.#now()) return false
    return zeroBits(`${tugas}.${jawaban}`) >= Number(asked) && this.#terpakai.take(tugas)
  }

  #sign(head: string, subject: readonly string[]): string {
    return this.#kunci.blindIndex('kerja', [head, ...subject].join('\0')).toString('base64url')
  }
}

function zeroBits(text: string): number {
  return Math.clz32(createHash('sha256').update(text).digest().readUInt32BE(0))
}

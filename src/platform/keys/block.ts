import { type Cipheriv, createCipheriv, createDecipheriv, type Decipheriv } from 'node:crypto'
import type { Keystore } from './keys.ts'
import { takeRandom } from './random.ts'

/** Bytes of a sealed value, and of the id that it belongs to. */
export const BLOCK = 16
/** So many of them are its content. */
const CONTENT = 6
const RANDOM = 6

/**
 * Seals a small value by itself, one of millions: a whole cipher for each would take twenty times as long. One key, made for `tujuan`,
 * opens all of them, and a copy of the database tells nothing about anybody.
 *
 * The AES block before encryption: 6 bytes of content, 4 zeros, 6 random bytes, so that no two look the same; XOR the 16 bytes of `id`,
 * so that a value copied to another place is noticed.
 */
export function sealBlock(keystore: Keystore, tujuan: string, id: Buffer, content: Buffer): Buffer {
  if (content.length !== CONTENT) throw new RangeError(`a block has ${CONTENT} bytes of content`)
  const block = Buffer.alloc(BLOCK)
  content.copy(block)
  takeRandom(RANDOM).copy(block, BLOCK - RANDOM)
  mix(block, 0, id, 0)
  return ciphersOf(keystore, tujuan).cipher.update(block)
}

/**
 * Opens many at once. `rows`: the id and the sealed value, one after the other. Returns the opened blocks, each behind the place of its
 * id. Throws when a value was changed or belongs to another id.
 */
export function openBlocks(keystore: Keystore, tujuan: string, rows: Buffer): Buffer {
  // a part of a block would stay in the shared decipher, and spoil every later value
  if (rows.length % (2 * BLOCK) !== 0) throw new Error(`a value of ${tujuan} is damaged`)
  const plain = ciphersOf(keystore, tujuan).decipher.update(rows)
  for (let at = 0; at < rows.length; at += 2 * BLOCK) {
    mix(plain, at + BLOCK, rows, at)
    if (plain.readUInt32BE(at + BLOCK + CONTENT) !== 0)
      throw new Error(`a value of ${tujuan} is damaged, or of another person`)
  }
  return plain
}

interface Ciphers {
  cipher: Cipheriv
  decipher: Decipheriv
}

/** One pair for every block of a kind: making one takes ten times as long as its work. */
const ciphers = new WeakMap<Keystore, Map<string, Ciphers>>()

function ciphersOf(keystore: Keystore, tujuan: string): Ciphers {
  const own = ciphers.get(keystore) ?? new Map<string, Ciphers>()
  const known = own.get(tujuan)
  if (known) return known
  const key = keystore.sharedKey(tujuan, '')
  const made = {
    cipher: createCipheriv('aes-256-ecb', key, null).setAutoPadding(false),
    decipher: createDecipheriv('aes-256-ecb', key, null).setAutoPadding(false),
  }
  ciphers.set(keystore, own.set(tujuan, made))
  return made
}

function mix(to: Buffer, at: number, by: Buffer, from: number): void {
  for (let n = 0; n < BLOCK; n += 1) to[at + n] = (to[at + n] ?? 0) ^ (by[from + n] ?? 0)
}

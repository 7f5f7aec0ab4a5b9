import { randomFillSync } from 'node:crypto'

const pool = Buffer.allocUnsafeSlow(16_384)
let used = pool.length

/**
 * Returns `length` random bytes of the system's generator, fetched 16 KiB at a time, because a system call for each
 * IV would take as long as the encryption. Returned bytes are erased from the pool.
 */
export function takeRandom(length: number): Buffer {
  if (used + length > pool.length) {
    randomFillSync(pool)
    used = 0
  }
  const bytes = Buffer.allocUnsafe(length)
  // for so few bytes a loop is quicker than a view, a copy and a fill
  for (let at = 0; at < length; at += 1, used += 1) {
    bytes[at] = pool.readUInt8(used)
    pool[used] = 0
  }
  return bytes
}

const WORDS = 4
const FIRST_SLOTS = 64
/** Stands for an empty slot. */
const NONE = -1

/**
 * Whole numbers from 0 to 2^31 - 1 by UUID, for millions of keys: about 40 bytes each, outside the heap. A `Map` takes a hundred,
 * and the collector lets the heap grow to several times what lives in it.
 */
export class UuidMap {
  #keys = new Uint32Array(FIRST_SLOTS * WORDS)
  #values = new Int32Array(FIRST_SLOTS).fill(NONE)
  #size = 0
  /** The key that is being looked for. */
  readonly #key = new Uint32Array(WORDS)
  readonly #bytes = Buffer.from(this.#key.buffer)

  get(id: string): number | undefined {
    const value = this.#values[this.#slotOf(id)]
    return value === NONE ? undefined : value
  }

  has(id: string): boolean {
    return this.get(id) !== undefined
  }

  set(id: string, value: number): void {
    if (this.#size * 4 >= this.#values.length * 3) this.#grow()
    this.#put(this.#slotOf(id), value)
  }

  *values(): Generator<number> {
    for (const value of this.#values) if (value !== NONE) yield value
  }

  *[Symbol.iterator](): Generator<[string, number]> {
    const bytes = Buffer.from(this.#keys.buffer)
    for (const [slot, value] of this.#values.entries()) {
      if (value === NONE) continue
      const hex = bytes.toString('hex', slot * 16, slot * 16 + 16)
      yield [hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'), value]
    }
  }

  #slotOf(id: string): number {
    if (this.#bytes.write(id.replaceAll('-', ''), 'hex') !== 16)
      throw new TypeError('a UUID has 32 hex digits')
    return this.#find()
  }

  /** The slot of `#key`, or the empty one where it belongs. */
  #find(): number {
    const last = this.#values.length - 1
    // the ids of an import differ only in their last digits
    let hash = 0
    for (const word of this.#key) {
      hash = Math.imul(hash ^ word ^ (word >>> 16), 0x85ebca6b)
      hash ^= hash >>> 15
    }
    let slot = hash & last
    while (this.#values[slot] !== NONE && this.#key.some((word, n) => word !== this.#keys[slot * WORDS + n]))
      slot = (slot + 1) & last
    return slot
  }

  #put(slot: number, value: number): void {
    if (this.#values[slot] === NONE) this.#size += 1
    this.#keys.set(this.#key, slot * WORDS)
    this.#values[slot] = value
  }

  #grow(): void {
    const [keys, values] = [this.#keys, this.#values]
    this.#keys = new Uint32Array(keys.length * 2)
    this.#values = new Int32Array(values.length * 2).fill(NONE)
    this.#size = 0
    for (const [slot, value] of values.entries()) {
      if (value === NONE) continue
      this.#key.set(keys.subarray(slot * WORDS, (slot + 1) * WORDS))
      this.#put(this.#find(), value)
    }
  }
}

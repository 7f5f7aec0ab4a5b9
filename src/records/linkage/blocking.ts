import { type Aturan, aturanKey, slotsOf } from './features.ts'
import type { DataPadan } from './columns/records.ts'
import { toShared } from './columns/vocabulary.ts'

/**
 * Records sorted by a rule's key. A block (blok) contains the records with the same key. A record may be in several
 * blocks, one per slot. Its partners are the records after it in these blocks.
 */
export interface Blok {
  slot: number
  /** Records, block by block, in ascending order within a block. */
  order: Int32Array
  /** Position of a record's entry in `order`, at index record * slot + i; -1 for none. */
  place: Int32Array
  /** End of the block that contains the entry at this position. */
  end: Int32Array
}

/** Sorts the records by the rule's key. Entries without a key are left out. Runs in linear time. */
export function createBlok(aturan: Aturan, data: DataPadan): Blok {
  const slot = slotsOf(aturan)
  const keys = new Int32Array(data.n * slot)
  let count = 0
  for (let record = 0; record < data.n; record += 1) {
    for (let i = 0; i < slot; i += 1) {
      const key = aturanKey(aturan, data, record, i)
      keys[record * slot + i] = key
      if (key !== 0) count += 1
    }
  }
  const entries = sortByKey(keys, count)
  const order = new Int32Array(count)
  const end = new Int32Array(count)
  const place = new Int32Array(data.n * slot).fill(-1)
  let last = count
  for (let at = count - 1; at >= 0; at -= 1) {
    const entry = entries[at] ?? 0
    if (at < count - 1 && keys[entries[at + 1] ?? 0] !== keys[entry]) last = at + 1
    order[at] = Math.floor(entry / slot)
    end[at] = last
    place[entry] = at
  }
  return { slot, order: toShared(order), place: toShared(place), end: toShared(end) }
}

/** Indexes of the entries that have a key, sorted by key. The sort is stable (radix sort, two passes of 16 bits). */
export function sortByKey(keys: Int32Array, count: number): Int32Array {
  let from = new Int32Array(count)
  let at = 0
  for (let entry = 0; entry < keys.length; entry += 1) if (keys[entry] !== 0) from[at++] = entry
  let to = new Int32Array(count)
  const places = new Int32Array(1 << 16)
  for (const shift of [0, 16]) {
    places.fill(0)
    for (let i = 0; i < count; i += 1) {
      const digit = ((keys[from[i] ?? 0] ?? 0) >>> shift) & 0xffff
      places[digit] = (places[digit] ?? 0) + 1
    }
    let sum = 0
    for (let digit = 0; digit < places.length; digit += 1) {
      const here = places[digit] ?? 0
      places[digit] = sum
      sum += here
    }
    for (let i = 0; i < count; i += 1) {
      const entry = from[i] ?? 0
      const digit = ((keys[entry] ?? 0) >>> shift) & 0xffff
      const place = places[digit] ?? 0
      to[place] = entry
      places[digit] = place + 1
    }
    ;[from, to] = [to, from]
  }
  return from
}

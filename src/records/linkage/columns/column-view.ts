import type { Jenis } from './field-kinds.ts'
import { FACETS } from './field-kinds.ts'
import type { DictionaryView } from './value-dictionary.ts'
import { MAX_Q } from '../compare/levels.ts'

/** One column as the comparators need it. */
export interface ColumnView {
  kolom: string
  jenis: Jenis
  kamus: DictionaryView
  /** How common each facet of each value is, as `q` of levels.ts, at index value * FACETS + facet. */
  q_segi: Uint8Array
  /** How common each word is in this column, as `q`. */
  q_kata: Uint8Array
}

export function qFacetOf(kolom: ColumnView, value: number, segi: number): number {
  return kolom.q_segi[value * FACETS + segi] ?? MAX_Q
}

export function qWordOf(kolom: ColumnView, kata: number): number {
  return kolom.q_kata[kata] ?? MAX_Q
}

const FIRST_BITS = 8

/**
 * Cache of comparison results for two values. It begins small, because many comparisons are of a few values, and grows as
 * it fills, up to a fixed size: then a newer pair replaces an older one.
 */
export class PasanganCache {
  readonly #mostBits: number
  #a = new Int32Array()
  #b = new Int32Array()
  #code = new Uint16Array()
  #shift = 0
  /** How many pairs may be added before it grows; negative when it may not. */
  #left = 0

  /** Has at most 2^bits entries. */
  constructor(bits: number) {
    this.#mostBits = bits
    this.#resize(FIRST_BITS)
  }

  /** Returns -1 when the pair is not in the cache. */
  get(a: number, b: number): number {
    const at = placeOf(a, b, this.#shift)
    return this.#a[at] === a && this.#b[at] === b ? (this.#code[at] ?? 0) : -1
  }

  put(a: number, b: number, code: number): number {
    if (this.#left-- === 0) this.#resize(32 - this.#shift + 2)
    const at = placeOf(a, b, this.#shift)
    this.#a[at] = a
    this.#b[at] = b
    this.#code[at] = code
    return code
  }

  /** Forgets all pairs: they are compared again when they are needed. */
  #resize(wanted: number): void {
    const bits = Math.min(wanted, this.#mostBits)
    this.#a = new Int32Array(1 << bits)
    this.#b = new Int32Array(1 << bits)
    this.#code = new Uint16Array(1 << bits)
    this.#shift = 32 - bits
    this.#left = bits < this.#mostBits ? 1 << bits : -1
  }
}

function placeOf(a: number, b: number, shift: number): number {
  return (Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b)) >>> shift
}

/**
 * Pairs of words or whole values that mean the same although they look different: nicknames from a table (Wawan,
 * Hermawan), and pairs learned from the data (learn-nicknames.ts). Stored by number, the smaller number first.
 */
export class Sebutan {
  readonly #kata = new Set<number>()
  readonly #nilai = new Set<number>()

  addWords(a: number, b: number): void {
    this.#kata.add(keyOf(a, b))
  }

  addValues(a: number, b: number): void {
    this.#nilai.add(keyOf(a, b))
  }

  hasWords(a: number, b: number): boolean {
    return this.#kata.size > 0 && this.#kata.has(keyOf(a, b))
  }

  hasValue(a: number, b: number): boolean {
    return this.#nilai.size > 0 && this.#nilai.has(keyOf(a, b))
  }
}

function keyOf(a: number, b: number): number {
  return a < b ? a * 0x4000000 + b : b * 0x4000000 + a
}

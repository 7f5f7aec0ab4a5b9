import { canBeNear, lettersOf } from '../../platform/lib/text/letters.ts'
import { osaDistance } from '../../platform/lib/text/similar-text.ts'
import { placeWords } from './place-name.ts'
import type { Wilayah, WilayahList } from './wilayah.ts'

/** Villages of one name, with the number of wrong letters in what was typed. */
export interface NamedAlike {
  villages: readonly Wilayah[]
  edits: number
}

const SHORT_NAME = 4
const LONG_NAME = 8

/**
 * All names of villages, written without spaces, so that "Kota Batu" and "Kotabatu" are one name. A name that is
 * spelled right is looked up. Otherwise the letters of each name of about that length are compared as bits first, so
 * that few names are read.
 */
export class VillageIndex {
  /** Sorted. */
  readonly #names: readonly string[]
  readonly #villages: ReadonlyMap<string, readonly Wilayah[]>
  readonly #bytes: Uint8Array
  readonly #start: Uint32Array
  readonly #letters: Uint32Array
  /** For each length, the places of the names that have it: the others are not even looked at. */
  readonly #byLength: ReadonlyMap<number, readonly number[]>

  constructor(list: WilayahList) {
    const all = [...list.values()].filter(({ tingkat }) => tingkat === 4)
    this.#villages = Map.groupBy(all, ({ nama }) => placeWords(nama).join(''))
    this.#names = [...this.#villages.keys()].toSorted()
    this.#bytes = Buffer.from(this.#names.join(''), 'latin1')
    this.#start = new Uint32Array(this.#names.length + 1)
    for (const [at, name] of this.#names.entries()) this.#start[at + 1] = (this.#start[at] ?? 0) + name.length
    this.#letters = Uint32Array.from(this.#names, (_, at) =>
      lettersOf(this.#bytes, this.#start[at] ?? 0, this.#start[at + 1] ?? 0),
    )
    this.#byLength = Map.groupBy(this.#names.keys(), (at) => this.#names[at]?.length ?? 0)
  }

  named(name: string): readonly Wilayah[] {
    return this.#villages.get(name) ?? []
  }

  beginning(name: string): Wilayah[] {
    // no name has a letter after z
    const names = this.#names.slice(this.#placeOf(name), this.#placeOf(`${name}{`))
    return names.flatMap((one) => [...this.named(one)])
  }

  /** Where a name stands in the order, or would stand. */
  #placeOf(name: string): number {
    let [low, high] = [0, this.#names.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#names[middle] ?? '') < name) low = middle + 1
      else high = middle
    }
    return low
  }

  /** Villages whose name differs in one letter, or in two when it is long. */
  alike(name: string): NamedAlike[] {
    if (name.length < SHORT_NAME) return []
    const limit = name.length < LONG_NAME ? 1 : 2
    const typed = Buffer.from(name, 'latin1')
    const letters = lettersOf(typed, 0, typed.length)
    const found: NamedAlike[] = []
    for (let length = typed.length - limit; length <= typed.length + limit; length += 1)
      for (const at of this.#byLength.get(length) ?? []) {
        if (!canBeNear(letters, this.#letters[at] ?? 0, limit)) continue
        const from = this.#start[at] ?? 0
        const edits = osaDistance(typed, 0, typed.length, this.#bytes, from, from + length, limit)
        if (edits <= limit) found.push({ villages: this.named(this.#names[at] ?? ''), edits })
      }
    return found
  }
}

const made = new WeakMap<WilayahList, VillageIndex>()

/** The index of a list of regions. Made when it is first asked for, and once for all who search. */
export function villageIndexOf(list: WilayahList): VillageIndex {
  const known = made.get(list) ?? new VillageIndex(list)
  made.set(list, known)
  return known
}

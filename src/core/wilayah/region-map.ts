import { deflateRawSync, inflateRawSync } from 'node:zlib'

type Rows<T> = ReadonlyMap<string, T>

/** Regions by code, in groups: each regency's villages, and before them all larger regions. */
export class RegionMap<T extends { kode: string }> {
  readonly #groups = new Map<string, Rows<T> | Uint8Array>()

  constructor(rows: Iterable<T>) {
    for (const [key, own] of Map.groupBy(rows, ({ kode }) => groupOf(kode)))
      this.#groups.set(key, byKode(own))
  }

  get(kode: string): T | undefined {
    return this.readGroup(kode)?.get(kode)
  }

  /** The group in which this code would stand. */
  readGroup(kode: string): Rows<T> | undefined {
    const key = groupOf(kode)
    const group = this.#groups.get(key)
    if (!(group instanceof Uint8Array)) return group
    const rows = byKode(unpack<T>(group))
    this.#groups.set(key, rows)
    return rows
  }

  *values(): Iterable<T> {
    for (const group of this.#groups.values())
      yield* group instanceof Uint8Array ? unpack<T>(group) : group.values()
  }

  /** Compresses each group until one of its regions is asked for. As objects, the nation's take over 20 MB. */
  pack(): void {
    for (const [key, group] of this.#groups) {
      if (group instanceof Uint8Array) continue
      const packed = deflateRawSync(JSON.stringify([...group.values()]), { level: 1 })
      // Copied, because a Buffer is a part of Node's pool, and would keep all 64 kB of it.
      this.#groups.set(key, new Uint8Array(packed))
    }
  }
}

function groupOf(kode: string): string {
  return kode.length === 10 ? kode.slice(0, 4) : ''
}

function unpack<T>(packed: Uint8Array): T[] {
  return JSON.parse(inflateRawSync(packed).toString())
}

function byKode<T extends { kode: string }>(rows: Iterable<T>): Rows<T> {
  const map = new Map<string, T>()
  for (const row of rows) {
    if (map.has(row.kode)) throw new Error(`code ${row.kode} stands twice in the region data`)
    map.set(row.kode, row)
  }
  return map
}

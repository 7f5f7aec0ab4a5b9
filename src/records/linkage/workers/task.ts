import type { Bukti } from '../training/threshold.ts'
import { type Blok, createBlok } from '../blocking.ts'
import { aturanName, createCiriList } from '../features.ts'
import { type DataPadan, isAllowed, dictionaryOf } from '../columns/records.ts'
import { flatten, type WeightTable } from '../training/em.ts'
import type { ColumnView } from '../columns/column-view.ts'
import { bobotOf, type ModelPadan } from '../model.ts'
import { type Pasangan, Comparator } from '../compare/comparators.ts'
import { Sebutan } from '../compare/nicknames.ts'
import { findValues } from '../match-values.ts'
import { Q, TARAF } from '../compare/levels.ts'

/** How common a column's values and words are, in memory that threads share. */
export interface ColumnSizes {
  q_segi: Uint8Array
  q_kata: Uint8Array
}

/** For each column, pairs of texts with the same meaning (nicknames.ts). */
export type AliasTexts = readonly (readonly (readonly [string, string])[])[]

/** What a thread needs to compare records. */
export interface Prepared {
  data: DataPadan
  ukuran: readonly ColumnSizes[]
  pasangan: readonly Pasangan[]
  sebutan: AliasTexts
}

export function createComparator({ data, ukuran, pasangan, sebutan }: Prepared): Comparator {
  const views = data.kolom.map(({ kolom, jenis }, at): ColumnView => {
    const { q_segi, q_kata } = ukuran[at] ?? { q_segi: new Uint8Array(), q_kata: new Uint8Array() }
    return { kolom, jenis, kamus: dictionaryOf(data, at), q_segi, q_kata }
  })
  return new Comparator(
    views,
    pasangan,
    views.map((view, at) => readSebutan(view, sebutan[at] ?? [])),
  )
}

/** Converts the texts that occur in the data to numbers. */
function readSebutan({ jenis, kamus }: ColumnView, pairs: readonly (readonly [string, string])[]): Sebutan {
  const sebutan = new Sebutan()
  if (pairs.length === 0) return sebutan
  const ids = findValues(jenis === 'nama' ? kamus.kata : kamus.nilai, pairs.flat())
  for (const [a, b] of pairs) {
    const [x, y] = [ids.get(a), ids.get(b)]
    if (x === undefined || y === undefined) continue
    if (jenis === 'nama') sebutan.addWords(x, y)
    else sebutan.addValues(x, y)
  }
  return sebutan
}

/** Codes of pairs, `kolom` codes per pair. */
export function comparePairs(
  comparator: Comparator,
  data: DataPadan,
  a: Int32Array,
  b: Int32Array,
): Uint16Array {
  const kolom = data.kolom.length
  const codes = new Uint16Array(a.length * kolom)
  for (let i = 0; i < a.length; i += 1) {
    comparator.compare(data.rows, (a[i] ?? 0) * kolom, data.rows, (b[i] ?? 0) * kolom, codes, i * kolom)
  }
  return codes
}

/** The blocks of one rule, given by the names of its features. */
export function blockBy(data: DataPadan, pasangan: readonly Pasangan[], aturan: readonly string[]): Blok {
  const list = createCiriList(data, pasangan)
  const ciri = aturan.map((nama) => {
    const found = list.find((one) => one.nama === nama)
    if (!found) throw new RangeError(`no feature ${nama} in these data`)
    return found
  })
  if (ciri.length === 0) throw new RangeError(`a rule without features: ${aturanName(ciri)}`)
  return createBlok(ciri, data)
}

/** Compared pairs with their evidence (threshold.ts). */
export interface Scored extends Bukti {
  a: Int32Array
  b: Int32Array
  /** Number of all compared pairs, including those that are not returned. */
  jumlah: number
}

/**
 * Compares each record from `from` (inclusive) to `to` (exclusive) with its partners in all blocks, each pair once.
 * Returns the pairs with at least `floor` bits of evidence for one person. Ranges are independent, so a run can be
 * continued where it stopped.
 */
export class Scorer {
  readonly #data: DataPadan
  readonly #pembanding: Comparator
  readonly #blok: readonly Blok[]
  readonly #bobot: WeightTable
  readonly #stamp: Int32Array
  readonly #codes: Uint16Array

  constructor(siapan: Prepared, model: ModelPadan, blok: readonly Blok[]) {
    this.#bobot = flatten(bobotOf(model))
    this.#data = siapan.data
    this.#pembanding = createComparator(siapan)
    this.#blok = blok
    this.#stamp = new Int32Array(siapan.data.n).fill(-1)
    this.#codes = new Uint16Array(siapan.data.kolom.length)
  }

  score(from: number, to: number, floor: number): Scored {
    const a: number[] = []
    const b: number[] = []
    const m: number[] = []
    const h: number[] = []
    const d: number[] = []
    let jumlah = 0
    for (let record = from; record < to; record += 1) {
      for (const blok of this.#blok) {
        for (let slot = 0; slot < blok.slot; slot += 1) {
          const place = blok.place[record * blok.slot + slot] ?? -1
          const end = place < 0 ? 0 : (blok.end[place] ?? 0)
          for (let at = place + 1; at < end; at += 1) {
            const other = blok.order[at] ?? 0
            if (this.#stamp[other] === record || !isAllowed(this.#data, record, other)) continue
            this.#stamp[other] = record
            jumlah += 1
            this.#compare(record, other)
            const bits = this.#weigh(this.#bobot.m)
            if (bits < floor) continue
            a.push(record)
            b.push(other)
            m.push(bits)
            h.push(this.#weigh(this.#bobot.h))
            d.push(this.#weigh(this.#bobot.d))
          }
        }
      }
    }
    return {
      a: Int32Array.from(a),
      b: Int32Array.from(b),
      m: Float32Array.from(m),
      h: Float32Array.from(h),
      d: Float32Array.from(d),
      jumlah,
    }
  }

  #compare(a: number, b: number): void {
    const { rows, kolom } = this.#data
    this.#pembanding.compare(rows, a * kolom.length, rows, b * kolom.length, this.#codes, 0)
  }

  /** The evidence of the pair that was just compared. */
  #weigh(bobot: Float32Array): number {
    let bits = 0
    for (let at = 0; at < this.#codes.length; at += 1) bits += bobot[at * WIDTH + (this.#codes[at] ?? 0)] ?? 0
    return bits
  }
}

const WIDTH = TARAF * Q

import { countFrequencies, type Frequencies, readWords, readFacets } from './frequency.ts'
import { type Jenis, FACETS } from './field-kinds.ts'
import { ValueDictionary, type DictionaryView } from './value-dictionary.ts'
import { grow, toShared } from './vocabulary.ts'
import { readBaris, type SetPadan } from '../data-set.ts'

/** A column of a set as numbers, in memory shared by the threads. */
export interface NumberColumn {
  /** Index of the column in the set. */
  at: number
  /** Name of the dictionary, which several columns may share. */
  kelompok: string
  /** Value number of each record; 0 means missing. */
  ids: Int32Array
  frekuensi: Frequencies
  /** How common each value and each word is (column-view.ts). */
  q_segi: Uint8Array
  q_kata: Uint8Array
  /** Share of equal pairs among random pairs of records that have a value. */
  sama: number
}

export interface Encoded {
  kolom: NumberColumn[]
  kamus: Record<string, DictionaryView>
  /** Number of records in each file. */
  jumlah: number[]
  /** Person number of each record, if requested. It is used only for measuring, never by the engine. */
  kebenaran: Int32Array | null
}

/**
 * Name of the dictionary of a column. Columns that may be parts of one thing share one, so that they can be compared
 * with each other.
 */
export function kelompokOf(jenis: Jenis, at: number): string {
  if (jenis === 'nama') return 'nama'
  return jenis === 'alamat' || jenis === 'tempat' ? 'tempat' : `kolom-${at}`
}

/**
 * Reads the files of a set once and converts the columns `which` into numbers; if requested, also the true persons.
 * The frequencies of values are counted, or taken from a model's `frekuensi` (which has all columns of the set).
 */
export async function encodeColumn(
  set: SetPadan,
  which: readonly number[],
  withTruth: boolean,
  frekuensi: readonly Frequencies[] | null,
): Promise<Encoded> {
  const kolom = createReaders(set, which)
  const wanted = kolom.map((one) => one.kolom)
  const truth = withTruth ? new Truth(set) : null
  if (truth) wanted.push(truth.kolom)
  const jumlah: number[] = []
  let n = 0
  for (const path of set.berkas) {
    const before = n
    for await (const rows of readBaris(path, wanted)) {
      for (const [i, one] of kolom.entries()) addRows(one, rows, i, n)
      if (truth) for (const cells of rows) truth.add(cells.at(-1) ?? '')
      n += rows.length
    }
    jumlah.push(n - before)
  }
  const kamus = new Map<ValueDictionary, DictionaryView>()
  for (const one of kolom) if (!kamus.has(one.kamus)) kamus.set(one.kamus, one.kamus.share())
  return {
    kolom: kolom.map((one) => finish(one, n, kamus.get(one.kamus) ?? one.kamus.share(), frekuensi)),
    kamus: Object.fromEntries(kolom.map((one) => [one.kelompok, kamus.get(one.kamus) ?? one.kamus.share()])),
    jumlah,
    kebenaran: truth?.share() ?? null,
  }
}

interface CellReader {
  at: number
  kolom: string
  jenis: Jenis
  kelompok: string
  kamus: ValueDictionary
  ids: Int32Array
}

function createReaders(set: SetPadan, which: readonly number[]): CellReader[] {
  const kamus = new Map<string, ValueDictionary>()
  return which.flatMap((at) => {
    const one = set.kolom[at]
    if (!one) return []
    const kelompok = kelompokOf(one.jenis, at)
    const own = kamus.get(kelompok) ?? new ValueDictionary(one.jenis)
    kamus.set(kelompok, own)
    return [{ ...one, at, kelompok, kamus: own, ids: new Int32Array(1 << 12) }]
  })
}

function addRows(one: CellReader, rows: readonly string[][], cell: number, from: number): void {
  if (from + rows.length > one.ids.length) one.ids = grow(one.ids, from + rows.length)
  let at = from
  for (const cells of rows) one.ids[at++] = one.kamus.add(cells[cell] ?? '', one.jenis)
}

function finish(
  { at, jenis, kelompok, ids }: CellReader,
  n: number,
  kamus: DictionaryView,
  known: readonly Frequencies[] | null,
): NumberColumn {
  const shared = toShared(ids.subarray(0, n))
  const frekuensi = known?.[at] ?? countFrequencies(jenis, kamus, shared)
  const q_segi = new Uint8Array(new SharedArrayBuffer(kamus.nilai.size * FACETS))
  const q_kata = new Uint8Array(new SharedArrayBuffer(kamus.kata.size))
  readFacets(jenis, frekuensi, kamus, q_segi, 1)
  readWords(frekuensi, kamus, q_kata, 1)
  return { at, kelompok, ids: shared, frekuensi, q_segi, q_kata, sama: countSame(shared, kamus.nilai.size) }
}

const LEAST_SAME = 1e-9

function countSame(ids: Int32Array, size: number): number {
  const counts = new Float64Array(size)
  for (const id of ids) counts[id] = (counts[id] ?? 0) + 1
  counts[0] = 0
  let [pairs, all] = [0, 0]
  for (const count of counts) {
    pairs += count * (count - 1)
    all += count
  }
  return Math.max(LEAST_SAME, pairs / Math.max(1, all * (all - 1)))
}

/** The true person of each record, as a number. */
class Truth {
  readonly kolom: string
  readonly #pola: RegExp | null
  readonly #ids = new Map<string, number>()
  #list = new Int32Array(1 << 12)
  #n = 0

  constructor({ kebenaran }: SetPadan) {
    this.kolom = kebenaran?.kolom ?? ''
    this.#pola = kebenaran?.pola ? new RegExp(kebenaran.pola) : null
  }

  add(raw: string): void {
    const cell = raw.trim()
    const key = this.#pola ? (this.#pola.exec(cell)?.[1] ?? cell) : cell
    const id = this.#ids.get(key) ?? this.#ids.size
    this.#ids.set(key, id)
    if (this.#n >= this.#list.length) this.#list = grow(this.#list, this.#n + 1)
    this.#list[this.#n++] = id
  }

  share(): Int32Array {
    return toShared(this.#list.subarray(0, this.#n))
  }
}

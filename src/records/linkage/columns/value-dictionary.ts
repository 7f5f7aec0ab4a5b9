import { phoneticTokens } from '../../../platform/lib/text/name.ts'
import { lettersOf } from '../../../platform/lib/text/letters.ts'
import { type Jenis, wordsIn, normalizeValue } from './field-kinds.ts'
import { grow, hashBytes, Vocabulary, type VocabularyView, toShared } from './vocabulary.ts'

/**
 * The values of one or several columns, their words, and precalculated properties. Arrays are indexed by value
 * number.
 */
export interface DictionaryView {
  nilai: VocabularyView
  kata: VocabularyView
  /** The words of value `v`: isi[awal[v]] to isi[awal[v + 1]] (exclusive). */
  awal: Int32Array
  isi: Int32Array
  /** Hash of the value without spaces. */
  dense: Int32Array
  /** The set of letters in each value and each word, one bit per letter (letters.ts). */
  huruf: Int32Array
  huruf_kata: Int32Array
  /** Phonetic key of each word, as a hash; 0 for kinds without phonetic keys. */
  bunyi: Int32Array
}

const RAW_LIMIT = 400_000
const SPACE = 32

/** Converts cells to value numbers. Columns that share a dictionary can be compared with each other. */
export class ValueDictionary implements DictionaryView {
  readonly jenis: Jenis
  readonly nilai = new Vocabulary()
  readonly kata = new Vocabulary()
  awal = new Int32Array(1 << 9)
  isi = new Int32Array(1 << 10)
  dense = new Int32Array(1 << 9)
  bunyi = new Int32Array(1 << 9)
  huruf = new Int32Array(1 << 9)
  huruf_kata = new Int32Array(1 << 9)
  #raw = new Map<string, number>()

  constructor(jenis: Jenis) {
    this.jenis = jenis
  }

  /**
   * The number of a cell's value; 0 when the cell contains no information. `jenis` is the kind of the cell's column.
   */
  add(raw: string, jenis: Jenis = this.jenis): number {
    const known = this.#raw.get(raw)
    if (known !== undefined) return known
    const value = normalizeValue(jenis, raw)
    const id = value === '' ? 0 : this.addValues(value)
    if (this.#raw.size >= RAW_LIMIT) this.#raw.clear()
    this.#raw.set(raw, id)
    return id
  }

  share(): DictionaryView {
    return {
      nilai: this.nilai.share(),
      kata: this.kata.share(),
      awal: toShared(this.awal.subarray(0, this.nilai.size + 1)),
      isi: toShared(this.isi.subarray(0, this.awal[this.nilai.size] ?? 0)),
      huruf: toShared(this.huruf.subarray(0, this.nilai.size)),
      huruf_kata: toShared(this.huruf_kata.subarray(0, this.kata.size)),
      dense: toShared(this.dense.subarray(0, this.nilai.size)),
      bunyi: toShared(this.bunyi.subarray(0, this.kata.size)),
    }
  }

  /** The number of a value that is already normalised. */
  addValues(value: string): number {
    const before = this.nilai.size
    const id = this.nilai.add(value)
    if (id < before) return id
    if (id + 2 > this.awal.length) {
      this.awal = grow(this.awal, id + 2)
      this.dense = grow(this.dense, id + 2)
      this.huruf = grow(this.huruf, id + 2)
    }
    const { bytes, start } = this.nilai
    this.dense[id] = hashBytes(bytes, start[id] ?? 0, start[id + 1] ?? 0, SPACE)
    this.huruf[id] = lettersOf(bytes, start[id] ?? 0, start[id + 1] ?? 0)
    let at = this.awal[id] ?? 0
    for (const word of wordsIn(this.jenis, value)) {
      if (at >= this.isi.length) this.isi = grow(this.isi, at + 1)
      this.isi[at++] = this.addWords(word)
    }
    this.awal[id + 1] = at
    return id
  }

  /** The number of a word. */
  addWords(word: string): number {
    const before = this.kata.size
    const id = this.kata.add(word)
    if (id < before) return id
    if (id >= this.bunyi.length) {
      this.bunyi = grow(this.bunyi, id + 1)
      this.huruf_kata = grow(this.huruf_kata, id + 1)
    }
    const { bytes, start } = this.kata
    this.huruf_kata[id] = lettersOf(bytes, start[id] ?? 0, start[id + 1] ?? 0)
    const sound = this.jenis === 'nama' ? (phoneticTokens(word)[0] ?? word) : word
    const codes = Uint8Array.from(sound, (letter) => letter.charCodeAt(0) & 255)
    this.bunyi[id] = hashBytes(codes, 0, codes.length)
    return id
  }
}

import {
  type BandingAngka,
  compareKodeDesa,
  compareNik,
  compareNoKk,
  compareNomor,
  compareTanggal,
  isBornAlike,
} from './compare-numbers.ts'
import { BandingNama, WORD_RELATIONS } from './compare-names.ts'
import { TextComparison } from './compare-text.ts'
import { hasWords, type Jenis } from '../columns/field-kinds.ts'
import type { ColumnView } from '../columns/column-view.ts'
import { Sebutan } from './nicknames.ts'
import { codeOf, EMPTY, levelOf, NAMA, NIK, Q, SAME, TEXT, SWAPPED_SIMILAR, SWAPPED_SAME } from './levels.ts'

type Compare = (a: number, b: number) => number

/** Indexes of two columns that are parts of one thing and may have been swapped. */
export type Pasangan = readonly [number, number]

/**
 * Compares two records and returns one code (levels.ts) per column. A record is a row of value numbers. It has its
 * own caches, so each thread needs its own instance.
 */
export class Comparator {
  readonly kolom: readonly ColumnView[]
  readonly pasangan: readonly Pasangan[]
  readonly #banding: (BandingNama | TextComparison | null)[]
  readonly #compare: Compare[]
  /** Indexes of the NIK column and of the birth date column, which the NIK repeats. */
  readonly #lahir: Pasangan | null

  constructor(kolom: readonly ColumnView[], pasangan: readonly Pasangan[], sebutan: readonly Sebutan[]) {
    this.kolom = kolom
    this.pasangan = pasangan
    this.#banding = kolom.map((one, at) => createBanding(one, sebutan[at]))
    this.#compare = kolom.map((one, at) => createCompare(one, this.#banding[at] ?? null))
    const [nik, tanggal] = [placeOf(kolom, 'nik'), placeOf(kolom, 'tanggal')]
    this.#lahir = nik < 0 || tanggal < 0 ? null : [nik, tanggal]
  }

  /** Compares two values of one column. */
  compareValues(at: number, a: number, b: number): number {
    return a === 0 || b === 0 ? 0 : (this.#compare[at]?.(a, b) ?? 0)
  }

  /** Whether two words of a name column are related, by their letters or by a table. */
  isRelatedWord(at: number, a: number, b: number): boolean {
    const banding = this.#banding[at]
    return banding instanceof BandingNama && banding.relate(a, b) > WORD_RELATIONS.mirip
  }

  /** Writes the codes of all columns to `out`, starting at index `to`. */
  compare(rowsA: Int32Array, a: number, rowsB: Int32Array, b: number, out: Uint16Array, to: number): void {
    const compare = this.#compare
    for (let at = 0; at < compare.length; at += 1) {
      const x = rowsA[a + at] ?? 0
      const y = rowsB[b + at] ?? 0
      out[to + at] = x === 0 || y === 0 ? 0 : (compare[at]?.(x, y) ?? 0)
    }
    for (const [i, j] of this.pasangan) this.#trySwap(i, j, rowsA, a, rowsB, b, out, to)
    if (this.#lahir) this.#callLain(this.#lahir, rowsA, a, rowsB, b, out, to)
  }

  /**
   * When the birth dates are equal, two different NIKs that contain this date add only one fact: the numbers are
   * different.
   */
  #callLain(
    [nik, tanggal]: Pasangan,
    rowsA: Int32Array,
    a: number,
    rowsB: Int32Array,
    b: number,
    out: Uint16Array,
    to: number,
  ): void {
    const level = levelOf(out[to + nik] ?? 0)
    if (level === EMPTY || level === SAME || levelOf(out[to + tanggal] ?? 0) !== SAME) return
    const kolom = this.kolom[nik]
    if (kolom && isBornAlike(kolom, rowsA[a + nik] ?? 0, rowsB[b + nik] ?? 0)) {
      out[to + nik] = codeOf(NIK.nomor_lain)
    }
  }

  /** When two columns agree better crosswise, the agreement is marked as swapped. */
  #trySwap(
    i: number,
    j: number,
    rowsA: Int32Array,
    a: number,
    rowsB: Int32Array,
    b: number,
    out: Uint16Array,
    to: number,
  ): void {
    if (isGood(out[to + i] ?? 0) || isGood(out[to + j] ?? 0)) return
    const crossI = this.compareValues(i, rowsA[a + i] ?? 0, rowsB[b + j] ?? 0)
    const crossJ = this.compareValues(j, rowsA[a + j] ?? 0, rowsB[b + i] ?? 0)
    if (!isGood(crossI) && !isGood(crossJ)) return
    if (isGood(crossI)) {
      out[to + i] = swapped(crossI)
      out[to + j] = crossJ
    } else {
      out[to + i] = crossI
      out[to + j] = swapped(crossJ)
    }
  }
}

/** Index of the first column of this kind; -1 if there is none. */
function placeOf(kolom: readonly ColumnView[], jenis: Jenis): number {
  return kolom.findIndex((one) => one.jenis === jenis)
}

/** True for equal values and for small differences. */
function isGood(code: number): boolean {
  const level = levelOf(code)
  return level !== EMPTY && level <= GOOD
}

const GOOD = Math.max(NAMA.satu_huruf, TEXT.dua_huruf)

function swapped(code: number): number {
  return codeOf(levelOf(code) === SAME ? SWAPPED_SAME : SWAPPED_SIMILAR, code % Q)
}

function createBanding(kolom: ColumnView, sebutan = new Sebutan()): BandingNama | TextComparison | null {
  if (kolom.jenis === 'nama') return new BandingNama(kolom, sebutan)
  return hasWords(kolom.jenis) ? new TextComparison(kolom, sebutan) : null
}

function createCompare(kolom: ColumnView, banding: BandingNama | TextComparison | null): Compare {
  if (banding) return (a, b) => banding.compare(a, b)
  const compare = compareOf(kolom.jenis)
  return (a, b) => compare(kolom, a, b)
}

function compareOf(jenis: Jenis): BandingAngka {
  switch (jenis) {
    case 'tanggal':
      return compareTanggal
    case 'nik':
      return compareNik
    case 'no_kk':
      return compareNoKk
    case 'kode_desa':
      return compareKodeDesa
    case 'nomor':
    case 'kode':
    case 'nama':
    case 'alamat':
    case 'tempat':
    case 'teks':
    case 'kategori':
      return compareNomor
  }
}

import { hasLostDigits } from '../../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../../platform/lib/formats/csv/csv-file.ts'
import { isSixteenDigits } from '../../../platform/lib/fields/nik.ts'
import type { Baris } from './row.ts'
import type { Header } from '../../../core/table/vocabulary/header.ts'
import { type Refusal, refuse } from './refusal.ts'

/** A long number as a spreadsheet writes it: 1,77E+15 (point or comma). */
const SCIENTIFIC = /^\s*(?:['‘’]\s*)?[+-]?(?:\d(?:[.,]\d*)?E[+-]?\d{1,3}|\d+(?:[.,]\d*)?E[+-]\d{1,3})\s*$/i
const ENOUGH_VALUES = 20
const WELL_FORMED = { nik: 'nik_well_formed', no_kk: 'no_kk_well_formed' } as const
const COLUMNS = ['nik', 'no_kk'] as const

/**
 * Detects the damage that a spreadsheet does to sixteen-digit numbers (KODE.md, "The whole file is refused"):
 * scientific notation in any cell, or, in a single column, twenty or more values of which more than half end in 0.
 * In cells of the type number, one value is enough for that: a spreadsheet keeps 15 digits of each.
 * Every record counts, also refused ones.
 */
export class DamageWatch {
  readonly #header: Header
  readonly #values = { nik: 0, no_kk: 0 }
  readonly #zeros = { nik: 0, no_kk: 0 }
  readonly #numbers = { nik: { all: 0, lost: 0, baris: 0 }, no_kk: { all: 0, lost: 0, baris: 0 } }

  constructor(header: Header) {
    this.#header = header
  }

  /** Checks one record; returns a refusal as soon as a cell is in scientific notation. */
  see(record: FileRecord, read: Baris): Refusal | null {
    const { cells, baris } = record
    for (const kolom of COLUMNS) {
      const value = read[kolom]
      if (read[WELL_FORMED[kolom]] || isSixteenDigits(value)) {
        this.#values[kolom] += 1
        if (value.endsWith('0')) this.#zeros[kolom] += 1
        if (record.numbers?.includes(this.#header[kolom])) this.#seeNumber(record, kolom)
      } else if (SCIENTIFIC.test(cells[this.#header[kolom]] ?? '')) {
        return refuse('notasi_ilmiah', { kolom, baris })
      }
    }
    return null
  }

  #seeNumber(record: FileRecord, kolom: (typeof COLUMNS)[number]): void {
    const seen = this.#numbers[kolom]
    seen.all += 1
    if (!hasLostDigits(record, this.#header[kolom])) return
    seen.lost += 1
    seen.baris ||= record.baris
  }

  /** Call after the last record. */
  end(): Refusal | null {
    for (const kolom of COLUMNS)
      if (this.#values[kolom] >= ENOUGH_VALUES && this.#zeros[kolom] * 2 > this.#values[kolom])
        return refuse('digit_terakhir_nol', { kolom })
    for (const kolom of COLUMNS) {
      // other programs write all digits of a number
      const { all, lost, baris } = this.#numbers[kolom]
      if (lost * 2 > all) return refuse('sel_angka', { kolom, baris })
    }
    return null
  }
}

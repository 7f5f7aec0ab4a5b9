import { isFullTanggal } from '../../../platform/lib/date.ts'
import { oncePerCell, withoutSigns } from '../../../platform/lib/formats/table/cell-values.ts'
import { isSixteenDigits, nikBirth, readDigits } from '../../../platform/lib/fields/nik.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import {
  hubunganReader,
  jenisKelaminReader,
  KEPALA_KELUARGA,
  marriageReader,
} from '../../../core/penduduk/cells/code-tables.ts'
import { readBirth, splitBirth, readNikBirth } from '../read/values/birth-cell.ts'
import type { Kolom } from '../../../core/table/vocabulary/column-names.ts'
import { isStatusWord } from '../read/values/words.ts'
import { isAid, readPresence } from '../../../core/table/vocabulary/mark-words.ts'
import { isWordColumn } from '../read/values/word-columns.ts'
import { dropPoint } from '../read/layout/layout-cells.ts'

export interface ColumnContext {
  isDesa(kode_desa: string): boolean
  thisYear: number
}

/** A column means something when so many of its cells do. */
export const MOST_OF = 0.8
export const LEAST_CELLS = 3
const LONG_NUMBER = /^\d{11,}$/

/** A column of the first records: its name and its cells. */
export class Column {
  readonly judul: string
  readonly cells: readonly string[]
  readonly filled: readonly string[]
  /** How often each filled cell stands in it. A survey has hundreds of columns with few different cells. */
  readonly #counts = new Map<string, number>()

  constructor(judul: string, rows: readonly (readonly string[])[], n: number) {
    this.judul = judul
    const read = oncePerCell((cell) => withoutSigns(dropPoint(readOptionalCell(cell))))
    this.cells = rows.map((cells) => read(cells[n]))
    this.filled = this.cells.filter((cell) => cell !== '')
    for (const cell of this.filled) this.#counts.set(cell, (this.#counts.get(cell) ?? 0) + 1)
  }

  /** Each filled cell once. */
  get distinct(): string[] {
    return [...this.#counts.keys()]
  }

  /** Do most of the filled cells pass this test? */
  isMostly(test: (cell: string) => boolean): boolean {
    return this.filled.length >= LEAST_CELLS && this.#hasAtLeast(MOST_OF * this.filled.length, test)
  }

  #hasAtLeast(least: number, test: (cell: string) => boolean): boolean {
    let possible = this.filled.length
    for (const [cell, count] of this.#counts) {
      if (!test(cell)) possible -= count
      if (possible < least) break
    }
    return possible >= least
  }

  /** Do its cells hold something else than its name says? (`No KK` with 1, 2, 3; a village's code of the statistics office.) */
  contradicts(kolom: Kolom | '', { isDesa, thisYear }: ColumnContext): boolean {
    if (this.isMisshapen(kolom)) return true
    if (kolom === 'tempat_lahir' || kolom === 'alamat')
      return this.isMostly((cell) => /^[\d\W]+$/.test(cell) && isDate(cell, thisYear))
    if (kolom === 'nik' || kolom === 'no_kk')
      return this.isMostly((cell) => readDigits(cell).replace(/\D/g, '').length < 10)
    if (kolom === 'kode_desa') return this.isMostly((cell) => !isDesa(readDigits(cell)))
    if (kolom === 'tanggal_lahir')
      return this.isMostly((cell) => !isDate(cell, thisYear) && !/^\d{6,7}$/.test(cell))
    if (kolom === 'nama_lengkap' || kolom === 'nama_ibu_kandung')
      return this.isMostly((cell) => /^\d+$/.test(cell))
    return false
  }

  /** Does it hold long numbers where a place or a word belongs? */
  isMisshapen(kolom: Kolom | ''): boolean {
    // an unknown status holds its row, which it would not do unread
    const isWord = isWordColumn(kolom) && !isAid(kolom) && kolom !== 'status_dasar'
    const isText = isWord || /^(tempat_|alamat|dusun|r[tw]|nama_ibu)/.test(kolom)
    const { length } = this.filled
    return isText && length > 0 && this.#hasAtLeast(MOST_OF * length, (cell) => LONG_NUMBER.test(cell))
  }

  /** A heading about the birth may stand above the place, the date, or both. */
  birthKind(named: Kolom, thisYear: number): Kolom {
    if (this.#hasPlaceAndDate(thisYear)) return 'tempat_tanggal_lahir'
    if (named !== 'tempat_tanggal_lahir' || this.filled.length === 0) return named
    const parts = this.filled.map(splitBirth)
    if (parts.every(({ tanggal }) => tanggal === '')) return 'tempat_lahir'
    return parts.every(({ tempat }) => tempat === '') ? 'tanggal_lahir' : named
  }

  #hasPlaceAndDate(thisYear: number): boolean {
    return this.#hasAtLeast((this.filled.length + 1) / 2, (cell) => {
      const { tempat, tanggal } = splitBirth(cell)
      return tempat !== '' && isDate(tanggal, thisYear)
    })
  }

  /** What the cells alone say. Names of people say nothing: they may be those of the father. */
  meaning({ isDesa, thisYear }: ColumnContext, nik: Column | undefined): Kolom | '' {
    if (this.isMostly((cell) => isSixteenDigits(readDigits(cell)))) return this.#numberKind()
    if (this.isMostly((cell) => isDesa(readDigits(cell)))) return 'kode_desa'
    if (nik && this.#isBirthOf(nik, thisYear)) return 'tanggal_lahir'
    if (nik && this.#hasPlaceAndDate(thisYear)) return 'tempat_tanggal_lahir'
    if (this.isMostly(isStatusWord) && this.speaksOfLife()) return 'status_dasar'
    const reads = (read: (cell: string) => number) =>
      this.isMostly((cell) => /\D/.test(cell) && read(cell) > 0)
    if (reads(jenisKelaminReader())) return 'jenis_kelamin'
    // one word in every row is the list's kind of people, such as parents, unless all are heads
    const readRelation = hubunganReader('siak')
    const isOfFamilies = this.#counts.size > 1 || readRelation(this.filled[0] ?? '') === KEPALA_KELUARGA
    if (isOfFamilies && reads(readRelation)) return 'hubungan_keluarga'
    if (reads(marriageReader())) return 'status_kawin'
    return this.isMostly((cell) => /^(\+?62|0)8\d{7,11}$/.test(cell.replace(/[\s-]/g, ''))) ? 'telepon' : ''
  }

  /** "Ada" and "aktif" are said of water and of cards too. */
  speaksOfLife(): boolean {
    return this.filled.some((cell) => isStatusWord(cell) && (/hidup/i.test(cell) || !readPresence(cell)))
  }

  /** The numbers of women show a NIK (their day is 41 and more); numbers that stand on several rows, a family card. */
  #numberKind(): Kolom | '' {
    const numbers = this.filled.map(readDigits)
    const isWoman = (one: string) => Number(one.slice(6, 8)) > 40 && nikBirth(one) !== null
    if (numbers.filter(isWoman).length > numbers.length / 10) return 'nik'
    return new Set(numbers).size < MOST_OF * numbers.length ? 'no_kk' : ''
  }

  #isBirthOf(nik: Column, thisYear: number): boolean {
    const isDay = oncePerCell((cell) => isDate(cell, thisYear))
    if (!this.distinct.some((cell) => isDay(cell))) return false
    const dated = this.cells.flatMap((cell, n) => {
      const birth = isDay(cell) && birthIn(nik.cells[n])
      return birth ? [{ cell, birth }] : []
    })
    const least = Math.max(1, Math.min(LEAST_CELLS, this.cells.length))
    return isMostly(dated, ({ cell, birth }) => readBirth(cell, { thisYear }) % 10_000 === birth, least)
  }
}

export function isMostly<T>(all: readonly T[], test: (one: T) => boolean, least = 1): boolean {
  return all.length >= least && all.filter(test).length >= MOST_OF * all.length
}

/** Day and month in a NIK, as 'month*100 + day'. */
export function birthIn(nik: string | undefined): number | null {
  const birth = readNikBirth(nik)
  return birth && birth.bulan * 100 + birth.hari
}

function isDate(cell: string, thisYear: number): boolean {
  return [false, true].some((isMonthFirst) => isFullTanggal(readBirth(cell, { thisYear, isMonthFirst })))
}

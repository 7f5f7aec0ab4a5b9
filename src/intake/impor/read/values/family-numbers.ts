import { isStandIn, isWellFormed, readDigits } from '../../../../platform/lib/fields/nik.ts'
import { strictNama } from '../../../../platform/lib/text/strict-name.ts'
import { readOptionalCell, saysNone } from '../../../../core/penduduk/cells/cell.ts'
import { KEPALA_KELUARGA } from '../../../../core/penduduk/cells/code-tables.ts'
import { readExtraColumns } from '../layout/extra-columns.ts'
import { readHeader } from '../../../../core/table/vocabulary/header.ts'
import type { Baris } from '../row.ts'

/** A row of a family that a number holds together. */
export interface Member {
  baris: number
  /** '' unless it is well formed. */
  nik: string
  nama_lengkap: string
  hubungan_keluarga: number
}

/** Its members in the file's order. */
export type NumberedFamily = readonly Member[]

interface Row extends Member {
  sheet: string
  /** Rows that follow each other with one number have the same. */
  run: number
}

/** What lists write for "no number": 0000, 9999999999999999. */
const FILLER = /^0+$|^(\d)\1{5,}$/
/** Such numbers begin at 1 again on each sheet. */
const RUNNING_DIGITS = 4
const MISTYPED = 'kk '

/**
 * Collects the families of rows without a valid card: by the file's own family number, or by the same temporary or mistyped card. A number holds within
 * its village; where it has several heads, within its sheet, and then only for rows that follow each other.
 */
export class FamilyNumbers {
  readonly #rows = new Map<string, Row[]>()
  readonly #at: number
  readonly #card: number
  readonly #origin: number
  #key = ''
  #run = 0
  /** A head with a card is kept only when somebody without one follows. */
  #head: Row | null = null

  constructor(head: readonly string[]) {
    this.#at = readExtraColumns(head).get('id_keluarga') ?? -1
    this.#card = readHeader(head)?.no_kk ?? -1
    this.#origin = head.lastIndexOf('lembar')
  }

  /** A first look, which spares reading the whole row. */
  mayHaveNumber(cells: readonly string[]): boolean {
    const card = cells[this.#card] ?? ''
    return this.#at >= 0 || (card !== '' && !isWellFormed(card)) || isStandIn(card)
  }

  /** For a row that `see` does not get. */
  endRun(): void {
    this.#key = ''
  }

  /** '' for a row that has no number. */
  numberOf(cells: readonly string[], read: Baris): string {
    const number = this.#at < 0 ? '' : readOptionalCell(cells[this.#at]).toLowerCase().replace(/\.0$/, '')
    if (number !== '' && !saysNone(number) && !FILLER.test(number) && !number.startsWith('#')) return number
    if (read.no_kk_well_formed) return ''
    if (read.no_kk === '') {
      // a temporary card is no card, but it still says who lives together
      const written = readDigits(readOptionalCell(cells[this.#card]))
      return isWellFormed(written) ? written : ''
    }
    return /\d/.test(read.no_kk) && !FILLER.test(read.no_kk) ? MISTYPED + readDigits(read.no_kk) : ''
  }

  /** Call it for every person's row, in order. Returns whether the row has a number. */
  see(baris: number, cells: readonly string[], read: Baris): boolean {
    const number = this.numberOf(cells, read)
    const key = number && `${read.kode_desa}/${number}`
    if (key !== this.#key) [this.#key, this.#run, this.#head] = [key, this.#run + 1, null]
    const { nama_lengkap, hubungan_keluarga, no_kk_well_formed } = read
    if (key === '' || (no_kk_well_formed && hubungan_keluarga !== KEPALA_KELUARGA)) return key !== ''
    const sheet = cells[this.#origin]?.replace(/, baris \d+$/, '') ?? ''
    const nik = isWellFormed(read.nik) ? read.nik : ''
    const row = { baris, nik, nama_lengkap, hubungan_keluarga, sheet, run: this.#run }
    const rows = this.#rows.get(key) ?? []
    if (no_kk_well_formed && rows.length === 0) this.#head = row
    else {
      rows.push(...(this.#head ? [this.#head, row] : [row]))
      this.#rows.set(key, rows)
      this.#head = null
    }
    return true
  }

  /** After the last row. */
  list(): NumberedFamily[] {
    const numbered = [...this.#rows].map(([key, rows]) => ({ number: key.slice(key.indexOf('/') + 1), rows }))
    const restarts = numbered.some(({ rows }) => new Set(headsOf(rows).map(({ sheet }) => sheet)).size > 1)
    return numbered.flatMap(({ number, rows }) => {
      if (number.startsWith(MISTYPED))
        return split(rows, 'run').flatMap((run) => (countHeads(run) === 1 ? [run] : run.map((row) => [row])))
      const isRunning = number.length <= RUNNING_DIGITS && headsOf(rows).length === 0
      const sheets = restarts || isRunning ? split(rows, 'sheet') : [rows]
      return sheets.flatMap((own) => (countHeads(own) > 1 ? split(own, 'run') : [own]))
    })
  }
}

function split(rows: readonly Row[], by: 'sheet' | 'run'): Row[][] {
  return [...Map.groupBy(rows, (row) => row[by]).values()]
}

function headsOf(rows: readonly Row[]): Row[] {
  return rows.filter(({ hubungan_keluarga }) => hubungan_keluarga === KEPALA_KELUARGA)
}

/** A row that is repeated is one head. */
function countHeads(rows: readonly Row[]): number {
  const heads = headsOf(rows)
  return heads.length < 2
    ? heads.length
    : new Set(heads.map((row) => row.nik || strictNama(row.nama_lengkap))).size
}

import { type DateOrder, judgeDateOrder, readCodeCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { RowFate } from '../../platform/lib/formats/table/table-account.ts'
import type { LeftOut, SeenColumn, Word } from '../../platform/lib/formats/table/table-reading.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { readCell } from '../penduduk/cells/cell.ts'
import { speaksAgainst } from './table-titles.ts'
import { sumRows } from './table-choose.ts'

/** A column with more different cells holds names or numbers, and the rest of them are not counted. */
export const MOST_WORDS = 100
const MOST_QUOTED = 100
const LONGEST_QUOTE = 200
/** Sixteen digits with a day and a month in their place. A card's number looks the same. */
const NIK = /(?<!\d)[1-9]\d{5}[0-7]\d[01]\d{7}(?!\d)/
const MAY_BE_DATE = /^\d\d?\D/
const CARD = /\bkk\b|kartu keluarga/i

/** Counts what one column holds. */
class ColumnTally {
  filled = 0
  readonly words = new Map<string, Word>()
  readonly orders = new Set<DateOrder>()

  see(cell: string, mostWords: number): void {
    const text = mostWords === 0 ? cell : readCell(cell)
    if (text === '') return
    this.filled += 1
    if (mostWords === 0) return
    let word = this.words.get(text)
    if (!word) {
      const order = MAY_BE_DATE.test(text) && judgeDateOrder([text])
      if (order === 'hari' || order === 'bulan') this.orders.add(order)
      // a refusal may first stand after a hundred other remarks
      const { size } = this.words
      if (size >= mostWords && (size >= 2 * mostWords || !/[a-z]/i.test(text) || !speaksAgainst(text))) return
      this.words.set(text, (word = { text, rows: 0 }))
    }
    word.rows += 1
  }
}

/** A column from its tallies on one or more sheets. */
export function seeColumn(
  tallies: readonly (ColumnTally | undefined)[],
  column: Pick<SeenColumn, 'judul' | 'rows' | 'isSample'>,
): SeenColumn {
  const all = tallies.flatMap((one) => [...(one?.words.values() ?? [])])
  const spellings = Map.groupBy(all, ({ text }) => text.toUpperCase())
  const words = [...spellings.values()].map((same) => ({ text: same[0]?.text ?? '', rows: sumRows(same) }))
  return {
    ...column,
    filled: sumBy(tallies, (one) => one?.filled ?? 0),
    words: words.toSorted((a, b) => b.rows - a.rows),
    orders: tallies.flatMap((one) => [...(one?.orders ?? [])]),
  }
}

/** Counts a pass over a file at any door: what becomes of its rows, what their columns hold, and what is left out. */
export class RowTally {
  readonly rows: Partial<Record<RowFate, number>> = {}
  readonly leftOut: LeftOut = { rows: [], more: 0, nik: { read: 0, inColumns: 0, inRows: 0 } }
  readonly columns: ColumnTally[] = []
  /** Hidden and struck rows that were read. */
  hidden = 0
  struck = 0

  /** `mostWords`: how many different cells of each column are counted, if not the usual number. */
  seeCells(cells: readonly string[], mostWords?: readonly number[]): void {
    for (let n = 0; n < cells.length; n += 1)
      if (cells[n]?.trim())
        (this.columns[n] ??= new ColumnTally()).see(
          cells[n] ?? '',
          mostWords ? (mostWords[n] ?? 0) : MOST_WORDS,
        )
  }

  /** `names`: what each cell is read as. */
  see(fate: RowFate, record: FileRecord, lembar: string, names: readonly string[]): void {
    const { cells, baris, merged } = record
    const { rows, nik } = this.leftOut
    const count = (this.rows[fate] ?? 0) + 1
    this.rows[fate] = count
    if (fate === 'isi') {
      if (record.isHidden) this.hidden += 1
      for (let n = 0; n < cells.length; n += 1) {
        const name = names[n]
        if ((!name || name.startsWith('nik')) && hasNik(cells[n])) nik[name ? 'read' : 'inColumns'] += 1
      }
    } else if (fate !== 'induk') {
      const text = cells.filter((cell, n) => cell.trim() !== '' && !merged?.includes(n)).join(' · ')
      const isCard = fate === 'judul' && CARD.test(text)
      if (!isCard && cells.some((cell, n) => names[n] !== 'no_kk' && hasNik(cell))) nik.inRows += 1
      if (count > MOST_QUOTED) this.leftOut.more += 1
      else rows.push({ fate, baris, lembar, text: text.slice(0, LONGEST_QUOTE) })
    }
  }
}

function hasNik(cell = ''): boolean {
  return cell.length >= 16 && (NIK.test(cell) || (/^\W?\d/.test(cell) && NIK.test(readCodeCell(cell))))
}

import { type DateOrder, judgeDateOrder, readCodeCell } from '../../platform/lib/formats/table/cell-values.ts'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { RowFate, Account } from '../../platform/lib/formats/table/table-account.ts'
import type { LeftOut, Word, ChosenColumn } from '../../platform/lib/formats/table/table-reading.ts'
import { isMasked } from '../../platform/lib/fields/nik.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { readCell } from '../penduduk/cells/cell.ts'
import { speaksAgainst } from './table-titles.ts'
import { sumRows } from './table-choose.ts'
import type { Layout } from './table-layout.ts'
import type { SheetWindow } from './sheet-window.ts'

/** A column with more different cells holds names or numbers, and the rest of them are not counted. */
export const MOST_WORDS = 100
const EXAMPLES = 12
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

/** The tally of some rows, and the file's column of each of their cells. */
type Tallied = { tally: RowTally; places: readonly number[] }

/** What each column of a file holds, read as `names`. Only those that one of the `parts` has. */
export function seeColumns<C extends string>(
  { headings, sheets }: Layout,
  parts: readonly Tallied[],
  names: readonly (C | '')[],
): ChosenColumn<C>[] {
  const hidden = sheets.flatMap(({ sheet, places }) => sheet.hiddenColumns.map((n) => places[n]))
  return headings.flatMap((judul, place): ChosenColumn<C> | [] => {
    const own = parts.filter(({ places }) => places.includes(place))
    if (own.length === 0) return []
    const tallies = own.flatMap(({ tally, places }) => tally.columns[places.indexOf(place)] ?? [])
    const all = tallies.flatMap((one) => [...one.words.values()])
    const spellings = Map.groupBy(all, ({ text }) => text.toUpperCase())
    const words = [...spellings.values()].map((same) => ({ text: same[0]?.text ?? '', rows: sumRows(same) }))
    return {
      judul,
      place,
      sebagai: names[place] ?? '',
      rows: sumBy(own, ({ tally }) => tally.seen),
      filled: sumBy(tallies, (one) => one.filled),
      words: words.toSorted((a, b) => b.rows - a.rows),
      orders: tallies.flatMap((one) => [...one.orders]),
      isSample: parts.some(({ tally }) => tally.isSample),
      isHidden: hidden.includes(place),
    }
  })
}

/** `after`: the rows of a sheet that is read are numbered on from this number. */
export type CountedSheet = Account['sheets'][number] & { after: number }

/** Counts a pass over a file at any door: what becomes of its rows, what their columns hold, and what is left out. */
export class RowTally {
  readonly rows: Partial<Record<RowFate, number>> = {}
  /** The first rows of each kind. */
  readonly examples: Partial<Record<RowFate, number[]>> = {}
  readonly sheets: CountedSheet[] = []
  readonly leftOut: LeftOut = { rows: [], nik: { read: 0, inColumns: 0, inRows: 0 } }
  readonly columns: ColumnTally[] = []
  /** Hidden and struck rows that were read. */
  hidden = 0
  struck = 0
  /** The rows that `columns` are about. */
  seen = 0
  /** The pass has ended before the file. */
  isSample = false
  /** For a page that shows the sheet. */
  window: SheetWindow | undefined

  /** `mostWords`: how many different cells of each column are counted, if not the usual number. */
  seeCells(cells: readonly string[], mostWords?: readonly number[]): void {
    this.seen += 1
    for (let n = 0; n < cells.length; n += 1) {
      const cell = cells[n]
      const most = mostWords ? (mostWords[n] ?? 0) : MOST_WORDS
      if (cell?.trim()) (this.columns[n] ??= new ColumnTally()).see(cell, most)
    }
  }

  /** `names`: what each cell is read as. Only with them is `leftOut` filled. */
  see(fate: RowFate, record: FileRecord, sheet: CountedSheet, names?: readonly string[]): void {
    const { cells, baris, merged } = record
    const { rows, nik } = this.leftOut
    const count = (this.rows[fate] ?? 0) + 1
    this.rows[fate] = count
    sheet.rows += 1
    if (count <= EXAMPLES) (this.examples[fate] ??= []).push(sheet.isRead ? sheet.after + baris : baris)
    if (fate === 'isi' && record.isHidden) this.hidden += 1
    if (!names || fate === 'induk') return
    if (fate === 'isi') {
      for (let n = 0; n < cells.length; n += 1) {
        const name = names[n]
        if ((!name || name.startsWith('nik')) && hasNik(cells[n]))
          nik[name && isOnlyNumber(cells[n]) ? 'read' : 'inColumns'] += 1
      }
    } else {
      const text = cells.filter((cell, n) => cell.trim() !== '' && !merged?.includes(n)).join(' · ')
      const isCard = fate === 'judul' && CARD.test(text)
      if (!isCard && cells.some((cell, n) => names[n] !== 'no_kk' && hasNik(cell))) nik.inRows += 1
      if (count <= MOST_QUOTED)
        rows.push({ fate, baris, lembar: sheet.nama, text: text.slice(0, LONGEST_QUOTE) })
    }
  }

  toAccount({ format }: Layout, columns: Account['columns'] = [], notes: string[] = []): Account {
    return { format, sheets: this.sheets, rows: this.rows, hidden: this.hidden, columns, words: [], notes }
  }
}

/** A NIK among words, or beside a second one, matches nobody. */
function isOnlyNumber(cell = ''): boolean {
  return cell.length === 16 || readCodeCell(cell).length === 16 || isMasked(cell)
}

export function hasNik(cell = ''): boolean {
  if (cell.length < 16) return false
  return NIK.test(cell) || (/^\W*\d/.test(cell) && (NIK.test(readCodeCell(cell)) || isMasked(cell)))
}

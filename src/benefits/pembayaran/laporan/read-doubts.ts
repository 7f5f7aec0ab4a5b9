import { readCodeCell, readNumberCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { sumRows, tellColumn } from '../../../core/table/table-choose.ts'
import type { FoundRow } from '../../../core/table/table-gather.ts'
import { holdsNames } from '../../../core/table/table-likeness.ts'
import type { ReadColumn, Reading } from '../../../core/table/table-reading.ts'
import { findAsked } from '../../../core/table/table-row-notes.ts'
import { isUsual, listRemarks } from '../../../core/table/table-splits.ts'
import { hasNik } from '../../../core/table/table-tally.ts'
import { knowsRemark } from './read-remarks.ts'

const LONGEST_QUOTE = 200
/** A NIK or an account may be somebody else's, whose erasure would not find it here. */
const LONG_NUMBER = /\d(?:[ .-]?\d){9,}/g

/**
 * Returns a function that quotes a row's cells about which a page would have asked: remarks that are not understood, a note,
 * another NIK, and another amount than `jumlah`. '' for a row without any.
 */
export function doubtReader(reading: Reading): (row: FoundRow<string>, jumlah: number | null) => string {
  const unasked = new Map(reading.listUnasked().map((one) => [one.parameter, one]))
  if (unasked.size === 0) return () => ''
  // a page first asks whether remarks that all differ are names
  const mayBeNames = (column: ReadColumn): boolean =>
    unasked.has(`kolom.${column.place}`) && holdsNames(column) && listRemarks(column, false).length > 0
  const mayBeAmounts = ({ place }: ReadColumn): boolean =>
    unasked.get(`kolom.${place}`)?.pilihan.some(({ nilai }) => nilai === 'jumlah') ?? false
  const amounts = new Map(reading.columns.filter(mayBeAmounts).map((one) => [one, isSparse(one, reading)]))
  const columns = reading.columns.filter(
    (one) => unasked.has(`saring.${one.place}`) || mayBeNames(one) || amounts.has(one),
  )
  const placesOn = new Map(reading.sheets.map(({ sheet, places }) => [sheet.nama, places]))
  return ({ record, lembar, cells }, jumlah) => {
    const own = [cells['nik'], cells['no_kk']].map((cell) => readCodeCell(cell ?? ''))
    const quotes = columns.flatMap((column) => {
      const at = placesOn.get(lembar)?.indexOf(column.place) ?? -1
      const text = readOptionalCell(record.cells[at])
      const amount =
        amounts.has(column) && at >= 0 ? readNumberCell(text || '0', record.numbers?.includes(at)) : null
      if (amount !== null)
        return amount === jumlah || (amount === 0 && amounts.get(column))
          ? []
          : `${tellColumn(column)}: ${record.cells[at] || '–'}`
      const isIdle = hasNik(text) ? own.includes(readCodeCell(text)) : isUsual({ text, rows: 1 })
      return isIdle || knowsRemark(text, column.judul) ? [] : `${tellColumn(column)}: ${text}`
    })
    for (const note of record.notes ?? []) {
      const question = unasked.get(findAsked(note, reading.questions))
      // a free note may name other people, whose erasure would not find it here
      if (question) quotes.push((note.kind !== 'catatan' && note.text) || question.teks)
    }
    return quotes.join('; ').replace(LONG_NUMBER, '…').slice(0, LONGEST_QUOTE)
  }
}

/** In a column of deductions, unlike one of what was received, 0 or nothing is the usual and says nothing against a payment. */
function isSparse({ words, rows }: ReadColumn, { columns }: Reading): boolean {
  const due = columns
    .find(({ sebagai }) => sebagai === 'jumlah')
    ?.words.map(({ text }) => readNumberCell(text))
  const filled = words.filter(({ text }) => readNumberCell(text))
  return sumRows(filled) * 2 < rows && !filled.some(({ text }) => due?.includes(readNumberCell(text)))
}

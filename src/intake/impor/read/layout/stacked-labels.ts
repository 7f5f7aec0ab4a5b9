import type { FileRecord } from '../../../../platform/lib/formats/csv/csv-file.ts'
import type { TableSheet } from '../../../../platform/lib/formats/table/table-sheet.ts'
import { isSixteenDigits, readDigits } from '../../../../platform/lib/fields/nik.ts'
import { readCell } from '../../../../core/penduduk/cells/cell.ts'
import { mapRecords } from '../../../../core/table/table-layout.ts'
import { findKolom } from '../../../../core/table/vocabulary/column-names.ts'
import { findCardLabel, isLabel } from './labels.ts'

/** The head of the people follows a family's labels within so many rows. */
const HEAD_WITHIN = 4

/**
 * The first row of labels whose values stand under them, as in a population book: "No. KK" above the number, with the
 * people's head below or above. Null when there is none: the same words may head a list of families.
 */
export function findStackedLabels(sample: readonly FileRecord[], isHeadBelow: boolean): FileRecord | null {
  const at = sample.findIndex(({ cells }) => findCardLabel(cells) >= 0)
  const [labels, values, ...below] = at < 0 ? [] : sample.slice(at, at + 2 + HEAD_WITHIN)
  if (!labels || !values) return null
  const card = readDigits(readCell(values.cells[findCardLabel(labels.cells)] ?? ''))
  const around = isHeadBelow ? below : [...sample.slice(0, at), ...below]
  return isSixteenDigits(card) && around.some(({ cells }) => isHead(cells)) ? labels : null
}

/** The sheet with each such value behind its label, "No. KK : 32...", as `readLabels` knows them. */
export function unstackLabels(sheet: TableSheet): TableSheet {
  return mapRecords(sheet, () => {
    let labels: FileRecord | null = null
    let head: readonly string[] = []
    return (record) => {
      if (findCardLabel(record.cells) >= 0) labels = record
      else if (head.length === 0 && isHead(record.cells)) head = record.cells
      // the labels alone end the family above, also when no values follow
      if (labels === record) return joinLabels(record, [], record.baris)
      return labels && standsUnder(record, labels, head)
        ? joinLabels(labels, record.cells, record.baris)
        : record
    }
  })
}

/** Labels that are printed once on a page hold for each later row with a card in their place, and no NIK. */
function standsUnder({ baris, cells }: FileRecord, labels: FileRecord, head: readonly string[]): boolean {
  const isLabelled = (cell: string, n: number) => cell.trim() === '' || (labels.cells[n] ?? '') !== ''
  if (!cells.every(isLabelled) || isHead(cells)) return false
  const isNumber = (at: number) => isSixteenDigits(readDigits(readCell(cells[at] ?? '')))
  return (
    baris === labels.baris + 1 ||
    (isNumber(findCardLabel(labels.cells)) && !isNumber(head.map(findKolom).indexOf('nik')))
  )
}

function isHead(cells: readonly string[]): boolean {
  return cells.map(findKolom).includes('nama_lengkap')
}

function joinLabels({ cells }: FileRecord, values: readonly string[], baris: number): FileRecord {
  const names = cells.map((label) => readCell(label).replace(/(?<![.: ])[.: ]+$/, ''))
  return { baris, cells: names.map((name, n) => (isLabel(name) ? `${name} : ${values[n] ?? ''}` : '')) }
}

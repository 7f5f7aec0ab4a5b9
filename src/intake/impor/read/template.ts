import { writeXlsx } from '../../../platform/lib/formats/xlsx-write.ts'
import { COLUMNS } from './header.ts'

const ROWS = 1_000

/**
 * An empty file of proposals. All cells have the format "text", so that a spreadsheet does not change sixteen-digit
 * numbers.
 */
export function templateXlsx(): AsyncGenerator<Buffer> {
  const empty = COLUMNS.map(() => '')
  const rows = [COLUMNS, ...Array.from({ length: ROWS }, () => empty)]
  return writeXlsx({ nama: 'Usulan', widths: COLUMNS.map(() => 18), rows })
}

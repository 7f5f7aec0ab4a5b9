import { writeXlsx } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import { type ResultInput, resultCsv, resultRows } from './result.ts'
import { writeWhole } from './check/write-codes-csv.ts'

const COLUMN_WIDTHS = [8, 14, 24, 60]

/** Writes the result with the findings beside the rows, as .xlsx or CSV depending on the name in `path`. Written atomically. */
export async function writeResult(path: string, input: ResultInput): Promise<void> {
  const isXlsx = path.toLowerCase().endsWith('.xlsx')
  await writeWhole(path, () => (isXlsx ? resultXlsx(input) : resultCsv(input)))
}

/** The result as an .xlsx. Every cell is text, so that no formula runs and no digit is lost. */
export function resultXlsx(input: ResultInput): AsyncGenerator<Buffer> {
  const rows = async function* () {
    for await (const batch of resultRows(input)) yield* batch
  }
  return writeXlsx({ nama: 'Hasil', widths: COLUMN_WIDTHS, rows: rows(), count: input.jumlah + 1 })
}

import { openTableFile, sourceOf } from '../../../src/platform/lib/formats/table/table-file.ts'

/** The cells of a workbook or CSV, by the name of the sheet. */
export async function readSheets(bytes: Buffer): Promise<Record<string, string[][]>> {
  const found: Record<string, string[][]> = {}
  for (const sheet of (await openTableFile(sourceOf(bytes), (cells) => cells.length)).sheets)
    found[sheet.nama] = (await Array.fromAsync(sheet.read())).flat().map(({ cells }) => cells)
  return found
}

import ExcelJS from 'exceljs'

export type Sheets = Record<string, Record<string, unknown>[]>

/** Each sheet's rows by their headings, read by a library that is not ours. */
export async function readSheets(file: Buffer): Promise<Sheets> {
  const book = await new ExcelJS.Workbook().xlsx.load(new Uint8Array(file).buffer)
  const sheets: Sheets = {}
  for (const sheet of book.worksheets) {
    const [headings = [], ...rows] = sheet.getSheetValues().filter((row) => Array.isArray(row))
    sheets[sheet.name] = rows.map((row) =>
      Object.fromEntries(headings.flatMap((name, n) => [[name, row[n] ?? null]])),
    )
  }
  return sheets
}

import assert from 'node:assert/strict'
import type { FileRecord, FileSource } from '../../../src/platform/lib/formats/csv/csv-file.ts'
import { openTableFile } from '../../../src/platform/lib/formats/table/table-file.ts'
import { zipForTest } from '../../../src/platform/lib/formats/spreadsheet/zip-for-test.ts'

/** The first visible sheet of a workbook, in batches. */
export async function* readXlsx(source: FileSource): AsyncGenerator<FileRecord[]> {
  const { format, sheets } = await openTableFile(source, () => 0)
  assert.equal(format, 'xlsx')
  yield* sheets.find(({ isHidden }) => !isHidden)?.read() ?? []
}

interface TestSheet {
  nama: string
  isHidden?: true
  rows: readonly (readonly string[])[]
}

/** An .xlsx with several sheets of text. */
export function workbookOf(sheets: readonly TestSheet[]): Buffer {
  const tabs = sheets.map(
    ({ nama, isHidden }, n) =>
      `<sheet name="${nama}" state="${isHidden ? 'hidden' : 'visible'}" r:id="r${n}"/>`,
  )
  const targets = sheets.map((_, n) => `<Relationship Id="r${n}" Target="s${n}.xml"/>`)
  const cellOf = (text: string) => `<c t="inlineStr"><is><t>${text}</t></is></c>`
  const parts = sheets.map(({ rows }, n) => {
    const lines = rows.map((row) => `<row>${row.map(cellOf).join('')}</row>`)
    return { name: `xl/s${n}.xml`, body: `<worksheet><sheetData>${lines.join('')}</sheetData></worksheet>` }
  })
  return zipForTest([
    { name: 'xl/workbook.xml', body: `<workbook><sheets>${tabs.join('')}</sheets></workbook>` },
    { name: 'xl/_rels/workbook.xml.rels', body: `<Relationships>${targets.join('')}</Relationships>` },
    ...parts,
  ])
}

import { zipForTest } from '../../src/platform/lib/formats/zip-for-test.ts'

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

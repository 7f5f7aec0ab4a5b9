import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { test } from 'node:test'
import ExcelJS from 'exceljs'
import { openTableFile, sourceOf } from '../table/table-file.ts'
import { writeZip } from './zip-write.ts'

/** The struck cells of the first sheet. */
async function readStruck(bytes: Buffer): Promise<string[]> {
  const [sheet] = (await openTableFile(sourceOf(bytes), () => 0)).sheets
  const records = (await Array.fromAsync(sheet?.read() ?? [])).flat()
  return records.flatMap(({ cells, struck = [] }) => struck.map((at) => cells[at] ?? ''))
}

test('in an .xlsx the font of a cell strikes it through, or that of a part of its text', async () => {
  const book = new ExcelJS.Workbook()
  const sheet = book.addWorksheet('A')
  const run = (text: string, strike: boolean) => ({ text, font: { strike } })
  sheet.addRows([
    ['Ujang', 'Euis'],
    [
      { richText: [run('Asep', true), run(' wafat', false)] },
      { richText: [run('Dede', false), run(' ', true)] },
    ],
    ['Ujang', 7],
  ])
  sheet.getCell('B1').font = { bold: true }
  sheet.getRow(3).font = { strike: true }
  assert.deepEqual(await readStruck(Buffer.from(await book.xlsx.writeBuffer())), ['Asep wafat', 'Ujang', '7'])
})

test('in an .ods the style of a cell, of its column or of a span does, also by its parent', async () => {
  const style = (name: string, line: string, parent = '') =>
    `<style:style style:name="${name}" style:parent-style-name="${parent}">${line && `<style:text-properties style:text-line-through-style="${line}"/>`}</style:style>`
  const cell = (text: string, name = '') =>
    `<table:table-cell${name && ` table:style-name="${name}"`}><text:p>${text}</text:p></table:table-cell>`
  const content = `<office:document-content>${style('a', '', 'Coret')}${style('b', 'none', 'Coret')}${style('t', 'solid')}
    <office:spreadsheet><table:table><table:table-column/><table:table-column table:default-cell-style-name="a"/>
    <table:table-row>${cell('Ujang', 'a')}${cell('Euis', 'b')}</table:table-row>
    <table:table-row>${cell('Dede')}${cell('Asep')}${cell('<text:span text:style-name="t">Ai</text:span>')}</table:table-row>
    </table:table></office:spreadsheet></office:document-content>`
  const parts = { 'content.xml': content, 'styles.xml': `<s>${style('Coret', 'solid')}</s>` }
  const zip = writeZip(Object.entries(parts).map(([name, text]) => ({ name, pieces: [text] })))
  assert.deepEqual(await readStruck(await buffer(zip)), ['Ujang', 'Asep', 'Ai'])
})

test('in a web page a tag, a style or a class does, on a cell or on its row', async () => {
  const page = `<html><style>.xl65 { color: red } td.xl66, .x { text-decoration: line-through }</style><table>
    <tr><td><s>Ujang</s><td class=xl65>Euis<td class="a xl66">Asep
    <tr style="text-decoration:line-through"><td>Dede<td>Ai<tr><td>Iis<del> </del></table></html>`
  assert.deepEqual(await readStruck(Buffer.from(page)), ['Ujang', 'Asep', 'Dede', 'Ai'])
})

test('an .xls that Gnumeric wrote has the struck cells of the workbook that it was made from', async () => {
  const read = (name: string) =>
    readStruck(readFileSync(new URL(`../../../../../data/berkas-2/${name}`, import.meta.url)))
  const expected = await read('06-baris-dicoret.xlsx')
  assert.ok(expected.length >= 3)
  assert.deepEqual(await read('06-baris-dicoret.xls'), expected)
})

import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import ExcelJS from 'exceljs'
import { type LimitName, LimitProblem } from '../../limits.ts'
import { readXlsx } from '../../../../../test/support/files/workbook.ts'
import { XlsxFault } from './xlsx-fault.ts'
import { writeXlsx } from './xlsx-write.ts'
import { type ZipPart, zipForTest } from './zip-for-test.ts'

const dir = await mkdtemp(join(tmpdir(), 'setara-xlsx-'))
after(() => rm(dir, { recursive: true }))
const path = join(dir, 'a.xlsx')

async function read(): Promise<[number, ...string[]][]> {
  const out: [number, ...string[]][] = []
  for await (const batch of readXlsx(path)) for (const { baris, cells } of batch) out.push([baris, ...cells])
  return out
}

const WORKBOOK: ZipPart[] = [
  { name: 'xl/sheet0.xml', body: '<worksheet/>' },
  {
    name: 'xl/workbook.xml',
    body: '<workbook xmlns:r="r"><sheets><sheet name="x" state="hidden" r:id="r0"/><sheet name="a" r:id="r1"/></sheets></workbook>',
  },
  {
    name: 'xl/_rels/workbook.xml.rels',
    body: '<Relationships><Relationship Id="r0" Target="sheet0.xml"/><Relationship Id="r1" Target="sheet1.xml"/></Relationships>',
  },
]

async function readSheet(rows: string, more: ZipPart[] = []) {
  const sheet = { name: 'xl/sheet1.xml', body: `<worksheet><sheetData>${rows}</sheetData></worksheet>` }
  await writeFile(path, zipForTest([...WORKBOOK, sheet, ...more]))
  return read()
}

async function refused(fault: XlsxFault['fault'] | LimitName, bytes: Buffer) {
  await writeFile(path, bytes)
  await assert.rejects(read(), (error) =>
    error instanceof LimitProblem
      ? error.limit === fault
      : error instanceof XlsxFault && error.fault === fault,
  )
}

test('a spreadsheet that we write is read again as it was: texts, numbers, empty cells, characters of XML', async () => {
  const rows = [
    ['nik', 'nama_lengkap', 'rt'],
    ['0201015505900001', ' Ma’ruf & <b>\u0001', 7],
    [null, '', '=1+1'],
  ]
  await writeFile(path, writeXlsx({ nama: 'A & B', widths: [18, 20, 4], rows }))
  assert.deepEqual(await read(), [
    [1, 'nik', 'nama_lengkap', 'rt'],
    [2, '0201015505900001', ' Ma’ruf & <b>', '7'],
    [3, '', '', '=1+1'],
  ])
  await assert.rejects(writeFile(path, writeXlsx({ nama: 'A', widths: [], rows: failing() })), /lost/)
})

test('ExcelJS opens a spreadsheet that we write, and finds each cell in its place', async () => {
  const wide = Array.from({ length: 28 }, (_, n) => `k${n}`)
  await writeFile(
    path,
    writeXlsx({ nama: 'A & B', widths: [18], rows: [wide, ['0201015505900001', null, 7, '=1+1']] }),
  )
  const { worksheets } = await new ExcelJS.Workbook().xlsx.readFile(path)
  assert.deepEqual(
    worksheets.map(({ name }) => name),
    ['A & B'],
  )
  const values = ['AB1', 'A2', 'B2', 'C2', 'D2'].map((at) => worksheets[0]?.getCell(at).value)
  assert.deepEqual(values, ['k27', '0201015505900001', null, 7, '=1+1'])
})

test('more rows than a spreadsheet has are refused before the first byte', () => {
  const write = (count: number) => writeXlsx({ nama: 'A', widths: [], rows: failing(), count })
  assert.ok(write(1_048_576))
  assert.throws(() => write(1_048_577), /melewati batas 1\.048\.576 baris/)
  const rows = Array.from({ length: 1_048_577 }, (): string[] => [])
  assert.throws(() => writeXlsx({ nama: 'A', widths: [], rows }), { limit: 'sheetRows' })
})

async function* failing(): AsyncGenerator<string[]> {
  yield ['nik']
  throw new Error('lost')
}

test('returns numbers as the text in the file, and places rows and cells by their reference', async () => {
  const rows = await readSheet(
    '<row r="1"><c r="A1"><v>9171010101900001</v></c><c r="C1"><v>3.20101E+15</v></c></row>' +
      '<row r="4"><c t="inlineStr"><is><r><t>Siti</t></r><r><t> Aminah</t></r></is></c><c><f>1+1</f><v>2</v></c></row>',
  )
  assert.deepEqual(rows, [
    [1, '9171010101900001', '', '3.20101E+15'],
    [4, 'Siti Aminah', '2'],
  ])
})

test('writes a number out where no digit is lost, and leaves it unchanged where one may be', async () => {
  const numbers = ['3.204092005E9', '7.0', '29221.5', '-1.5E1', '3.201015505900001E15', '007']
  const rows = await readSheet(`<row>${numbers.map((v) => `<c><v>${v}</v></c>`).join('')}</row>`)
  assert.deepEqual(rows, [[1, '3204092005', '7', '29221.5', '-15', '3.201015505900001E15', '007']])
})

test('reads shared text without its phonetic guide, and custom date styles', async () => {
  const rows = await readSheet(
    '<row><c t="s"><v>0</v></c><c s="1"><v>29221.5</v></c><c s="0"><v>29221</v></c></row>',
    [
      {
        name: 'xl/sharedStrings.xml',
        body: '<sst><si><t>A</t><rPh><t>x</t></rPh><r><t>B</t></r></si></sst>',
      },
      {
        name: 'xl/styles.xml',
        body: '<styleSheet><numFmts><numFmt numFmtId="170" formatCode="dd\\-mm"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="170"/></cellXfs></styleSheet>',
      },
    ],
  )
  assert.deepEqual(rows, [[1, 'AB', '1980-01-01', '29221']])
})

test('refuses a zip bomb before unpacking it, and a false size while reading', async () => {
  const bomb = { name: 'xl/bomb.xml', body: Buffer.alloc(20_000_000) }
  await refused('packRatio', zipForTest([...WORKBOOK, bomb]))
  const lying = { name: 'xl/sheet1.xml', body: '<worksheet/>', claimed_size: 5 }
  await refused('broken', zipForTest([...WORKBOOK, lying]))
})

test('refuses DOCTYPE, zip slip, too many entries, a file that is no zip, a missing sheet, broken XML', async () => {
  const doctype = { name: 'xl/sheet1.xml', body: '<!DOCTYPE a [<!ENTITY b "c">]><worksheet>&b;</worksheet>' }
  await refused('unsafe', zipForTest([...WORKBOOK, doctype]))
  await refused('broken', zipForTest([...WORKBOOK, { name: '../../etc/a', body: '' }]))
  await refused(
    'workbookParts',
    zipForTest(Array.from({ length: 2_001 }, (_, i) => ({ name: `${i}`, body: '' }))),
  )
  await refused('broken', Buffer.from('PK\x03\x04 not a zip'))
  await refused('broken', zipForTest(WORKBOOK))
  await refused('broken', zipForTest([...WORKBOOK, { name: 'xl/sheet1.xml', body: '<worksheet><row>' }]))
})

test('refuses XML that is not well-formed, and an entity that is declared anywhere', async () => {
  const sheet = (body: string) => zipForTest([...WORKBOOK, { name: 'xl/sheet1.xml', body }])
  const inner = ['<row></c>', '&nbsp;', 'A & B', '&#0;', '\0', '<row r="1" r="2"/>', '<row r=1/>', '<!-- ']
  for (const text of inner) await refused('broken', sheet(`<worksheet>${text}</worksheet>`))
  for (const body of ['<worksheet/><worksheet/>', '<worksheet/>x']) await refused('broken', sheet(body))
  await refused('unsafe', sheet('<worksheet><!ENTITY b "c"></worksheet>'))
})

test('refuses a cell, a row number or a column that is too large to be real', async () => {
  const sheet = (rows: string) =>
    zipForTest([...WORKBOOK, { name: 'xl/sheet1.xml', body: `<worksheet>${rows}</worksheet>` }])
  await refused('cellCharacters', sheet(`<row><c><v>${'1'.repeat(32_768)}</v></c></row>`))
  await refused('columns', sheet('<row><c r="XFD1"><v>1</v></c></row>'))
  await refused('broken', sheet('<row r="9"/><row r="8"/>'))
  await refused('sheetRows', sheet('<row r="1048577"/>'))
})

test('a sheet of megabytes is read when its archive is not compressed', async () => {
  const book = new ExcelJS.Workbook()
  book.addWorksheet('a').addRows(Array.from({ length: 3_000 }, (_, n) => [`${n} ${'é'.repeat(300)}`]))
  await book.xlsx.writeFile(path, { zip: { compression: 'STORE' } })
  const rows = await read()
  assert.deepEqual([rows.length, rows.at(-1)], [3_000, [3_000, `2999 ${'é'.repeat(300)}`]])
})

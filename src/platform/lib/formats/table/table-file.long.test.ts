import assert from 'node:assert/strict'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import * as SheetJS from '@e965/xlsx'
import ExcelJS from 'exceljs'
import type { FileRecord } from '../csv/csv-file.ts'
import { explainFault } from './table-fault.ts'
import { openTableFile, sourceOf } from './table-file.ts'
import { odsForTest, zipForTest } from '../spreadsheet/zip-for-test.ts'

async function read(file: string | Buffer) {
  const { format, sheets } = await openTableFile(sourceOf(Buffer.from(file)), () => 0)
  const whole = []
  for (const { read: batches, ...sheet } of sheets) {
    const records: FileRecord[] = []
    for await (const batch of batches()) records.push(...batch)
    whole.push({ ...sheet, records })
  }
  return { format, sheets: whole }
}

async function refusalOf(file: string | Buffer) {
  return read(file).then(() => assert.fail('it was read'), explainFault)
}

const KK = '3204091103159249'

test('a workbook of ExcelJS gives every sheet, hidden rows and columns, merged cells and the types of its cells', async () => {
  const book = new ExcelJS.Workbook()
  const sheet = book.addWorksheet('Data')
  sheet.addRows([
    ['Daftar'],
    [KK, 'Enok', new Date('1983-10-05')],
    [null, 'Wahyu', 3204091703029250],
    [],
    [null, { richText: [{ text: 'Iis ' }, { text: 'Waru' }] }, { formula: 'A1' }],
  ])
  sheet.mergeCells('A1:C1')
  sheet.mergeCells('A2:A4')
  sheet.getRow(3).hidden = true
  sheet.getColumn(2).hidden = true
  sheet.getCell('XFD5').fill = { type: 'pattern', pattern: 'solid' }
  book.addWorksheet('Kode', { state: 'veryHidden' }).addRow(['x'])
  const { format, sheets } = await read(Buffer.from(await book.xlsx.writeBuffer()))
  assert.equal(format, 'xlsx')
  assert.deepEqual(sheets[0]?.hiddenColumns, [1])
  assert.deepEqual(sheets[0]?.records, [
    { baris: 1, cells: ['Daftar'], spans: [[0, 2]] },
    { baris: 2, cells: [KK, 'Enok', '1983-10-05'] },
    { baris: 3, cells: [KK, 'Wahyu', '3204091703029250'], isHidden: true, numbers: [2], merged: [0] },
    { baris: 4, cells: [] },
    { baris: 5, cells: ['', 'Iis Waru', '#RUMUS'] },
  ])
  assert.deepEqual(sheets[1], {
    nama: 'Kode',
    isHidden: true,
    hiddenColumns: [],
    records: [{ baris: 1, cells: ['x'] }],
  })
})

for (const [bookType, format] of [
  ['biff8', 'xls'],
  ['ods', 'ods'],
] as const)
  test(`${format} gives its sheets, merged cells, dates and numbers`, async () => {
    const day = { t: 'n', v: 30_594, z: 'dd/mm/yyyy' }
    const sheet = SheetJS.utils.aoa_to_sheet([
      [KK, 'Ma’ruf', day],
      [null, 'Wahyu', 8450],
    ])
    sheet['!merges'] = [SheetJS.utils.decode_range('A1:A2')]
    const book = SheetJS.utils.book_new(sheet, 'Satu')
    SheetJS.utils.book_append_sheet(book, SheetJS.utils.aoa_to_sheet([['x']]), 'Dua')
    if (bookType === 'ods') sheet.C1 = { t: 'd', v: new Date('1983-10-05T12:00:00Z') }
    const file = await read(SheetJS.write(book, { type: 'buffer', bookType }) as Buffer)
    assert.deepEqual([file.format, ...file.sheets.map(({ nama }) => nama)], [format, 'Satu', 'Dua'])
    assert.deepEqual(file.sheets[0]?.records, [
      { baris: 1, cells: [KK, 'Ma’ruf', '1983-10-05'] },
      { baris: 2, cells: [KK, 'Wahyu', '8450'], numbers: [2], merged: [0] },
    ])
  })

test('an .ods has repeated cells and rows, filtered rows, and comments that are not a cell’s text', async () => {
  const cell = (text: string, more = '') =>
    `<table:table-cell ${more}><text:p>${text}</text:p></table:table-cell>`
  const comment = '<office:annotation><text:p>cek</text:p></office:annotation>'
  const { sheets } = await read(
    odsForTest(`<table:table-column/><table:table-column table:visibility="collapse"/>
      <table:table-row table:number-rows-repeated="2"><table:table-cell table:number-columns-repeated="16384"/></table:table-row>
      <table:table-row table:visibility="filter">${cell('ya', 'table:number-columns-repeated="2"')}
        <table:table-cell>${comment}<text:p>Iis<text:s/>Waru</text:p></table:table-cell></table:table-row>
      <table:table-row table:number-rows-repeated="1048570"><table:table-cell/></table:table-row>`),
  )
  assert.deepEqual(sheets[0]?.records, [{ baris: 3, cells: ['ya', 'ya', 'Iis Waru'], isHidden: true }])
  assert.deepEqual(sheets[0]?.hiddenColumns, [1])
})

test('a web page gives its tables, however carelessly it is written', async () => {
  const page = `<style>td{}</style><TABLE><tr><th colspan=2>Daftar<tr><td rowspan="2">&#39;${KK}<td><b>Ma&rsquo;ruf</b><br>Waru&nbsp;
    <tr style="display: none"><td>Iis<script>1</script></table>`
  for (const bytes of [Buffer.from(page), Buffer.from(`\ufeff${page}`, 'utf16le')])
    assert.deepEqual((await read(bytes)).sheets[0]?.records, [
      { baris: 1, cells: ['Daftar'], spans: [[0, 1]] },
      { baris: 2, cells: [`'${KK}`, 'Ma’ruf Waru'] },
      { baris: 3, cells: [`'${KK}`, 'Iis'], isHidden: true, merged: [0] },
    ])
  assert.equal((await refusalOf(page.slice(0, -20)))?.kode, 'rusak')
})

test('the text around a web page’s tables stands in rows of its own', async () => {
  const page = `<html><head><title>Cetak</title></head><label>Desa: <b>Waru</b></label><h3>Warga</h3>
    <table> <tr><td>Iis</table><p>Meninggal</p><table><caption>RT 2</caption><tr><td>Onah</table>Kepala desa`
  assert.deepEqual(
    (await read(page)).sheets[0]?.records.map(({ cells }) => cells.join()),
    ['Desa: Waru', 'Warga', 'Iis', 'Meninggal', 'RT 2', 'Onah', 'Kepala desa'],
  )
})

test('what is no table is refused with the name of its format and the way out', async () => {
  const compound = (stream: string) =>
    Buffer.concat([Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from(`${stream}\0`, 'utf16le')])
  const files: [string | Buffer, RegExp][] = [
    ['%PDF-1.7\n', /dokumen PDF/],
    [Buffer.from('ffd8ffe0', 'hex'), /foto/],
    [gzipSync('nik\n1'), /gzip/],
    ['[{"nik": "1"}]', /JSON/],
    ['<?xml version="1.0"?><data/>', /XML/],
    [
      '<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"/>',
      /XML Spreadsheet 2003/,
    ],
    ['<html><body>Silakan masuk</body></html>', /halaman web/],
    [zipForTest([{ name: 'word/document.xml', body: '' }]), /dokumen Word/],
    [zipForTest([{ name: 'data.csv', body: 'nik' }]), /arsip ZIP/],
    [zipForTest([{ name: 'content.xml', body: '<office:text/>' }]), /LibreOffice/],
    [compound('WordDocument'), /dokumen Word/],
    [compound('EncryptedPackage'), /kata sandi/],
    [compound('Workbook'), /\.xls ini rusak/],
  ]
  for (const [file, name] of files) {
    const refusal = await refusalOf(file)
    assert.match(refusal?.pesan ?? '', name)
    assert.match(refusal?.langkah ?? '', /simpan/)
  }
})

test('a cell and a row are read up to their limits, and refused with their place one further', async () => {
  const columns = (count: number) => `${','.repeat(count - 1)}x`
  assert.ok(await read(`a\n1,${'x'.repeat(32_767)}\n${columns(512)}\n1${','.repeat(16_000)}\n`))
  assert.match(
    (await refusalOf(`a\n1,${'x'.repeat(32_768)}\n`))?.pesan ?? '',
    /32\.767 huruf di baris 2, kolom 2/,
  )
  assert.match((await refusalOf(`a\n${columns(513)}\n`))?.pesan ?? '', /512 kolom di baris 2/)
})

const PLAIN_ROWS = 'Enok Sumiati,Sukamaju\n'.repeat(40_000)

test('the first rows of a CSV are given without reading its end', async () => {
  const source = async function* () {
    yield Buffer.from(`\ufeff${PLAIN_ROWS}`)
    assert.fail('it was read on')
  }
  const { sheets } = await openTableFile(source, () => 0)
  const first = await sheets[0]?.read().next()
  assert.deepEqual(first?.value[0], { baris: 1, cells: ['Enok Sumiati', 'Sukamaju'] })
})

test('an accent is read in the file’s encoding, however late the first one comes', async () => {
  const namesIn = async (text: string, encoding: BufferEncoding) => {
    const { sheets } = await read(Buffer.from(text, encoding))
    return [...new Set(sheets[0]?.records.map(({ cells }) => cells[0]))]
  }
  const late = `${PLAIN_ROWS}Déwi,Sukamaju\n`
  assert.deepEqual(await namesIn(late, 'utf8'), ['Enok Sumiati', 'Déwi'])
  assert.deepEqual(await namesIn(late, 'latin1'), ['Enok Sumiati', 'Déwi'])
  assert.deepEqual(await namesIn(`\ufeff${late}`, 'utf16le'), ['Enok Sumiati', 'Déwi'])
})

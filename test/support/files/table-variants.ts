import * as SheetJS from '@e965/xlsx'
import ExcelJS from 'exceljs'
import * as fc from 'fast-check'

type Table = readonly (readonly string[])[]

const FORMATS = [
  'csv',
  'semicolons',
  'tabs in UTF-16',
  'xlsx',
  'second sheet',
  'ods',
  'biff8',
  'html',
] as const
type Format = (typeof FORMATS)[number]

const HABITS = fc.record({
  hasTitle: fc.boolean(),
  isShouted: fc.boolean(),
  hasNumbers: fc.boolean(),
  isLocal: fc.boolean(),
  hasFoot: fc.boolean(),
  isTurned: fc.boolean(),
})

/** A clean table as offices write it: once in each format, with habits that follow from the seed. */
export async function* variantsOf(table: Table, seed: number): AsyncGenerator<[name: string, bytes: Buffer]> {
  const habits = await fc.sample(HABITS, { seed, numRuns: FORMATS.length })
  for (const [n, format] of FORMATS.entries()) {
    const { hasTitle, isShouted, hasNumbers, isLocal, hasFoot, isTurned } = habits[n] ?? {}
    let [head = [], ...body] = table.map((row) => (isTurned ? row.toReversed() : row))
    if (isShouted) head = head.map((name) => ` ${name.toUpperCase().replace('_', '. ')} `)
    if (isLocal) body = body.map((row) => row.map(localCell))
    if (hasNumbers) {
      head = ['No', ...head]
      body = [head.map((_, at) => `(${at + 1})`), ...body.map((row, at) => [String(at + 1), ...row])]
    }
    const title = hasTitle ? [['DAFTAR BULAN INI'], ['Kabupaten Bogor, Jawa Barat'], []] : []
    const foot = hasFoot ? [head, ['JUMLAH'], [], ['Mengetahui,'], ['Kepala Dinas'], ['Asmara Rekaan']] : []
    yield [`${format} ${JSON.stringify(habits[n])}`, await write(format, [...title, head, ...body, ...foot])]
  }
}

function localCell(cell: string): string {
  if (/^\d{16}$/.test(cell)) return `'${cell}`
  if (/^\d{4,7}$/.test(cell)) return `${Number(cell).toLocaleString('id')},00`
  return cell.replace(/^(\d{4})-(\d\d)-(\d\d)$/, '$3/$2/$1')
}

async function write(format: Format, table: Table): Promise<Buffer> {
  const text = (delimiter: string, end: string) =>
    table
      .map((row) => row.map((cell) => (cell.includes(delimiter) ? `"${cell}"` : cell)).join(delimiter) + end)
      .join('')
  if (format === 'csv') return Buffer.from(text(',', '\n'))
  if (format === 'semicolons') return Buffer.from(`\ufeff${text(';', '\r\n')}`)
  if (format === 'tabs in UTF-16') return Buffer.from(`\ufeff${text('\t', '\r\n')}`, 'utf16le')
  const rows = table.map((row) => [...row])
  if (format === 'xlsx' || format === 'second sheet') {
    const book = new ExcelJS.Workbook()
    if (format === 'second sheet') book.addWorksheet('Petunjuk').addRow(['Isi lembar berikutnya.'])
    book.addWorksheet('Data').addRows(rows)
    return Buffer.from(await book.xlsx.writeBuffer())
  }
  const book = SheetJS.utils.book_new(SheetJS.utils.aoa_to_sheet(rows), 'Data')
  return SheetJS.write(book, { type: 'buffer', bookType: format }) as Buffer
}

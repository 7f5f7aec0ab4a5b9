import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { odsForTest, xlsxForTest } from '../../src/platform/lib/formats/spreadsheet/zip-for-test.ts'

const dir = await mkdtemp(join(tmpdir(), 'setara-batas-'))
after(() => rm(dir, { recursive: true }))
const CHILD = fileURLToPath(new URL('../support/files/table-child.ts', import.meta.url))
const HEAP_MB = 160
/** Processor time, which other programs on the machine hardly change. A slow machine needs half of it. */
const MOST_MS = 5_000

/** Bytes that don't pack, so that the file passes the check for a ZIP bomb. */
const noise = (count: number) =>
  Array.from({ length: count }, (_, n) => Math.imul(n, 2_654_435_761).toString(36)).join('')
const cell = (text: string) => `<w><row><c t="inlineStr"><is><t>${text}</t></is></c></row></w>`
const odsRow = (rows: number, columns: number) =>
  `<table:table-row table:number-rows-repeated="${rows}"><table:table-cell table:number-columns-repeated="${columns}"><text:p>x</text:p></table:table-cell></table:table-row>`

const FILES: readonly [title: string, make: () => string | Buffer, limit: RegExp][] = [
  [
    'six million nested elements',
    () => xlsxForTest(`${'<a>'.repeat(6e6)}${noise(30_000)}${'</a>'.repeat(6e6)}`),
    /64 tingkat/,
  ],
  [
    'a cell of 50 MB in a CSV',
    () => `nik,nama\n1,${'x'.repeat(50e6)}\n`,
    /32\.767 huruf di baris 2, kolom 2/,
  ],
  [
    'a quoted cell of 50 MB in a CSV',
    () => `nik,nama\n1,"${'x'.repeat(50e6)}"\n`,
    /32\.767 huruf di baris 2, kolom 2/,
  ],
  ['a cell of 50 MB in an .xlsx', () => xlsxForTest(cell('x'.repeat(50e6) + noise(60_000))), /32\.767 huruf/],
  [
    'a name of 900,000 characters',
    () => `nik,nama\n1,${'x'.repeat(900_000)}\n`,
    /32\.767 huruf di baris 2, kolom 2/,
  ],
  ['a ZIP bomb', () => xlsxForTest(Buffer.alloc(50e6)), /300 kali/],
  ['a million columns', () => `${'x,'.repeat(1e6)}\n`, /1\.000\.000 huruf di baris 1/],
  [
    'a million merged cells',
    () => xlsxForTest(`${'<mergeCell ref="A1:A2"/>'.repeat(1e6)}${noise(30_000)}`),
    /sel gabungan/,
  ],
  ['a cell that an .ods repeats across the sheet', () => odsForTest(odsRow(1, 1e9)), /512 kolom/],
  ['a row that an .ods repeats down the sheet', () => odsForTest(odsRow(1e6, 500)), /3\.000\.000 sel/],
  ['a web page with three million nested elements', () => `<table>${'<b>'.repeat(3e6)}`, /64 tingkat/],
  ['a web page with a cell of 15 MB', () => `<table><td>${'x'.repeat(15e6)}</table>`, /32\.767 huruf/],
  ['a workbook of 21 MB', () => `PK\x03\x04${' '.repeat(21e6)}`, /20 MB/],
]

for (const [title, make, limit] of FILES)
  test(`${title}: refused at once with the limit's name, in a small heap`, async () => {
    const path = join(dir, 'berkas')
    await writeFile(path, make())
    const { stdout } = await promisify(execFile)(process.execPath, [
      `--max-old-space-size=${HEAP_MB}`,
      CHILD,
      path,
    ])
    const { pesan = '', cpu_ms } = JSON.parse(stdout) as { pesan?: string; cpu_ms: number }
    assert.match(pesan, limit)
    assert.ok(cpu_ms < MOST_MS, `${cpu_ms} ms`)
  })

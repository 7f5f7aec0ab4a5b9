import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { explainFault } from '../table/table-fault.ts'
import { readCsv } from './csv-file.ts'

const dir = await mkdtemp(join(tmpdir(), 'setara-csv-'))
after(() => rm(dir, { recursive: true }))

const known = (cells: readonly string[]) => cells.filter((cell) => ['nik', 'nama'].includes(cell)).length

async function read(bytes: Buffer | string): Promise<[number, ...string[]][]> {
  const path = join(dir, 'a.csv')
  await writeFile(path, bytes)
  const out: [number, ...string[]][] = []
  for await (const batch of readCsv(path, known))
    for (const { baris, cells } of batch) out.push([baris, ...cells])
  return out
}

test('the delimiter may be a comma, a semicolon or a tab', async () => {
  const expected = [
    [1, 'nik', 'nama'],
    [2, '1', 'Ani'],
  ]
  for (const d of [',', ';', '\t']) assert.deepEqual(await read(`nik${d}nama\n1${d}Ani\n`), expected, d)
  assert.deepEqual(await read('sep=;\nnik;nama\n1;Ani\n'), expected)
})

test('the known columns decide the delimiter, not the most frequent character', async () => {
  assert.deepEqual((await read('nik;nama;"a,b,c,d,e"\n'))[0], [1, 'nik', 'nama', 'a,b,c,d,e'])
})

test('detects UTF-8 with and without a byte order mark, UTF-16 with one, otherwise Windows-1252', async () => {
  const text = 'nik,nama\n1,Ma’ruf é\n'
  const expected = [2, '1', 'Ma’ruf é']
  assert.deepEqual((await read(text))[1], expected)
  assert.deepEqual((await read(`\ufeff${text}`))[1], expected)
  assert.deepEqual((await read(Buffer.from(`\ufeff${text}`, 'utf16le')))[1], expected)
  assert.deepEqual((await read(Buffer.from(`\ufeff${text}`, 'utf16le').swap16()))[1], expected)
  assert.deepEqual((await read(Buffer.from('nik,nama\n1,Ma\x92ruf \xe9\n', 'latin1')))[1], expected)
})

test('a character that is split over two chunks is read as one character', async () => {
  for (const letter of ['é', '’', '𝒜']) {
    const lead = 256 * 1024 - 'nik,nama\n1,x'.length - 1
    const rows = await read(`nik,nama\n${'\n'.repeat(lead)}1,x${letter}y\n`)
    assert.equal(rows.at(-1)?.[2], `x${letter}y`)
  }
})

test('one sign of Windows-1252 is enough, among numbers, at the very end or before an end-of-file mark', async () => {
  const signs = {
    '\xa0': '\u00a0',
    '\x96': '–',
    '\xb1 36 m\xb2': '± 36 m²',
    'Sumi\xe9': 'Sumié',
    '\xf1\x1a': 'ñ\x1a',
  }
  for (const [bytes, text] of Object.entries(signs))
    for (const before of [0, 30_000]) {
      const rows = await read(Buffer.from(`nik\n${'3302161104609001\n'.repeat(before)}1${bytes}`, 'latin1'))
      assert.equal(rows.at(-1)?.[1], `1${text}`)
    }
})

test('a byte of Windows-1252 in a file of UTF-8 refuses the file, wherever it stands', async () => {
  for (const start of ['\ufeffnik,nama\n', 'nik,nama\n1,Ma’ruf\n'])
    for (const before of [0, 30_000])
      for (const end of ['2,Ma\x92ruf\n3,Ani\n', '2,Sumi\xe9']) {
        const rows = Buffer.from(start + '3302161104609001,Ani\n'.repeat(before))
        await assert.rejects(read(Buffer.concat([rows, Buffer.from(end, 'latin1')])), (error) =>
          /bukan UTF-8/.test(explainFault(error)?.pesan ?? ''),
        )
      }
  // the file itself may hold the replacement character
  assert.deepEqual((await read('nik,nama\n1,Sumi\ufffd\n'))[1], [2, '1', 'Sumi\ufffd'])
})

test('an empty line counts as a row, a quoted line break does not', async () => {
  assert.deepEqual(await read('nik,nama\r\n\r\n1,"A\r\nB"\r\n2,C'), [
    [1, 'nik', 'nama'],
    [2, ''],
    [3, '1', 'A\r\nB'],
    [4, '2', 'C'],
  ])
})

test('lines that end in CR alone, as old spreadsheet programs write them', async () => {
  assert.deepEqual(await read('nik,nama\r1,Ani\r\r2,Budi'), [
    [1, 'nik', 'nama'],
    [2, '1', 'Ani'],
    [3, ''],
    [4, '2', 'Budi'],
  ])
})

test('an empty file has no record', async () => {
  assert.deepEqual(await read(''), [])
})

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { parquetWriteBuffer } from 'hyparquet-writer'
import { collect } from './columns/column-for-test.ts'
import { readBaris, readSetPadan, SetFault } from './data-set.ts'

const folder = mkdtempSync(join(tmpdir(), 'setara-set-'))
after(() => rmSync(folder, { recursive: true }))

async function readAll(path: string, wanted: readonly string[]): Promise<string[][]> {
  return (await collect(readBaris(path, wanted))).map((cells) => cells.map((cell) => cell.trim()))
}

test('reads CSV with a space after the comma, CRLF, quotes and a byte order mark, zipped or not', async () => {
  const text = '\uFEFFid, nama, tanggal\r\n1, "Siti, S.Pd", 19870611\r\n2, Budi, \r\n'
  const path = join(folder, 'a.csv')
  writeFileSync(path, text)
  writeFileSync(`${path}.gz`, gzipSync(text))
  for (const file of [path, `${path}.gz`]) {
    const rows = await readAll(file, ['tanggal', 'id'])
    assert.deepEqual(rows, [
      ['19870611', '1'],
      ['', '2'],
    ])
  }
})

test('reads every row of a compressed parquet file with several row groups; null is an empty cell', async () => {
  const ids = Array.from({ length: 25_000 }, (_, n) => String(n))
  const names = ids.map((id, n) => (n % 7 === 3 ? null : `nama é ${id.slice(-2)}`))
  const columnData = [
    { name: 'id', data: ids },
    { name: 'unused', data: ids },
    { name: 'nama', data: names },
  ]
  const path = join(folder, 'a.parquet')
  writeFileSync(
    path,
    new Uint8Array(parquetWriteBuffer({ columnData, codec: 'SNAPPY', rowGroupSize: 10_000 })),
  )
  assert.deepEqual(
    await readAll(path, ['nama', 'id']),
    ids.map((id, n) => [names[n] ?? '', id]),
  )
})

test('an invalid set is refused with the reason', () => {
  const path = join(folder, 'x.set.json')
  const write = (set: unknown) => writeFileSync(path, JSON.stringify(set))
  write({ jenis: 'duplikat', berkas: ['a.csv'], kolom: [{ kolom: 'nama', jenis: 'umur' }] })
  assert.throws(() => readSetPadan(path), SetFault)
  write({ jenis: 'tautan', berkas: ['a.csv'], kolom: [] })
  assert.throws(() => readSetPadan(path), /too few files/)
  write({ jenis: 'lain', berkas: [], kolom: [] })
  assert.throws(() => readSetPadan(path), SetFault)
})

test('a column that is not in the file is refused', async () => {
  writeFileSync(join(folder, 'b.csv'), 'id,nama\n1,Siti\n')
  await assert.rejects(readAll(join(folder, 'b.csv'), ['alamat']), /no column alamat/)
})

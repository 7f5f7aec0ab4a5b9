import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { test } from 'node:test'
import { berkas } from '../../../../../test/support/files/berkas.ts'
import type { FileSource } from '../csv/csv-file.ts'
import { ROWS_START, writeRowsFile } from './rows-file.ts'
import { explainFault } from './table-fault.ts'
import { openTableFile, sourceOf } from './table-file.ts'

async function readAll(source: FileSource) {
  const { format, sheets } = await openTableFile(source, () => 0)
  const all = []
  for (const { read, ...sheet } of sheets)
    all.push({ ...sheet, records: (await Array.fromAsync(read())).flat() })
  return { format, all }
}

test('every sample file reads the same from its rows, with hidden rows, merged cells and number cells', async () => {
  for (const name of readdirSync(berkas('')).filter((one) => /\.(csv|xlsx?|ods)$/.test(one))) {
    const rows = await buffer(writeRowsFile(await openTableFile(berkas(name), () => 0)))
    assert.deepEqual(await readAll(sourceOf(rows)), await readAll(berkas(name)), name)
  }
})

test('an upload that only begins like such a file is refused with a reason', async () => {
  const head = '{"format":"csv","sheets":[{"nama":"","isHidden":false,"hiddenColumns":[]}]}\n'
  const row = '0 {"baris":1,"cells":["a"]}\n'
  const wrong = [
    '',
    '{}\n',
    `${head}0 {"baris":1,"cells":[7]}\n`,
    `${head}0 {\n`,
    head + row + row,
    head + row.trim(),
  ]
  for (const rest of [...wrong, `${head}0 {"baris":1,"cells":["\\u0000"]}\n`])
    await assert.rejects(
      readAll(sourceOf(Buffer.from(ROWS_START + rest, 'latin1'))),
      (error) => explainFault(error)?.kode === 'rusak',
      rest,
    )
})

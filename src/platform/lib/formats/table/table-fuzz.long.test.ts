import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { readDateCell, readMonthCell, readNumberCell } from './cell-values.ts'
import type { FileRecord } from '../csv/csv-file.ts'
import { explainFault } from './table-fault.ts'
import { openTableFile, sourceOf } from './table-file.ts'
import { findHead } from './table-head.ts'
import { rowJudge } from './table-rows.ts'
import { openXlsx, unpackPart } from '../spreadsheet/xlsx-package.ts'
import { zipForTest } from '../spreadsheet/zip-for-test.ts'
import { IS_FULL } from '../../../../../test/support/pairwise.ts'

const sample = (name: string) => readFileSync(new URL(`../../../../../data/berkas/${name}`, import.meta.url))

const PIECES = [
  '"',
  ',',
  ';',
  '\n',
  '\r',
  '\0',
  '<',
  '>',
  '&',
  '</row>',
  '<row>',
  '<c>',
  '<td rowspan=99999>',
  '<table>',
  '9999999',
  '-1',
  'E+',
  '\xff\xfe',
  '<![CDATA[',
]
const edits = fc.array(
  fc.tuple(
    fc.nat(),
    fc.nat(12),
    fc.oneof(fc.constantFrom('', ...PIECES), fc.string({ unit: 'binary', maxLength: 3 })),
  ),
  { minLength: 1, maxLength: 4 },
)
type Edit = [at: number, removed: number, added: string]

function edited(bytes: Buffer, list: readonly Edit[], keepsLength = false): Buffer {
  return list.reduce((before, [place, removed, text]) => {
    const at = place % (before.length + 1)
    const added = Buffer.from(text, 'latin1')
    return Buffer.concat([
      before.subarray(0, at),
      added,
      before.subarray(at + (keepsLength ? added.length : removed)),
    ])
  }, bytes)
}

/** Reads all of a file. Returns 'read' or the code of its refusal; any other error is thrown. */
async function outcomeOf(bytes: Buffer): Promise<string> {
  try {
    for (const sheet of (await openTableFile(sourceOf(bytes), () => 0)).sheets) {
      const records: FileRecord[] = []
      for await (const batch of sheet.read()) records.push(...batch)
      const head = findHead(records, (heading) => heading.slice(0, 3))
      if (head) records.forEach(rowJudge(head))
      for (const cell of records.flatMap(({ cells }) => cells)) {
        readDateCell(cell, 'bulan')
        readMonthCell(cell)
        assert.ok(!Number.isNaN(readNumberCell(cell)))
      }
    }
    return 'read'
  } catch (error) {
    const refusal = explainFault(error)
    if (!refusal) throw error
    return refusal.kode
  }
}

/** `runs`: by default, and with `--full`. */
async function fuzz(
  [few, all]: readonly [number, number],
  make: (list: Edit[], pick: number) => Buffer,
): Promise<void> {
  const outcomes = new Set<string>()
  const property = fc.property(
    edits,
    fc.nat(),
    async (list, pick) => void outcomes.add(await outcomeOf(make(list, pick))),
  )
  await fc.assert(property, { seed: 34, numRuns: IS_FULL ? all : few })
  assert.ok(outcomes.has('read') && outcomes.size > 1, [...outcomes].join())
}

for (const [name, runs] of [
  ['21b-pembayaran.csv', [250, 2_000]],
  ['20a-halaman-web.xls', [334, 1_000]],
] as const)
  test(`damaged text of ${name} gives a result or a coded refusal`, () =>
    fuzz(runs, (list) => edited(sample(name), list)))

for (const [name, runs] of [
  ['10-judul-dua-baris.xlsx', [50, 400]],
  ['20b-libreoffice.ods', [25, 200]],
  ['20c-excel-lama.xls', [4, 30]],
] as const)
  test(`damaged bytes of ${name} give a result or a coded refusal`, () =>
    fuzz(runs, (list) => edited(sample(name), list, true)))

for (const name of ['10-judul-dua-baris.xlsx', '20b-libreoffice.ods'])
  test(`damaged XML inside ${name} gives a result or a coded refusal`, async () => {
    const file = await openXlsx(sourceOf(sample(name)))
    const parts: { name: string; body: Buffer }[] = []
    for (const part of [...file.entries.keys()].filter((one) => /^xl\/(?!theme)|^content/.test(one)))
      parts.push({ name: part, body: await buffer(unpackPart(file, part)) })
    await fuzz([75, 600], (list, pick) =>
      zipForTest(
        parts.map((part, n) =>
          n === pick % parts.length ? { ...part, body: edited(part.body, list) } : part,
        ),
      ),
    )
  })

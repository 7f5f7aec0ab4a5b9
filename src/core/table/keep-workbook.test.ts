import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { TableSheet } from '../../platform/lib/formats/table/table-sheet.ts'
import { keepFinding, keepWorkbook } from './keep-workbook.ts'

const recordsOf = (count: number) =>
  Array.from({ length: count }, (_, n) => ({ baris: n + 1, cells: [`${n}`] }))

/** A workbook of one sheet whose parser counts its rows, and may break off after them. */
function createWorkbook(name: string, count: number, fault?: Error) {
  const counted = { opened: 0, parsed: 0 }
  async function* read(): AsyncGenerator<FileRecord[]> {
    for (const record of recordsOf(count)) {
      counted.parsed += 1
      yield [record]
    }
    if (fault) throw fault
  }
  const open = async (): Promise<TableSheet> => {
    const { sheets } = await keepWorkbook(Buffer.from(name), async () => {
      counted.opened += 1
      return { format: 'xlsx', sheets: [{ nama: name, isHidden: false, hiddenColumns: [2], read }] }
    })
    return sheets[0] ?? assert.fail()
  }
  return { open, counted }
}

const readAll = async (sheet: TableSheet) => (await Array.fromAsync(sheet.read())).flat()

test('a sheet is parsed once after its sample, however often it is opened and whatever readers change', async () => {
  const { open, counted } = createWorkbook('often', 2_000)
  const first = await open()
  for await (const batch of first.read()) {
    for (const record of batch) record.cells.fill('changed')
    break
  }
  const sampled = counted.parsed
  assert.deepEqual(await readAll(first), recordsOf(2_000))
  const again = await open()
  assert.deepEqual(await readAll(again), recordsOf(2_000))
  assert.deepEqual([again.nama, again.hiddenColumns], ['often', [2]])
  assert.deepEqual(counted, { opened: 1, parsed: sampled + 2_000 })
  assert.ok(sampled < 2_000)
})

test('readers at the same time each get every row once', async () => {
  const { open } = createWorkbook('together', 1_234)
  const sheets = await Promise.all([open(), open(), open()])
  const read = await Promise.all([...sheets, ...sheets].map(readAll))
  for (const records of [...read, await readAll(await open())]) assert.deepEqual(records, recordsOf(1_234))
})

test('a broken sheet gives its rows and then its fault, each time', async () => {
  const fault = new Error('broken')
  const { open } = createWorkbook('broken', 300, fault)
  for (const sheet of [await open(), await open()]) {
    const records: FileRecord[] = []
    await assert.rejects(async () => {
      for await (const batch of sheet.read()) records.push(...batch)
    }, fault)
    assert.deepEqual(records, recordsOf(300))
  }
})

test('only the last few workbooks are kept', async () => {
  const { open, counted } = createWorkbook('old', 1)
  await readAll(await open())
  for (const name of 'abcd') assert.equal((await createWorkbook(name, 1).open()).nama, name)
  assert.deepEqual(await readAll(await open()), recordsOf(1))
  assert.equal(counted.opened, 2)
})

test('a finding is made once for the same bytes and question, whatever its readers change', async () => {
  const { open } = createWorkbook('found', 1)
  let passes = 0
  const find = async (sheet: TableSheet, asked: unknown = 'rows'): Promise<number[]> =>
    keepFinding([sheet], asked, async () => [(passes += 1)])
  const first = await find(await open())
  first.fill(0)
  assert.deepEqual(await find(await open()), [1])
  assert.deepEqual(await find(await open(), 'columns'), [2])
  assert.deepEqual(await find(await createWorkbook('rewritten', 1).open()), [3])
  // a sheet that is made from it may have other rows
  assert.deepEqual(await find({ ...(await open()) }), [4])
  assert.notDeepEqual(await find(await open(), new Set([1])), await find(await open(), new Set([2])))
})

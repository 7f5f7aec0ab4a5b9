import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { SheetView } from '../../platform/lib/formats/table/sheet.ts'
import { SheetWindow } from './sheet-window.ts'
import { openSheet } from './table-gather.ts'
import { chooseReading } from './table-reading.ts'
import { surveyTable } from './table-survey.ts'
import { RowTally } from './table-tally.ts'
import { UNREAD_SHEET, walkTable } from './table-walk.ts'

const WANTED = { columns: ['nik', 'nama'] }
const nikOf = (n: number) => `320101010180${String(n).padStart(4, '0')}`

async function open(lines: string[]) {
  const reading = chooseReading(await surveyTable(Buffer.from(lines.join('\n')), WANTED), WANTED)
  const { sheets } = reading.survey
  return async (view: SheetView) => {
    const tally = new RowTally()
    tally.window = new SheetWindow(sheets, view)
    await Array.fromAsync(walkTable(sheets, tally, (one) => openSheet(one, reading) ?? UNREAD_SHEET))
    return tally.window.toPage()
  }
}

test('paging across a block skips no row, and keeps the headings', async () => {
  const people = Array.from({ length: 5_070 }, (_, n) => `${nikOf(n)},Warsih`)
  const show = await open(['DAFTAR,', 'nik,nama', ...people])
  const seen: number[] = []
  for (let from: number | null = 4_930; from !== null;) {
    const { rows, next, block } = await show({ from })
    assert.deepEqual(rows[0]?.cells, ['nik', 'nama'])
    assert.equal(block.isWhole, false)
    seen.push(...rows.slice(1).map(({ baris }) => baris))
    from = next
  }
  assert.deepEqual(
    seen,
    Array.from({ length: 143 }, (_, n) => 4_930 + n),
  )
  assert.equal((await show({ from: 5_001 })).previous, 4_951)
})

test('a second table with its columns in another order is shown as it was sent', async () => {
  const show = await open(['nik,nama,ket', `${nikOf(1)},Warsih,a`, 'ket,nama,nik', `b,Darmi,${nikOf(2)}`])
  const { rows, counts } = await show({ from: 1 })
  assert.deepEqual(rows.at(-1)?.cells, ['b', 'Darmi', nikOf(2)])
  assert.deepEqual(rows.at(-1)?.places, [2, 1, 0])
  assert.deepEqual(counts, { ikut: 2 })
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { RowBatches } from './row-batches.ts'

test('every row comes back once and unchanged, in one batch with the others of its NIK and in their order', async () => {
  const row = fc.tuple(fc.nat(200), fc.string({ unit: 'binary' }))
  const file = fc.array(row, { minLength: 1, maxLength: 700, size: 'max' })
  await fc.assert(
    fc.property(file, fc.integer({ min: 1, max: 250 }), (cells, size) => {
      const rows = cells.map(([nik, nama], baris) => ({ nik: String(nik || ''), nama, baris }))
      const waiting = new RowBatches<(typeof rows)[number]>(size)
      for (const one of rows) waiting.add(one)
      const batches = [...waiting.read()]
      const groups = batches.flatMap((batch) => [...Map.groupBy(batch, ({ nik }) => nik)])
      assert.equal(batches.flat().length, rows.length)
      assert.deepEqual(
        new Map(groups),
        Map.groupBy(rows, ({ nik }) => nik),
      )
      for (const batch of batches)
        assert.ok(batch.slice(size).every(({ nik }) => nik === batch[size - 1]?.nik))
    }),
    { seed: 1, numRuns: 15 },
  )
})

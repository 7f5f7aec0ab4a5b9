import { createHash } from 'node:crypto'

/** How many rows of a batch an officer reads. If a tenth of a batch is wrong, they miss all of those once in 24 times. */
export const DRAWN_ROWS = 30

/** The rows with the lowest SHA-256 of seed and id. The same seed draws the same rows, whatever their order. */
export function drawRows<Row>(
  rows: readonly Row[],
  idOf: (row: Row) => string,
  seed: string,
  count: number = DRAWN_ROWS,
): Row[] {
  return rows
    .map((row) => ({
      row,
      lot: createHash('sha256')
        .update(`${seed}\0${idOf(row)}`)
        .digest('hex'),
    }))
    .toSorted((a, b) => (a.lot < b.lot ? -1 : 1))
    .slice(0, count)
    .map(({ row }) => row)
}

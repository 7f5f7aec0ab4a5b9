import { countFrequencies, readWords, readFacets } from './frequency.ts'
import { type Jenis, FACETS } from './field-kinds.ts'
import { ValueDictionary } from './value-dictionary.ts'
import type { ColumnView } from './column-view.ts'
import { Comparator } from '../compare/comparators.ts'
import { Sebutan } from '../compare/nicknames.ts'
import { levelOf, tarafName } from '../compare/levels.ts'

/** Creates a column with these cells, and returns it with the value numbers of the cells. */
export function createColumn(jenis: Jenis, cells: readonly string[]): { kolom: ColumnView; ids: Int32Array } {
  const kamus = new ValueDictionary(jenis)
  const ids = Int32Array.from(cells, (cell) => kamus.add(cell))
  const frekuensi = countFrequencies(jenis, kamus, ids)
  const q_segi = new Uint8Array(kamus.nilai.size * FACETS)
  const q_kata = new Uint8Array(kamus.kata.size)
  readFacets(jenis, frekuensi, kamus, q_segi, 1)
  readWords(frekuensi, kamus, q_kata, 1)
  return { kolom: { kolom: jenis, jenis, kamus, q_segi, q_kata }, ids }
}

/** Reads all records of a file into one list. */
export async function collect(batches: AsyncIterable<string[][]>): Promise<string[][]> {
  const rows: string[][] = []
  for await (const batch of batches) rows.push(...batch)
  return rows
}

/** Name of the agreement level of two cells in one column. `sebutan`: pairs of words with the same meaning. */
export function compareCells(
  jenis: Jenis,
  a: string,
  b: string,
  sebutan: readonly (readonly [string, string])[] = [],
): string {
  const { kolom, ids } = createColumn(jenis, [a, b, ...sebutan.flat()])
  const table = new Sebutan()
  for (const [one, other] of sebutan) {
    const { kata } = kolom.kamus
    const find = (text: string) =>
      Array.from({ length: kata.size }, (_, id) => id).find((id) => textOf(kolom, id) === text) ?? 0
    table.addWords(find(one), find(other))
  }
  const comparator = new Comparator([kolom], [], [table])
  return tarafName(jenis, levelOf(comparator.compareValues(0, ids[0] ?? 0, ids[1] ?? 0)))
}

function textOf({ kamus: { kata } }: ColumnView, id: number): string {
  return String.fromCharCode(...kata.bytes.subarray(kata.start[id], kata.start[id + 1]))
}

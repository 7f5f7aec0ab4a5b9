import type { Checkpoint } from './note.ts'
import { readEntries } from './witness/remote-log.ts'
import { appendEntries, cutTile, ENTRIES, pathOf, type ReadTile, type Tile, WIDTH, widthAt } from './tiles.ts'
import { openTree } from './tree.ts'

/**
 * Reads every entry and builds the tree anew, keeping only its right edge. Returns what does not fit the checkpoint: the path of a
 * tile, or `checkpoint`; null when all does. `onEntries` sees the entries before they are known to fit.
 */
export async function findMisfit(
  checkpoint: Pick<Checkpoint, 'size' | 'root'>,
  read: ReadTile,
  onEntries: (entries: readonly Buffer[], first: number) => void = () => {},
): Promise<string | null> {
  const edge = new Map<number, Tile>()
  const readEdge: ReadTile = async (place) =>
    cutTile(edge.get(place.level)?.bytes ?? Buffer.alloc(0), place) ?? Buffer.alloc(0)
  let size = 0
  for await (const entries of readEntries(read, 0, checkpoint.size)) {
    onEntries(entries, size)
    for (const tile of await appendEntries(size, entries, readEdge)) {
      edge.set(tile.level, tile)
      const isFinal = tile.width === WIDTH || tile.width === widthAt(checkpoint.size, tile.level, tile.index)
      if (tile.level !== ENTRIES && isFinal && !tile.bytes.equals(await read(tile))) return pathOf(tile)
    }
    size += entries.length
  }
  return (await openTree(size, readEdge).root()).equals(checkpoint.root) ? null : 'checkpoint'
}

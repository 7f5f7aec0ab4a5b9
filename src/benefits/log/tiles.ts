import { leafHash, merkleRoot } from '../../platform/lib/codes/merkle.ts'
import { sumBy } from '../../platform/lib/sum.ts'

/** Hashes or entries in a full tile (c2sp.org/tlog-tiles). */
export const WIDTH = 256
export const HASH_BYTES = 32
/** The level of the entry bundles. */
export const ENTRIES = -1

export interface TilePlace {
  level: number
  index: number
  width: number
}

export interface Tile extends TilePlace {
  bytes: Buffer
}

/** Returns exactly so many hashes or entries, or throws. */
export type ReadTile = (place: TilePlace) => Promise<Buffer>

const PATH = /^tile\/(entries|0|[1-9]\d?)\/((?:x\d{3}\/){0,4}\d{3})(?:\.p\/([1-9]\d{0,2}))?$/

export function pathOf({ level, index, width }: TilePlace): string {
  const digits = String(index)
  const groups = digits.padStart(Math.ceil(digits.length / 3) * 3, '0').replace(/\d{3}(?=\d)/g, 'x$&/')
  return `tile/${level === ENTRIES ? 'entries' : level}/${groups}${width < WIDTH ? `.p/${width}` : ''}`
}

/** Null for a path that is not the one way to write a tile. */
export function readPath(path: string): TilePlace | null {
  const [, level, groups, width] = PATH.exec(path) ?? []
  if (!level || !groups) return null
  const index = Number(groups.replace(/\D/g, ''))
  const place = { level: level === 'entries' ? ENTRIES : Number(level), index, width: Number(width ?? WIDTH) }
  return pathOf(place) === path ? place : null
}

/** How many hashes or entries a tile has in a tree of this size. */
export function widthAt(size: number, level: number, index: number): number {
  const count = Math.floor(size / WIDTH ** Math.max(level, 0))
  return Math.max(0, Math.min(WIDTH, count - index * WIDTH))
}

/** The entries of a bundle. One that is cut off is left out. */
export function readBundle(bytes: Buffer): Buffer[] {
  const entries: Buffer[] = []
  for (let at = 0; at + 2 <= bytes.length;) {
    const end = at + 2 + bytes.readUInt16BE(at)
    if (end <= bytes.length) entries.push(bytes.subarray(at + 2, end))
    at = end
  }
  return entries
}

/** The beginning of a tile; null when it is narrower than that. */
export function cutTile(bytes: Buffer, { level, width }: TilePlace): Buffer | null {
  const entries = level === ENTRIES ? readBundle(bytes).slice(0, width) : null
  const length = entries ? sumBy(entries, (entry) => 2 + entry.length) : width * HASH_BYTES
  return length > bytes.length || (entries && entries.length < width) ? null : bytes.subarray(0, length)
}

export function hashesIn(bytes: Buffer): Buffer[] {
  return Array.from({ length: bytes.length / HASH_BYTES }, (_, n) =>
    bytes.subarray(n * HASH_BYTES, (n + 1) * HASH_BYTES),
  )
}

/** The tiles that are new or wider after these entries were added to a tree of this size. */
export async function appendEntries(
  size: number,
  entries: readonly Buffer[],
  read: ReadTile,
): Promise<Tile[]> {
  const tiles = await extend(ENTRIES, size, entries.map(withLength), read)
  let hashes = entries.map((entry) => leafHash(entry))
  for (let level = 0; hashes.length > 0; level++) {
    const grown = await extend(level, Math.floor(size / WIDTH ** level), hashes, read)
    tiles.push(...grown)
    hashes = grown.filter(({ width }) => width === WIDTH).map(({ bytes }) => merkleRoot(hashesIn(bytes)))
  }
  return tiles
}

function withLength(entry: Buffer): Buffer {
  const length = Buffer.allocUnsafe(2)
  length.writeUInt16BE(entry.length)
  return Buffer.concat([length, entry])
}

async function extend(
  level: number,
  count: number,
  items: readonly Buffer[],
  read: ReadTile,
): Promise<Tile[]> {
  const tiles: Tile[] = []
  for (let done = 0; done < items.length;) {
    const index = Math.floor((count + done) / WIDTH)
    const had = (count + done) % WIDTH
    const before = had === 0 ? [] : [await read({ level, index, width: had })]
    const added = items.slice(done, done + WIDTH - had)
    tiles.push({ level, index, width: had + added.length, bytes: Buffer.concat([...before, ...added]) })
    done += added.length
  }
  return tiles
}

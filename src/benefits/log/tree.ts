import { merkleRoot } from '../../platform/lib/codes/merkle.ts'
import { hashesIn, pathOf, type ReadTile, WIDTH, widthAt } from './tiles.ts'

/** The Merkle tree of RFC 9162 over the first `size` leaves, read from tiles. */
export interface Tree {
  root(): Promise<Buffer>
  proveInclusion(index: number): Promise<Buffer[]>
  proveConsistency(oldSize: number): Promise<Buffer[]>
}

type HashRange = (start: number, end: number) => Promise<Buffer>

const TILE_HEIGHT = Math.log2(WIDTH)

export function openTree(size: number, read: ReadTile): Tree {
  const tiles = new Map<string, Buffer[]>()
  const hash: HashRange = async (start, end) => {
    const height = Math.round(Math.log2(end - start))
    if (2 ** height !== end - start) {
      const middle = start + leftSize(end - start)
      return merkleRoot([await hash(start, middle), await hash(middle, end)])
    }
    const level = Math.floor(height / TILE_HEIGHT)
    const first = start / WIDTH ** level
    const index = Math.floor(first / WIDTH)
    const place = { level, index, width: widthAt(size, level, index) }
    const hashes = tiles.get(pathOf(place)) ?? hashesIn(await read(place))
    tiles.set(pathOf(place), hashes)
    return merkleRoot(hashes.slice(first % WIDTH, (first % WIDTH) + 2 ** (height % TILE_HEIGHT)))
  }
  const hashAll = async (ranges: readonly Range[]): Promise<Buffer[]> => {
    const hashes: Buffer[] = []
    for (const [start, end] of ranges) hashes.push(await hash(start, end))
    return hashes
  }
  return {
    root: async () => (size === 0 ? merkleRoot([]) : hash(0, size)),
    proveInclusion: (index) => hashAll(siblingsOf(index, size)),
    proveConsistency: (oldSize) => hashAll(oldSize === 0 ? [] : partsBetween(oldSize, size)),
  }
}

type Range = readonly [start: number, end: number]

/** The largest power of two below this number. */
function leftSize(count: number): number {
  let left = 1
  while (left * 2 < count) left *= 2
  return left
}

/** The subtrees beside a leaf's way to the root, the lowest first. */
function siblingsOf(index: number, size: number): Range[] {
  const ranges: Range[] = []
  for (let [start, end] = [0, size]; end - start > 1;) {
    const middle = start + leftSize(end - start)
    ranges.unshift(index < middle ? [middle, end] : [start, middle])
    if (index < middle) end = middle
    else start = middle
  }
  return ranges
}

/** The subtrees of a consistency proof (RFC 9162 section 2.1.4.1), the lowest first. */
function partsBetween(oldSize: number, size: number): Range[] {
  const ranges: Range[] = []
  let [start, end] = [0, size]
  while (end !== oldSize) {
    const middle = start + leftSize(end - start)
    ranges.unshift(oldSize <= middle ? [middle, end] : [start, middle])
    if (oldSize <= middle) end = middle
    else start = middle
  }
  // a subtree that is the whole old tree is known to the verifier
  return start === 0 ? ranges : [[start, end], ...ranges]
}

interface Head {
  size: number
  root: Buffer
}

export function isIncluded(
  leaf: Buffer,
  index: number,
  proof: readonly Buffer[],
  { size, root }: Head,
): boolean {
  const ranges = index < size ? siblingsOf(index, size) : null
  if (ranges?.length !== proof.length) return false
  let hash = leaf
  for (const [n, sibling] of proof.entries())
    hash = merkleRoot((ranges[n]?.[0] ?? 0) > index ? [hash, sibling] : [sibling, hash])
  return hash.equals(root)
}

/** Does the newer tree begin with all leaves of the older one? */
export function isConsistent(older: Head, newer: Head, proof: readonly Buffer[]): boolean {
  if (older.size > newer.size) return false
  if (older.size === 0) return proof.length === 0 && (newer.size > 0 || newer.root.equals(merkleRoot([])))
  const ranges = partsBetween(older.size, newer.size)
  if (ranges.length !== proof.length) return false
  let [oldHash, newHash] = [older.root, older.root]
  for (const [n, part] of proof.entries()) {
    const [start = 0, end] = ranges[n] ?? []
    if (n === 0 && end === older.size) [oldHash, newHash] = [part, part]
    else if (start >= older.size) newHash = merkleRoot([newHash, part])
    else [oldHash, newHash] = [merkleRoot([part, oldHash]), merkleRoot([part, newHash])]
  }
  return oldHash.equals(older.root) && newHash.equals(newer.root)
}

/** Where a leaf's hash stands under this root; null when nowhere. The search begins at the newest. */
export async function findLeaf(hash: Buffer, head: Head, read: ReadTile): Promise<number | null> {
  for (let index = Math.ceil(head.size / WIDTH) - 1; index >= 0; index--) {
    const tile = await read({ level: 0, index, width: widthAt(head.size, 0, index) })
    const at = hashesIn(tile).findIndex((one) => one.equals(hash))
    if (at < 0) continue
    const found = index * WIDTH + at
    return isIncluded(hash, found, await openTree(head.size, read).proveInclusion(found), head) ? found : null
  }
  return null
}

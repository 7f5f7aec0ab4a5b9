import assert from 'node:assert/strict'
import { test } from 'node:test'
import { leafHash, merkleRoot } from '../../platform/lib/codes/merkle.ts'
import { appendEntries, cutTile, pathOf, readPath, type ReadTile } from './tiles.ts'
import { isConsistent, isIncluded, openTree } from './tree.ts'

const entries = Array.from({ length: 530 }, (_, n) => Buffer.from(`entry ${n}`))
const leaves = entries.map((entry) => leafHash(entry))
const stored = new Map<string, Buffer>()
const read: ReadTile = async (place) =>
  cutTile(stored.get(`${place.level} ${place.index}`) ?? Buffer.alloc(0), place) ?? Buffer.alloc(0)
for (const [from, to] of [
  [0, 1],
  [1, 256],
  [256, 300],
  [300, 530],
] as const)
  for (const tile of await appendEntries(from, entries.slice(from, to), read))
    stored.set(`${tile.level} ${tile.index}`, tile.bytes)

const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 13, 255, 256, 257, 512, 530]
const headOf = (size: number) => ({ size, root: merkleRoot(leaves.slice(0, size)) })

test('roots and proofs from tiles are those of RFC 9162, and no other leaf or history passes', async () => {
  for (const size of SIZES) {
    const [tree, head] = [openTree(size, read), headOf(size)]
    assert.deepEqual(await tree.root(), head.root)
    for (const old of SIZES.filter((one) => one <= size)) {
      const [leaf = Buffer.alloc(0)] = leaves.slice(old - 1)
      const path = await tree.proveInclusion(old - 1)
      assert.ok(isIncluded(leaf, old - 1, path, head))
      assert.ok(!isIncluded(leafHash('other'), old - 1, path, head))
      assert.ok(!isIncluded(leaf, old, path, head))
      const proof = await tree.proveConsistency(old)
      assert.ok(isConsistent(headOf(old), head, proof), `${old} to ${size}`)
      assert.ok(!isConsistent({ size: old, root: leafHash('other') }, head, proof))
      assert.ok(!isConsistent(headOf(old), { size, root: leafHash('other') }, proof))
    }
  }
})

test('a tile has one path', () => {
  assert.equal(pathOf({ level: 0, index: 1_234_067, width: 8 }), 'tile/0/x001/x234/067.p/8')
  assert.deepEqual(readPath('tile/entries/x001/000'), { level: -1, index: 1000, width: 256 })
  for (const path of ['tile/0/x000/001', 'tile/0/001.p/256', 'tile/00/001', 'tile/0/../001'])
    assert.equal(readPath(path), null)
})

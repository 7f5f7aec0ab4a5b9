import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readOnce } from './read-once.ts'

const PIECES = ['nik;nama\n', '3204010101900001;Siti\n'].map((text) => Buffer.from(text))

async function readAll(source: () => AsyncIterable<Buffer>): Promise<Buffer[]> {
  const pieces: Buffer[] = []
  for await (const piece of source()) pieces.push(piece)
  return pieces
}

function countReads(most: number) {
  let reads = 0
  const source = readOnce(async function* () {
    reads += 1
    yield* PIECES
  }, most)
  return { source, reads: () => reads }
}

test('a file that fits into memory is read once, a larger one each time', async () => {
  const size = Buffer.concat(PIECES).length
  for (const [most, expected] of [
    [size, 1],
    [size - 1, 3],
  ] as const) {
    const { source, reads } = countReads(most)
    for (let n = 0; n < 3; n += 1) assert.deepEqual(await readAll(source), PIECES)
    assert.equal(reads(), expected)
  }
})

test('who reads only the beginning leaves the whole file to the next', async () => {
  const { source } = countReads(1_000)
  for await (const piece of source()) {
    assert.deepEqual(piece, PIECES[0])
    break
  }
  assert.deepEqual(await readAll(source), PIECES)
})

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { equalAnswer } from './equal-answer.ts'

const TEXT = createHash('shake256', { outputLength: 600 }).update('page').digest('base64')
const IDS = ['01900000-0000-7000-8000-000000000000', '019b74c2-e5a1-7d38-9f60-4b8e2a17c5d3']

function sizeOf(text: string, id: string) {
  const page = `<p>${text}</p><input type="hidden" value="${id}">`
  return Buffer.byteLength(equalAnswer(page, page, { status: 200, isGzip: true }).body)
}

test('pages that differ only in an id have one size, also at the edge of a size class', () => {
  const seen = new Set()
  for (let length = 0; length <= TEXT.length; length += 1) {
    const [one, other] = IDS.map((id) => sizeOf(TEXT.slice(0, length), id))
    assert.equal(one, other, `${length} characters`)
    seen.add(one)
  }
  assert.ok(seen.size > 1, 'the lengths cross an edge')
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import { writeDer } from '../../demo/simulasi/write-der.ts'
import { readDer, readDerList } from './der.ts'

test('a written value reads back unchanged, whatever its length', () => {
  const lengths = fc.constantFrom(0, 1, 127, 128, 255, 256, 65_535, 65_536)
  fc.assert(
    fc.property(fc.array(lengths, { maxLength: 4 }), (list) => {
      const parts = list.map((length, n) => writeDer(0x04 + n, Buffer.alloc(length, n)))
      const read = readDerList(readDer(writeDer(0x30, ...parts)).body)
      assert.deepEqual(
        read.map(({ tag, body }) => [tag, body.length]),
        list.map((length, n) => [0x04 + n, length]),
      )
    }),
    { seed: 2026 },
  )
})

test('refuses a length that is indefinite, not in its shortest form, or beyond the end of the file', () => {
  const strange = {
    open: '30800000',
    'in two bytes where one does': '30810100',
    'in three bytes where two do': `3082007f${'00'.repeat(127)}`,
    'beyond the end': '300200',
    'of five bytes': '30850000000000',
    'a tag of many bytes': '1f8100',
    nothing: '',
  }
  for (const [why, hex] of Object.entries(strange))
    assert.throws(() => readDer(Buffer.from(hex, 'hex')), RangeError, why)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { BLOCK, openBlocks, sealBlock } from './block.ts'

test('a value that was cut short is refused, and the next one still opens', () => {
  const keystore = createKeystoreForTest()
  const id = Buffer.alloc(BLOCK, 7)
  const row = Buffer.concat([id, sealBlock(keystore, 'uji', id, Buffer.from('rupiah'))])
  assert.throws(() => openBlocks(keystore, 'uji', row.subarray(0, -1)))
  assert.equal(openBlocks(keystore, 'uji', row).toString('utf8', BLOCK, BLOCK + 6), 'rupiah')
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { scanType } from './scan.ts'

test('recognises PDF, JPEG and PNG by their first bytes', () => {
  const heads = ['255044462d312e37', 'ffd8ffe000', '89504e470d0a1a0a00'].map((hex) => Buffer.from(hex, 'hex'))
  assert.deepEqual(heads.map(scanType), ['application/pdf', 'image/jpeg', 'image/png'])
  const others = [Buffer.alloc(0), Buffer.from('<svg>'), Buffer.from('GIF89a'), Buffer.from('%PD')]
  assert.deepEqual(others.map(scanType), [null, null, null, null])
})

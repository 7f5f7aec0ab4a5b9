import assert from 'node:assert/strict'
import { test } from 'node:test'
import { STORIES } from '../../src/main/demo/stories.ts'
import { textOf } from '../../src/platform/lib/words/words.ts'
import { CHECKS } from './stories.ts'

test('each sentence of the demo’s stories has a check against the register', () => {
  const sentences = Object.values(STORIES).flatMap((keys) => keys.map((key) => textOf('id', key)))
  assert.deepEqual(new Set(sentences), new Set(Object.keys(CHECKS)))
})

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { addKey } from './key-file.ts'
import { openKeystore } from './keys.ts'
import { rememberBlindIndex } from './remember-blind-index.ts'

const NIK = '3204010101900001'

test('an import that runs while the index key is replaced finds and writes people under the new key', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'kunci-'))
  t.after(() => rmSync(dir, { recursive: true }))
  t.mock.timers.enable({ apis: ['Date'] })
  const keystore = openKeystore(dir)
  const remembered = rememberBlindIndex(keystore)
  const before = remembered.blindIndex('nik', NIK)
  assert.deepEqual(remembered.blindIndexes('nik', NIK), [before])

  addKey(dir, 'indeks')
  t.mock.timers.tick(60_000)
  const after = remembered.blindIndex('nik', NIK)
  assert.deepEqual(after, keystore.blindIndex('nik', NIK))
  assert.notDeepEqual(after, before)
  assert.deepEqual(remembered.blindIndexes('nik', NIK), [after, before])
})

test('a PIN is not confused with a number of the same digits', () => {
  const dir = mkdtempSync(join(tmpdir(), 'kunci-'))
  const keystore = openKeystore(dir)
  rmSync(dir, { recursive: true })
  const remembered = rememberBlindIndex(keystore)
  for (const field of ['nik', 'no_kk', 'pin'] as const)
    assert.deepEqual(remembered.blindIndex(field, NIK), keystore.blindIndex(field, NIK))
})

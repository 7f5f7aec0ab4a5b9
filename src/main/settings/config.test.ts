import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { printDocument } from '../commands/operate/command-konfigurasi.ts'
import { readConfig } from './config.ts'

test('docs/operasi/konfigurasi.md is what the program prints (otherwise: npm run setara -- konfigurasi --tulis)', () => {
  const written = readFileSync(
    join(import.meta.dirname, '..', '..', '..', 'docs', 'operasi', 'konfigurasi.md'),
    'utf8',
  )
  assert.equal(written, printDocument())
})

test('an unset or empty setting has its default; an invalid value is refused without repeating it', () => {
  assert.equal(readConfig({}).port, 8080)
  assert.equal(readConfig({ SETARA_PORT: ' ' }).port, 8080)
  assert.equal(readConfig({ SETARA_PORT: '65535' }).port, 65535)
  for (const wrong of ['65536', '-1', '80a', '1.5']) {
    assert.throws(
      () => readConfig({ SETARA_PORT: wrong }),
      (error) =>
        error instanceof LaunchProblem &&
        error.message.includes('SETARA_PORT') &&
        !error.message.includes(wrong),
    )
  }
  assert.throws(() => readConfig({ SETARA_LOG: 'semua' }), LaunchProblem)
})

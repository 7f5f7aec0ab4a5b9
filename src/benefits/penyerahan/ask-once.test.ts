import assert from 'node:assert/strict'
import { test } from 'node:test'
import { askOnce } from './ask-once.ts'

test('a family’s programme stands once in its first row, also where a file has spelled it out', () => {
  const written = [
    'Bantuan Pangan Non Tunai',
    'Program Keluarga Harapan (PKH), PIP',
    'pkh dan Sembako',
    'PKH Plus',
  ]
  assert.deepEqual(
    askOnce(written.map((program) => ({ program }))).map(({ program }) => program),
    ['BPNT, PKH', 'PIP', '', 'PKH Plus'],
  )
})

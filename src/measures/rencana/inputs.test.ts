import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textOf } from '../../platform/lib/words/words.ts'
import { INPUT_NAMES, INPUTS } from './inputs.ts'

test('the hint of each input names the number that an empty field stands for', () => {
  for (const bahasa of ['id', 'en'] as const)
    for (const name of INPUT_NAMES) {
      const digits = textOf(bahasa, `kantor.${name}.petunjuk`).replaceAll(/\D/g, '')
      assert.equal(digits, String(INPUTS[name].usual ?? ''), `${bahasa} ${name}`)
    }
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { AGREEING, CONTRADICTING, FITTING, STRANGE } from '../../../../../test/support/aid/bank-words.ts'
import { fitsNama } from '../../../../platform/lib/text/shortened-name.ts'
import { contradictsPaid } from './contradiction.ts'

test('a failure that is denied, past or mended contradicts no payment, and nor do unknown words', () => {
  assert.deepEqual(AGREEING.filter(contradictsPaid), [])
})

test('a failure that still holds contradicts a payment', () => {
  assert.deepEqual(CONTRADICTING.filter(contradictsPaid), CONTRADICTING)
})

test('a name that a bank has shortened fits its owner, and another person’s does not', () => {
  const fits = ([own, written]: readonly [string, string]) => fitsNama(own, written)
  assert.deepEqual(FITTING.filter(fits), FITTING)
  assert.deepEqual(STRANGE.filter(fits), [])
})

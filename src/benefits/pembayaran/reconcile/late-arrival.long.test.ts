import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOffice, ELDER } from '../../../../test/support/aid/paying-office.ts'
import { act } from '../../../../test/support/regency.ts'
import { openBook } from './book.ts'
import { findScheme } from './scheme.ts'
import { walkLines } from './walk-lines.ts'

test('a regency without lists expects a mover’s aid from the month in which she came', async (t) => {
  const { regency, add, decide, move } = await createOffice(t, 'BPNT', true)
  const siti = await add('Siti', { head: ELDER })
  await decide('2027-01')
  await move(siti.individu_id, true)
  await decide('2027-02')
  const lines = await act(regency, 'sistem', async (own) => {
    const scheme = (await findScheme(own, '3301', 'BPNT')) ?? assert.fail()
    const book = await openBook(own, scheme, ['2026-11', '2026-12', '2027-01', '2027-02'])
    return (await Array.fromAsync(walkLines((step) => step(own), book))).flat()
  })
  assert.deepEqual(lines.map(({ periode, outstanding }) => `${periode} ${outstanding}`).toSorted(), [
    '2027-01 200000',
    '2027-02 200000',
  ])
})

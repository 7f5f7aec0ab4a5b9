import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { amountOf, type Component } from './amount.ts'

/** Tries every way of giving each member a component or none. */
function tryAll(
  components: readonly Component[],
  most: number,
  members: readonly (readonly boolean[])[],
): number {
  const [own, ...others] = members
  if (!own || most === 0) return 0
  const chosen = components.flatMap((one, n) => {
    if (!own[n] || one.maks === 0) return []
    const left = components.map((other, m) =>
      m === n && other.maks !== undefined ? { ...other, maks: other.maks - 1 } : other,
    )
    return [one.jumlah + tryAll(left, most - 1, others)]
  })
  return Math.max(tryAll(components, most, others), ...chosen)
}

test('property: nobody could arrange the members so that the family gets more', async () => {
  const component = fc.record({
    jumlah: fc.integer({ min: 1, max: 9 }),
    maks: fc.integer({ min: 1, max: 2 }),
  })
  const given = fc.array(component, { minLength: 1, maxLength: 4 }).chain((components) =>
    fc.tuple(
      fc.constant(components),
      fc.integer({ min: 1, max: 4 }),
      fc.array(fc.array(fc.boolean(), { minLength: components.length, maxLength: components.length }), {
        maxLength: 5,
      }),
    ),
  )
  await fc.assert(
    fc.property(given, ([components, most, members]) => {
      assert.equal(amountOf(components, most, members).dari, tryAll(components, most, members))
    }),
    { numRuns: 500, seed: 11 },
  )
})

test('what is not known yet gives a range', () => {
  const components = [{ jumlah: 24 }, { jumlah: 30 }]
  assert.deepEqual(
    amountOf(components, 4, [
      [null, false],
      [false, true],
    ]),
    { dari: 30, sampai: 54 },
  )
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compareAddress } from './address-order.ts'

test('a route goes by RW, RT and house, however the address is written; people without an address are last', () => {
  const route = [
    'Kp. Baru RT 1 RW 2',
    'Jl. Melati 2, RT 002/RW 002',
    'Jl. Melati 10 RT.02/02',
    'Gg. Mawar rt 3 rw 2',
    'Kp. Sawah RT 01/RW 10',
    null,
  ]
  assert.deepEqual(route.toReversed().toSorted(compareAddress), route)
})

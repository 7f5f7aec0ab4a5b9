import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { TourGuests } from './tour-guests.ts'

test('the clock moves after a request that has begun, and before one that comes meanwhile', async () => {
  const guests = new TourGuests()
  const order: string[] = []
  const first = Promise.withResolvers<void>()
  await guests.admit(first.promise)
  const moved = guests.moveClock(async () => void order.push('clock'))
  const second = guests.admit(Promise.withResolvers().promise).then(() => order.push('second'))
  await setImmediate()
  order.push('first')
  first.resolve()
  await Promise.all([moved, second])
  assert.deepEqual(order, ['first', 'clock', 'second'])
})

test('a move that fails refuses no visitor', async () => {
  const guests = new TourGuests()
  await assert.rejects(guests.moveClock(() => Promise.reject(new Error('no database'))))
  await assert.doesNotReject(guests.admit(Promise.resolve()))
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addDays } from '../../../platform/lib/date.ts'
import { scenesUntil } from './last-months.ts'
import { type Scene, scenesOfMonth } from './month.ts'
import type { Saga } from './stage.ts'

function timesOf(scenes: readonly (Scene | Scene<Saga>)[]): string[] {
  return scenes.map(([hari, hour]) => `${hari} ${hour}`)
}

test('on whatever day the demo begins, time never goes back, and it ends on that day', () => {
  for (let today = '2026-02-20'; today < '2027-03-10'; today = addDays(today, 1)) {
    const times = timesOf(scenesUntil(today))
    assert.deepEqual(times, times.toSorted(), today)
    assert.equal(times.at(-1)?.slice(0, 10), today)
  }
})

test('a single month plays under every rule set', () => {
  for (const periode of ['2022-04', '2024-02', '2026-11']) {
    const times = timesOf(scenesOfMonth(periode))
    assert.deepEqual(times, times.toSorted(), periode)
  }
})

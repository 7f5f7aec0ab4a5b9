import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DATA_PLAN, findSurplus, findSurplusData, KEY_PLAN } from './thin-out.ts'

const nights = (count: number) =>
  Array.from({ length: count }, (_, n) =>
    new Date(Date.UTC(2026, 11, 23, 20, 30) - n * 86_400_000).toISOString(),
  )
const NOW = new Date(Date.UTC(2026, 11, 23, 20, 30))
const keep = (moments: readonly string[], plan: typeof DATA_PLAN) => {
  const gone = new Set(findSurplus(moments, plan, NOW))
  return moments.filter((moment) => !gone.has(moment)).map((moment) => moment.slice(0, 10))
}

test('of a year, the last seven nights, five weeks and twelve months stay', () => {
  const kept = keep(nights(400), DATA_PLAN)
  assert.deepEqual(
    kept.slice(0, 7),
    nights(7).map((moment) => moment.slice(0, 10)),
  )
  // Sundays end a week
  assert.deepEqual(kept.slice(7, 10), ['2026-12-13', '2026-12-06', '2026-11-30'])
  assert.deepEqual(kept.slice(-2), ['2026-02-28', '2026-01-31'])
})

test('the seventh night stays, the eighth goes; of keys nothing older is kept', () => {
  assert.equal(findSurplus(nights(7), KEY_PLAN, NOW).length, 0)
  assert.deepEqual(findSurplus(nights(8), KEY_PLAN, NOW), nights(8).slice(-1))
})

test('every backup stays for a week, however many follow it on its day', () => {
  const sameDay = ['2026-12-23T02:00:00.000Z', '2026-12-23T02:00:01.000Z', '2026-12-23T10:00:00.000Z']
  const lastSecond = ['2026-12-16T20:30:01.000Z', '2026-12-16T22:00:00.000Z']
  const weekOld = '2026-12-16T20:30:00.000Z'
  for (const plan of [DATA_PLAN, KEY_PLAN])
    assert.deepEqual(findSurplus([weekOld, ...lastSecond, ...sameDay, ...nights(7)], plan, NOW), [weekOld])
})

test('backups that a wrong clock dated ahead push out none of the right ones', () => {
  const ahead = nights(400).map((moment) => moment.replace(/^202/, '203'))
  for (const plan of [DATA_PLAN, KEY_PLAN])
    assert.deepEqual(findSurplus([...ahead, ...nights(60)], plan, NOW), findSurplus(nights(60), plan, NOW))
})

test('the last backup before an upgrade stays for a year', () => {
  const all = nights(400)
  const keptFor = (night: number) => {
    const surplus = findSurplusData(all, NOW, new Date(Date.parse(all[night] ?? '') + 60_000))
    return findSurplusData(all, NOW, null).filter((moment) => !surplus.includes(moment))
  }
  assert.deepEqual(keptFor(100), [all[100]])
  assert.deepEqual(keptFor(364), [all[364]])
  assert.deepEqual(keptFor(365), [])
})

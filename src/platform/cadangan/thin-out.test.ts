import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DATA_PLAN, findSurplus, KEY_PLAN } from './thin-out.ts'

const nights = (count: number) =>
  Array.from({ length: count }, (_, n) =>
    new Date(Date.UTC(2026, 11, 23, 20, 30) - n * 86_400_000).toISOString(),
  )
const keep = (moments: readonly string[], plan: typeof DATA_PLAN) => {
  const gone = new Set(findSurplus(moments, plan))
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
  assert.equal(findSurplus(nights(7), KEY_PLAN).length, 0)
  assert.deepEqual(findSurplus(nights(8), KEY_PLAN), nights(8).slice(-1))
})

test('the newest backup always stays, and of two in one night the newer one', () => {
  const [last = ''] = nights(1)
  const evening = last.replace('T20', 'T10')
  assert.deepEqual(findSurplus([evening, last], KEY_PLAN), [evening])
  assert.deepEqual(findSurplus([last], { hari: 0, minggu: 0, bulan: 0 }), [])
})

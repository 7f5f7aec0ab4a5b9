import assert from 'node:assert/strict'
import { test } from 'node:test'
import { dueOf } from './due.ts'

const FRIDAY = new Date('2026-11-13T10:00:00+07:00')
const due = (tempo: Parameters<typeof dueOf>[0], now = FRIDAY, periode = '2026-11') =>
  dueOf(tempo, now, periode, 'usulan').toISOString()
const at = (wib: string) => new Date(`${wib}+07:00`).toISOString()

test('days and hours are counted from the current time', () => {
  assert.equal(due(3), at('2026-11-16T10:00:00'))
  assert.equal(due('24h'), at('2026-11-14T10:00:00'))
})

test('the close is that of the window that the next step needs', () => {
  assert.equal(dueOf('close', FRIDAY, '2026-11', 'pbi').toISOString(), at('2026-11-12T00:00:00'))
  assert.equal(dueOf('close', FRIDAY, '2026-11').toISOString(), at('2026-12-01T00:00:00'), 'no window')
})

test('the close is that of the case’s own month, the decision comes with the next month', () => {
  assert.equal(due('close'), at('2026-11-18T00:00:00'))
  assert.equal(due('close', FRIDAY, '2026-12'), at('2026-12-18T00:00:00'))
  assert.equal(due('month', FRIDAY, '2026-12'), at('2027-01-01T00:00:00'))
})

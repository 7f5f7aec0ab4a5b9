import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isAlive, isFresh } from './session.ts'

const NOW = new Date('2026-11-10T05:00:00Z')
const before = (minutes: number) => new Date(NOW.getTime() - minutes * 60_000)
const SECOND = 1 / 60

test('an unused session ends after half an hour, for roles that decide after a quarter', () => {
  const idle = (peran: string, minutes: number) =>
    isAlive({ peran, created_at: before(minutes), dipakai_pada: before(minutes) }, NOW)
  for (const [peran, most] of [
    ['operator_desa', 30],
    ['verifikator', 30],
    ['kepala_opd', 15],
    ['menteri', 15],
  ] as const) {
    assert.equal(idle(peran, most - SECOND), true, peran)
    assert.equal(idle(peran, most), false, peran)
  }
})

test('a session in use ends after twelve hours, for roles that decide after eight', () => {
  const used = (peran: string, hours: number) =>
    isAlive({ peran, created_at: before(hours * 60), dipakai_pada: NOW }, NOW)
  for (const [peran, most] of [
    ['operator_desa', 12],
    ['admin_kabkota', 8],
  ] as const) {
    assert.equal(used(peran, most - SECOND / 60), true, peran)
    assert.equal(used(peran, most), false, peran)
  }
})

test('ways to sign in are changed within ten minutes of signing in', () => {
  assert.equal(isFresh({ created_at: before(10 - SECOND) }, NOW), true)
  assert.equal(isFresh({ created_at: before(10) }, NOW), false)
})

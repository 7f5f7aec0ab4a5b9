import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatDayAfter } from './clock.ts'

test('a distant deadline has its year, so that it does not seem to lie before its case', () => {
  const filed = new Date('2026-10-04T03:00Z')
  assert.equal(formatDayAfter(new Date('2027-01-05T03:00Z'), filed), '5 Jan')
  assert.equal(formatDayAfter(new Date('2027-07-19T03:00Z'), filed), '19 Jul 2027')
})

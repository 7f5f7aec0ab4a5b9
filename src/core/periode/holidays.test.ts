import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { buildHolidays } from '../../../test/support/repository/build-holidays.ts'
import { HOLIDAYS_FILE } from './holidays.ts'

test('the shipped holidays are those that the library computes', () => {
  const lines = readFileSync(HOLIDAYS_FILE, 'utf8').split('\n')
  for (const year of [2022, 2026, 2027, 2028, 2029, 2030, 2076])
    assert.deepEqual(
      lines.filter((line) => line.startsWith(`${year}-`)),
      buildHolidays(year),
      'run: node test/support/repository/build-holidays.ts',
    )
})

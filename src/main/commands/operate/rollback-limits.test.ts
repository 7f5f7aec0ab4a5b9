import assert from 'node:assert/strict'
import { test } from 'node:test'
import { root } from '../../../../test/support/cluster.ts'
import { formatRollbackLimits } from './rollback-limits.ts'

test('going back to a version with all of today’s migrations has no limit to announce', () => {
  assert.equal(formatRollbackLimits(root), '')
})

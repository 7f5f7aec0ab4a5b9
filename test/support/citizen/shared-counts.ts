import { SharedCounts } from '../../../src/platform/http/shared-count.ts'

/** Limits that are not exchanged with other processes. */
export function createSharedCountsForTest(now?: () => number): SharedCounts {
  return new SharedCounts({ secret: '', exchange: async () => [], onEvent: () => {}, ...(now && { now }) })
}

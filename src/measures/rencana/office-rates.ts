// What reaches a social office. The planner and the workload benchmark both assume it; nothing was counted in a real office.

/** A month, per 1,000 listed families. */
export const MONTHLY = {
  proposals: 7,
  lifeEvents: 11,
  visits: 42,
  requests: 7,
  stops: 14,
  failedPayments: 10,
} as const

/** Shares of the people in a first import. */
export const IMPORTED = { faulty: 0.05, withoutNik: 0.02, duplicates: 0.011 } as const

/** Answered at once. */
export const ANSWERED_NOW = [
  ['/registry/sync/search', 'search'],
  ['/registry/sync/txn/status', 'txn-status'],
] as const

/** Answered later, at the partner's address; if it names none, at this path below the first that is allowed. */
export const ANSWERED_LATER = [
  ['/registry/search', 'search', 'registry/on-search'],
  ['/registry/subscribe', 'subscribe', 'registry/on-subscribe'],
  ['/registry/unsubscribe', 'unsubscribe', 'registry/on-unsubscribe'],
  ['/registry/txn/status', 'txn-status', 'registry/txn/on-status'],
] as const

/**
 * Closed: calls are allowed. Open: no calls. Half open: one trial call is allowed, and its result decides between
 * closed and open.
 */
export interface Breaker {
  /** Is a call allowed now? After each allowed call, `succeed` or `fail` must be called. */
  take(): boolean
  succeed(): void
  fail(): void
  state(): 'closed' | 'open' | 'half_open'
}

export interface BreakerOptions {
  /** Number of consecutive failures that opens the breaker. */
  limit: number
  /** How long the breaker stays open; doubled after each failed trial call, up to `restMaxMs`. */
  restMs: number
  restMaxMs: number
  now?: () => number
  /** Called when calls stop for so many ms, and with null when they go through again. */
  onRest?: (rest_ms: number | null) => void
}

/** A circuit breaker: a service that is down gets no calls, except for one trial call from time to time. */
export function createBreaker(options: BreakerOptions): Breaker {
  const { limit, restMs, restMaxMs, now = () => performance.now(), onRest } = options
  let failed = 0
  let rest = restMs
  let until = 0
  let isTrying = false
  const isOpen = () => failed >= limit
  return {
    take() {
      if (!isOpen()) return true
      if (isTrying || now() < until) return false
      isTrying = true
      return true
    },
    succeed() {
      if (isOpen()) onRest?.(null)
      failed = 0
      rest = restMs
      isTrying = false
    },
    fail() {
      const wasTrying = isTrying
      isTrying = false
      failed += 1
      if (!isOpen()) return
      if (wasTrying) rest = Math.min(rest * 2, restMaxMs)
      if (!wasTrying && failed !== limit) return
      until = now() + rest
      onRest?.(rest)
    },
    state() {
      if (!isOpen()) return 'closed'
      return isTrying || now() >= until ? 'half_open' : 'open'
    },
  }
}

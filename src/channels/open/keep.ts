export const KEEP_S = 30
const MAX_KEPT = 500

/** Answers are cached for half a minute, so that requests to a public page can't overload the database. */
export function keep<T>(find: (...key: string[]) => Promise<T>): (...key: string[]) => Promise<T> {
  const kept = new Map<string, { until: number; value: Promise<T> }>()
  return (...key) => {
    const name = key.join(' ')
    const known = kept.get(name)
    if (known && known.until > Date.now()) return known.value
    if (kept.size >= MAX_KEPT) kept.clear()
    const value = find(...key)
    kept.set(name, { until: Date.now() + KEEP_S * 1000, value })
    value.catch(() => kept.delete(name))
    return value
  }
}

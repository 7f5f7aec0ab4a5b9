import type { Fact, World } from './published-worlds.ts'

interface Count {
  /** A bit for each kind of people that it counts. */
  set: bigint
  low: number
  high: number
  shown?: number | undefined
}

/**
 * A reader who shares no code and no list of sums with the program. Wherever one published count has all the people of another, it takes
 * their difference, and narrows all three until nothing changes. It knows that the same people get the same number. Returns the sets of
 * people that it proves to be 1 to 9.
 */
export function proveSmall({ kinds }: World, facts: readonly Fact[]): Map<bigint, string> {
  const bits = new Map(kinds.map((one, at) => [one, 1n << BigInt(at)]))
  const counts = new Map<string, Count>()
  const countOf = (set: bigint): Count => {
    const name = set.toString(32)
    const count = counts.get(name) ?? { set, low: 0, high: Infinity }
    counts.set(name, count)
    return count
  }
  let isNarrowed = true
  const narrow = (count: Count, low: number, high: number): void => {
    isNarrowed ||= low > count.low || high < count.high
    count.low = Math.max(low, count.low)
    count.high = Math.min(high, count.high)
    if (count.low > count.high) throw new Error('the published numbers contradict each other')
  }
  for (const fact of facts.filter((one) => one.kinds.length > 0)) {
    const count = countOf(fact.kinds.reduce((set, one) => set | (bits.get(one) ?? 0n), 0n))
    narrow(count, ...fact.span)
    count.shown ??= fact.shown
  }
  const published = [...counts.values()]
  const sums = published.flatMap((all) =>
    published
      .filter((some) => some !== all && (some.set & all.set) === some.set)
      .map((some) => ({ all, some, others: countOf(all.set ^ some.set) })),
  )
  for (const { all, some, others } of sums)
    if (all.shown && some.shown && all.shown !== some.shown && others.high > 0) narrow(others, 1, Infinity)
  while (isNarrowed) {
    isNarrowed = false
    for (const { all, some, others } of sums) {
      narrow(others, all.low - some.high, all.high - some.low)
      narrow(some, all.low - others.high, all.high - others.low)
      narrow(all, some.low + others.low, some.high + others.high)
    }
  }
  const small = [...counts.values()].filter(({ low, high }) => low > 0 && high < 10)
  return new Map(
    small.map(({ set, low, high }) => {
      const own = kinds.filter((one) => set & (bits.get(one) ?? 0n))
      const traits = (['desa', 'program', 'groups', 'path'] as const).map((name) =>
        [...new Set(own.map((one) => String(one[name])))].join(' '),
      )
      return [set, `${low}–${high}: ${traits.join(' | ')}`]
    }),
  )
}

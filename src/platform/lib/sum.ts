export function sum(values: Iterable<number>): number {
  return sumBy(values, (value) => value)
}

export function sumBy<T>(list: Iterable<T>, valueOf: (one: T) => number): number {
  let total = 0
  for (const one of list) total += valueOf(one)
  return total
}

/** -Infinity for an empty list. `Math.max(...list)` overflows the stack when a list is long. */
export function maxBy<T>(list: Iterable<T>, valueOf: (one: T) => number): number {
  let most = -Infinity
  for (const one of list) most = Math.max(most, valueOf(one))
  return most
}

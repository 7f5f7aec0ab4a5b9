export function sum(values: Iterable<number>): number {
  return sumBy(values, (value) => value)
}

export function sumBy<T>(list: Iterable<T>, valueOf: (one: T) => number): number {
  let total = 0
  for (const one of list) total += valueOf(one)
  return total
}

import { runAsPart } from './session.ts'
import type { Tx } from './transaction.ts'

type Reads<T> = { [Name in keyof T]: () => T[Name] | Promise<T[Name]> }

/**
 * Runs reads that don't depend on each other side by side, so that their statements share round trips. Each has session
 * values of its own: what one widens, no other sees. It ends when all have, and of several errors throws that of the first in `reads`.
 */
export async function readTogether<T extends [] | object>({ tx }: { tx: Tx }, reads: Reads<T>): Promise<T> {
  const running = Object.values<() => unknown>(reads).map(async (read) => runAsPart(tx, read))
  const results = (await Promise.allSettled(running)).map((one) => {
    if (one.status === 'rejected') throw one.reason
    return one.value
  })
  if (Array.isArray(reads)) return results as T
  return Object.fromEntries(Object.keys(reads).map((name, at) => [name, results[at]])) as T
}

import type { PostgresQueryResult } from 'kysely'
import type pg from 'pg'
import { RoundTrip, type BoundStatement } from './round-trip.ts'

type Result = PostgresQueryResult<unknown>
/** A function needs the connection for itself. */
type Turn = BoundStatement | (() => Promise<Result>)

interface Waiting {
  turn: Turn
  end: PromiseWithResolvers<Result>
}

/** Runs a connection's statements in order. Those that are asked for before the program has to wait share a round trip. */
export function createStatementQueue(client: pg.ClientBase): (turn: Turn) => Promise<Result> {
  const queue: Waiting[] = []
  let isBusy = false

  async function send(): Promise<void> {
    const next = queue.splice(0, countShared(queue))
    const statements = next.flatMap(({ turn }) => (typeof turn === 'function' ? [] : [turn]))
    const alone = next[0]?.turn
    try {
      const results =
        typeof alone === 'function' ? [await alone()] : await new RoundTrip(client, statements).run()
      results.forEach((result, at) => next[at]?.end.resolve(result))
    } catch (error) {
      // Those behind them would only learn that the transaction has failed, and not why.
      for (const { end } of [...next, ...queue.splice(0)]) end.reject(error)
    }
    isBusy = false
    if (queue.length > 0) sendSoon()
  }

  function sendSoon(): void {
    isBusy = true
    // a tick that a microtask asks for comes after all other microtasks
    queueMicrotask(() => process.nextTick(send))
  }

  return (turn) => {
    const end = Promise.withResolvers<Result>()
    queue.push({ turn, end })
    if (!isBusy) sendSoon()
    return end.promise
  }
}

function countShared(queue: readonly Waiting[]): number {
  const alone = queue.findIndex(({ turn }) => typeof turn === 'function')
  return alone === -1 ? queue.length : Math.max(alone, 1)
}

import { setImmediate } from 'node:timers/promises'

/** So long a loop may keep other requests waiting. */
const TURN_MS = 25

let since_ms = 0

/** Await it in each round of a loop over a sender's rows, so that the server answers others meanwhile. */
export function pace(): Promise<void> | undefined {
  return performance.now() - since_ms < TURN_MS ? undefined : giveWay()
}

async function giveWay(): Promise<void> {
  await setImmediate()
  since_ms = performance.now()
}

/** `flatMap` that lets the server answer others meanwhile. */
export async function flatMapPaced<T, R>(list: Iterable<T>, map: (one: T) => readonly R[]): Promise<R[]> {
  const all: R[] = []
  for (const one of list) {
    const pause = pace()
    if (pause) await pause
    for (const result of map(one)) all.push(result)
  }
  return all
}

export function mapPaced<T, R>(list: Iterable<T>, map: (one: T) => R): Promise<R[]> {
  return flatMapPaced(list, (one) => [map(one)])
}

import { setTimeout as delay } from 'node:timers/promises'

/** Limits of a contract: parallel calls, and calls started per second. */
export interface Pace {
  /** Runs `work` when its turn comes. When `isOff` becomes true while waiting, returns `off` at once. */
  run<T>(work: () => Promise<T>, isOff: () => boolean, off: T): Promise<T>
  /** Starts no new calls for this time, because the service asked us to wait. */
  hold(ms: number): void
}

const STEP_MS = 200

/** Keeps all calls of the process within the limits of the contract. */
export function createPace({ atOnce, perSecond }: { atOnce: number; perSecond: number }): Pace {
  const waiting: (() => void)[] = []
  let running = 0
  let next = 0
  const enter = async () => {
    if (running >= atOnce) await new Promise<void>((resolve) => waiting.push(resolve))
    else running += 1
  }
  const takeTurn = async (isOff: () => boolean): Promise<boolean> => {
    // checked again after each pause, because `hold` may have been called in the meantime
    for (let now = performance.now(); now < next && !isOff(); now = performance.now())
      await delay(Math.min(next - now, STEP_MS))
    if (isOff()) return false
    next = Math.max(next, performance.now()) + 1000 / perSecond
    return true
  }
  const leave = () => {
    const first = waiting.shift()
    if (first) first()
    else running -= 1
  }
  return {
    async run(work, isOff, off) {
      await enter()
      try {
        return (await takeTurn(isOff)) ? await work() : off
      } finally {
        leave()
      }
    },
    hold(ms) {
      next = Math.max(next, performance.now() + ms)
    },
  }
}

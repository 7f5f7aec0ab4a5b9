import { setTimeout as sleep } from 'node:timers/promises'

/** A request that hangs must not hold up the months for good. */
const PATIENCE_MS = 30_000

/** The visitors who come while the months are played. */
export class TourGuests {
  /** The cases that they have begun, which the playing officers leave alone. */
  readonly cases: Set<string> = new Set()
  readonly #requests: Set<Promise<unknown>> = new Set()
  #moving: Promise<unknown> = Promise.resolve()

  /** Resolves when the clock stands still, and keeps it so until the request has `ended`. */
  async admit(ended: Promise<unknown>): Promise<void> {
    this.#requests.add(ended)
    void ended.then(() => this.#requests.delete(ended))
    await this.#moving
  }

  /** Moves the clock between their requests: the database refuses a step whose time is days old. */
  moveClock(move: () => Promise<void>): Promise<void> {
    const patience = sleep(PATIENCE_MS, undefined, { ref: false })
    const moved = Promise.race([Promise.all(this.#requests), patience]).then(move)
    this.#moving = Promise.allSettled([moved])
    return moved
  }
}

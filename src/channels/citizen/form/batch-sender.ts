import { setTimeout as sleep } from 'node:timers/promises'
import { describeError } from '../../../platform/lib/describe-error.ts'

/** A transaction costs as much as five forms in it, so a busy server waits this long for more. */
const GATHER_MS = 5

interface Waiting<T, R> {
  item: T
  resolve: (result: R) => void
  reject: (error: unknown) => void
}

/**
 * Sends items in batches: those that arrive while a batch is being sent go together in the next one. Several forms in
 * one transaction cost little more than one. An item is answered after its transaction was committed. When a batch
 * fails, each item is retried alone, so that a bad item gets its own error and does not affect the others.
 */
export class BatchSender<T, R> {
  readonly #send: (items: readonly T[]) => Promise<readonly R[]>
  readonly #most: number
  #waiting: Waiting<T, R>[] = []
  #isBusy = false
  /** How many items were in the last batch or waited for it. */
  #expected = 0

  constructor(most: number, send: (items: readonly T[]) => Promise<readonly R[]>) {
    this.#most = most
    this.#send = send
  }

  send(item: T): Promise<R> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ item, resolve, reject })
      void this.#work()
    })
  }

  async #work(): Promise<void> {
    if (this.#isBusy) return
    this.#isBusy = true
    while (this.#waiting.length > 0) {
      for (let ms = 0; ms < GATHER_MS && this.#waiting.length < this.#expected; ms += 1) await sleep(1)
      const batch = this.#waiting.splice(0, this.#most)
      await this.#try(batch)
      this.#expected = Math.min(this.#most, batch.length + this.#waiting.length)
    }
    this.#isBusy = false
  }

  async #try(batch: readonly Waiting<T, R>[]): Promise<void> {
    try {
      const results = await this.#send(batch.map(({ item }) => item))
      for (const [at, { resolve, reject }] of batch.entries()) {
        const result = results[at]
        if (result === undefined) reject(new Error('a form without a verdict'))
        else resolve(result)
      }
    } catch (error) {
      const [only] = batch
      if (batch.length === 1) only?.reject(error)
      else if (describeError(error)) for (const one of batch) await this.#try([one])
    }
  }
}

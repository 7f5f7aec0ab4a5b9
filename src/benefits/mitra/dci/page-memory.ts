import type { Counted, End } from './find-people.ts'

/** What was counted for a question, and where its pages ended. */
export interface Remembered {
  counts: readonly Counted[]
  /** After so many people came this one. */
  ends: Map<number, End>
  until: number
}

const MOST = 200
const KEPT_MS = 10 * 60_000

/**
 * Counts once for all pages of a question, and begins the next page where the last one ended. Each process remembers for itself: one
 * that does not know a question counts again.
 */
export class PageMemory {
  readonly #questions = new Map<string, Remembered>()

  find(question: string): Remembered | undefined {
    const known = this.#questions.get(question)
    return known && known.until > Date.now() ? known : undefined
  }

  keep(question: string, counts: readonly Counted[]): Remembered {
    const made: Remembered = { counts, ends: new Map(), until: Date.now() + KEPT_MS }
    this.#questions.delete(question)
    this.#questions.set(question, made)
    const [oldest] = this.#questions.keys()
    if (this.#questions.size > MOST && oldest !== undefined) this.#questions.delete(oldest)
    return made
  }
}

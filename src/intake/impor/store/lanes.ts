/** A running batch, with the keys that it uses. */
interface InFlight {
  keys: ReadonlySet<string>
  done: Promise<void>
}

/** What a batch gets when it starts. */
export interface Turn {
  /**
   * Resolves when the previous batch is finished; missing if none is running. Never wait for it in a transaction: the
   * database can't see that wait, and that batch may need the transaction's locks.
   */
  before: Promise<void> | undefined
  /** Does a batch that is still running use this key? */
  isTaken(key: string): boolean
}

/**
 * Runs batches in parallel, at most `width` at a time. They end in order, because each one gets the promise of the
 * previous one. After the first failure no new batch starts.
 */
export class Lanes {
  readonly #width: number
  #inFlight: InFlight[] = []
  #failure: { error: unknown } | null = null

  constructor(width: number) {
    this.#width = width
  }

  /** Starts `work` when fewer than `width` batches are running. Throws the error of an earlier batch. */
  async add(keys: ReadonlySet<string>, work: (turn: Turn) => Promise<void>): Promise<void> {
    while (this.#inFlight.length >= this.#width) await this.#inFlight[0]?.done
    this.#throwFailure()
    const others = [...this.#inFlight]
    const turn: Turn = {
      before: others.at(-1)?.done,
      isTaken: (key) => others.some((other) => other.keys.has(key)),
    }
    const done = work(turn).catch((error: unknown) => {
      this.#failure ??= { error }
    })
    const entry: InFlight = { keys, done }
    entry.done = done.then(() => this.#remove(entry))
    this.#inFlight.push(entry)
  }

  /** Waits for all batches. Throws the first error. */
  async end(): Promise<void> {
    await Promise.all(this.#inFlight.map((entry) => entry.done))
    this.#throwFailure()
  }

  /** True after a batch has failed: later batches must not commit. */
  get hasFailed(): boolean {
    return this.#failure !== null
  }

  #remove(entry: InFlight): void {
    this.#inFlight = this.#inFlight.filter((other) => other !== entry)
  }

  #throwFailure(): void {
    if (this.#failure) throw this.#failure.error
  }
}

/**
 * Splits rows into those that can be stored now and those that must wait for a running batch: rows that share a key
 * with it, and rows that share a key with a waiting row. This keeps the rows of one person or family in order.
 */
export function splitTaken<Row>(
  rows: readonly Row[],
  keysOf: (row: Row) => readonly string[],
  isTaken: (key: string) => boolean,
): { free: Row[]; taken: Row[] } {
  const keys = rows.map(keysOf)
  const held = new Set(keys.flatMap((own) => own.filter(isTaken)))
  const holds = (at: number) => held.size > 0 && (keys[at] ?? []).some((key) => held.has(key))
  for (let before = -1; held.size > before;) {
    before = held.size
    for (const [at, own] of keys.entries()) if (holds(at)) for (const key of own) held.add(key)
  }
  return { free: rows.filter((_, at) => !holds(at)), taken: rows.filter((_, at) => holds(at)) }
}

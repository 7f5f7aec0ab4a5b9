import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { isKnownCitus } from './citus.ts'
import { findRegenciesOn, tryWorkers } from './cluster-state.ts'

const AGAIN_MS = 1_000
/** Each code that a regency can have. */
const CODES = Array.from({ length: 9_000 }, (_, n) => String(1_000 + n))
/** What Citus says when it has lost a worker: of a connection, a shutdown or time limit, or a commit. */
const LOST = /^(08|57|XX000)/

/**
 * The regencies whose worker of a Citus cluster does not answer. Their requests are refused at once, so that they
 * neither spoil a batch nor hold the connections that other regencies need. It asks only after a failure, and then
 * until all workers are back.
 */
export class Outage {
  /** How many workers did not answer at the last look. */
  down = 0
  readonly #coordinator: pg.Pool
  #away: ReadonlySet<string> = new Set()
  #looking: Promise<void> | null = null
  #isWaiting = false

  constructor(coordinator: pg.Pool) {
    this.#coordinator = coordinator
  }

  /** `kode_wilayah` is a regency, or a place in one. */
  isAway(kode_wilayah: string): boolean {
    return this.#away.size > 0 && this.#away.has(kode_wilayah.slice(0, 4))
  }

  /** Whether a worker that is down explains this error. `isAway` then knows its regencies. */
  async explains(error: unknown): Promise<boolean> {
    if (!(error instanceof pg.DatabaseError && LOST.test(error.code ?? ''))) return false
    await this.look()
    return this.down > 0
  }

  /** Tries the workers now. Does nothing without Citus. */
  async look(): Promise<void> {
    if (!isKnownCitus()) return
    this.#looking ??= this.#look().finally(() => {
      this.#looking = null
      if (this.down > 0) void this.#lookLater()
    })
    await this.#looking
  }

  async #look(): Promise<void> {
    // Without an answer of the coordinator nobody is refused unasked.
    const down = (await tryWorkers(this.#coordinator).catch(() => [])).filter(({ isUp }) => !isUp)
    const held = down.map((node) => findRegenciesOn(this.#coordinator, node, CODES).catch(() => []))
    this.#away = new Set((await Promise.all(held)).flat())
    this.down = down.length
  }

  async #lookLater(): Promise<void> {
    if (this.#isWaiting) return
    this.#isWaiting = true
    await sleep(AGAIN_MS, null, { ref: false })
    this.#isWaiting = false
    await this.look()
  }
}

const known = new WeakMap<pg.Pool, Outage>()

/** One for each pool of the public role. */
export function outageOf(publik: pg.Pool): Outage {
  const outage = known.get(publik) ?? new Outage(publik)
  known.set(publik, outage)
  return outage
}

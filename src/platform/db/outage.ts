import { setTimeout as sleep } from 'node:timers/promises'
import { type RawBuilder, sql, type Transaction } from 'kysely'
import pg from 'pg'
import { isKnownCitus } from './citus.ts'
import { findRegenciesOn, tryWorkers } from './cluster/cluster-state.ts'
import type { DB } from './schema/tables.ts'
import { Problem } from '../lib/problem.ts'

const AGAIN_MS = 1_000
/** Each code that a regency can have, and the nation's. */
const CODES = ['0000', ...Array.from({ length: 9_000 }, (_, n) => String(1_000 + n))]
const IN_USE = `select kode from wilayah where tingkat = 2 union select '0000'`
/** What Citus says when it has lost a worker: of a connection, a shutdown or time limit, or a commit. */
const LOST = /^(08|57|XX000)/

/** Whether this error may come from a worker that is down. */
export function isLostWorker(error: unknown): boolean {
  return isKnownCitus() && error instanceof pg.DatabaseError && LOST.test(error.code ?? '')
}

/** For the `catch` of a query whose caller can do without it. */
export function nullIfWorkerLost(error: unknown): null {
  if (isLostWorker(error)) return null
  throw error
}

/** The failure that asking the worker would bring. It is no Problem, which callers take for a final refusal. */
export class WorkerDown extends pg.DatabaseError {
  constructor() {
    super('a worker of the cluster is down', 0, 'error')
    this.code = '08006'
  }
}

/**
 * The regencies whose worker of a Citus cluster does not answer. Their requests are refused at once, so that they
 * neither spoil a batch nor hold the connections that other regencies need. It asks only after a failure, and then
 * until all workers are back.
 */
export class Outage {
  /** How many workers did not answer at the last look. */
  down = 0
  /** The regencies on the other workers; null while all answer. */
  reachable: readonly string[] | null = null
  #inUse: readonly string[] | undefined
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
    if (error instanceof WorkerDown) return true
    if (!isLostWorker(error)) return false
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
    this.reachable = this.#away.size > 0 ? await this.#findReachable().catch(() => null) : null
    this.down = down.length
  }

  async #findReachable(): Promise<string[]> {
    this.#inUse ??= (await this.#coordinator.query<{ kode: string }>(IN_USE)).rows.map(({ kode }) => kode)
    return this.#inUse.filter((kode) => !this.#away.has(kode))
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

const reaches = new WeakMap<Transaction<DB>, readonly string[]>()

/** A transaction keeps to what was reachable at its beginning, also when the worker returns meanwhile. */
export function noteReach(tx: Transaction<DB>, reachable: readonly string[] | null): void {
  if (reachable) reaches.set(tx, reachable)
}

/** The regencies that this transaction can read during an outage. */
export function findReach(tx: Transaction<DB>): readonly string[] | undefined {
  return reaches.get(tx)
}

/** Whether a worker was known to be down when this transaction began. */
export function hasOutage(tx: Transaction<DB>): boolean {
  return reaches.has(tx)
}

/**
 * A condition that leaves out the rows of a worker that is down, for a query across regencies that can do without
 * them. Never for a guard or a total: those must fail.
 */
export function inReach(tx: Transaction<DB>, column = 'kode_kabkota'): RawBuilder<unknown> {
  const reachable = reaches.get(tx)
  return reachable ? sql`${sql.ref(column)} = any (${reachable}::text[])` : sql`true`
}

/** Whether this transaction can read the rows of a regency, or of a place in one. */
export function isInReach(tx: Transaction<DB>, kode_wilayah: string): boolean {
  return reaches.get(tx)?.includes(kode_wilayah.slice(0, 4)) ?? true
}

/** Fails during an outage. Call it where a search by `inReach` found nothing, and before work that must reach everywhere. */
export function requireAllWorkers(tx: Transaction<DB>): void {
  if (hasOutage(tx)) throw new WorkerDown()
}

/**
 * Call it before ending a right that stands in a reference table. Citus changes the copies on all workers or none, and
 * nobody may believe that the holder is locked out. Problem akses.belum_diakhiri.
 */
export function requireAllCopies(tx: Transaction<DB>): void {
  if (hasOutage(tx)) throw new Problem('akses.belum_diakhiri')
}

/** Whether a job can act as this officer. During an outage: only as one of a single regency within its reach. */
export function canActAs({ reach }: { reach?: readonly string[] }, officer: { kabkota: string }): boolean {
  return reach?.includes(officer.kabkota) ?? true
}

import { hash as digest } from 'node:crypto'
import { DAY_MS } from '../lib/duration.ts'
import { type Count, MAX_KEYS, RateLimit, type RateLimitOptions } from './rate-limit.ts'

/** What one process has counted for a key since the last exchange. */
export interface CountRow {
  /** 16 bytes in hex. */
  hash: string
  added: number
  rest_ms: number
  /** The key is full at this count, and all processes are then told. */
  limit: number
}

/** What all processes together have counted for a key. */
export interface CountTotal {
  hash: string
  total: number
  rest_ms: number
  /**
   * True for a row that this process sent; false for a key whose state (full or not full) was changed by other
   * processes.
   */
  asked: boolean
}

/**
 * Adds the rows to the shared counts. Returns the totals of these keys, and of all keys that became full or stopped
 * being full in the last `since_ms`.
 */
export type CountExchange = (rows: readonly CountRow[], since_ms: number) => Promise<CountTotal[]>

export interface SharedCountsDeps {
  /**
   * Key of the hashes, the same in each process of an installation. Without it nobody can tell whom a row is about.
   */
  secret: string
  exchange: CountExchange
  /** The exchange failed or works again; called once for each change. */
  onEvent(event: 'counts.offline' | 'counts.online', error?: unknown): void
  now?: () => number
}

const EVERY_MS = 1_000
/** Maximum number of keys in one statement. */
const MOST_AT_ONCE = 1_000
/** Rows that others wrote may become visible a little later than their timestamp. */
const OVERLAP_MS = 5_000
const EVER_MS = 2 * DAY_MS
const MAX_LIMIT = 1_000_000_000

/**
 * Rate limits that all processes of an installation share. Each process counts in memory without waiting for the
 * database. About once a second it sends its new counts to the database and receives those of the others. For a key
 * that a process never counted, it receives only the news that the key is full: that is enough to refuse requests.
 * Processes don't know what the others counted since the last exchange, and while the database is unreachable each
 * counts alone.
 */
export class SharedCounts {
  readonly #deps: SharedCountsDeps
  readonly #now: () => number
  readonly #limits = new Map<string, number>()
  readonly #news = new Map<string, Pick<Count, 'total' | 'ends'>>()
  #untold = new Map<string, { count: Count; limit: number }>()
  #heard = Number.NEGATIVE_INFINITY
  #isBroken = false
  #timer: NodeJS.Timeout | undefined
  #underWay: Promise<void> = Promise.resolve()

  constructor(deps: SharedCountsDeps) {
    this.#deps = deps
    this.#now = deps.now ?? Date.now
  }

  /** Creates a limit that all processes share, identified by its name. */
  createLimit(name: string, options: Omit<RateLimitOptions, 'now'>): RateLimit {
    if (this.#limits.has(name)) throw new Error(`two limits are called ${name}`)
    const limit = Math.min(MAX_LIMIT, Math.ceil(options.most))
    this.#limits.set(name, limit)
    return new RateLimit(
      { ...options, now: this.#now },
      {
        hashOf: (key) => digest('sha256', `${this.#deps.secret}\0${name}\0${key}`, 'hex').slice(0, 32),
        takeNews: (hash) => this.#takeNews(hash),
        tell: (hash, count) => this.#tell(hash, count, limit),
      },
    )
  }

  /**
   * Loads the keys that are full, then exchanges counts about once a second. The timer does not keep the process
   * alive.
   */
  async start(): Promise<void> {
    await this.exchange()
    const again = () => {
      this.#timer = setTimeout(() => void this.exchange().finally(() => this.#timer && again()), EVERY_MS)
      this.#timer.unref()
    }
    again()
  }

  /** Sends the remaining counts, so that the next process to start knows them, and stops the exchange. */
  async stop(): Promise<void> {
    clearTimeout(this.#timer)
    this.#timer = undefined
    await this.exchange()
  }

  /**
   * Sends and receives counts, after the exchange that is already running. Never fails: counts that could not be sent
   * stay for the next exchange.
   */
  exchange(): Promise<void> {
    this.#underWay = this.#underWay.then(async () => {
      try {
        let isMore = true
        while (isMore) isMore = await this.#exchangeSome()
        if (this.#isBroken) this.#deps.onEvent('counts.online')
        this.#isBroken = false
      } catch (error) {
        if (!this.#isBroken) this.#deps.onEvent('counts.offline', error)
        this.#isBroken = true
      }
    })
    return this.#underWay
  }

  /** Returns whether there are more counts to send. */
  async #exchangeSome(): Promise<boolean> {
    const now = this.#now()
    const told = this.#takeUntold(now)
    const own = [...told.values()].map(({ row }) => row)
    const since_ms = Math.min(EVER_MS, now - this.#heard + OVERLAP_MS)
    const totals = await this.#deps.exchange(own, since_ms)
    for (const [hash, { count, row }] of told) {
      count.untold -= row.added
      if (this.#untold.get(hash)?.count.untold === 0) this.#untold.delete(hash)
    }
    for (const total of totals) this.#hear(total, told.get(total.hash)?.count)
    this.#heard = now
    return told.size === MOST_AT_ONCE
  }

  /** The next counts to send. They stay marked as unsent until the database has answered. */
  #takeUntold(now: number): Map<string, { count: Count; row: CountRow }> {
    const told = new Map<string, { count: Count; row: CountRow }>()
    for (const [hash, { count, limit }] of this.#untold) {
      if (told.size === MOST_AT_ONCE) break
      const { untold: added, ends } = count
      const rest_ms = Math.ceil(ends - now)
      if (added === 0 || rest_ms <= 0) this.#untold.delete(hash)
      else told.set(hash, { count, row: { hash, added, rest_ms, limit } })
    }
    return told
  }

  #hear({ hash, total, rest_ms, asked }: CountTotal, count: Count | undefined): void {
    const ends = this.#now() + rest_ms
    if (count && asked) {
      count.total = total + count.untold
      count.ends = ends
      this.#news.delete(hash)
    } else if (!count) {
      setWithin(this.#news, hash, { total, ends })
    }
  }

  #takeNews(hash: string): Pick<Count, 'total' | 'ends'> | undefined {
    if (this.#news.size === 0) return undefined
    const news = this.#news.get(hash)
    this.#news.delete(hash)
    return news
  }

  #tell(hash: string, count: Count, limit: number): void {
    setWithin(this.#untold, hash, { count, limit })
  }
}

/** Adds to a map unless it is full, so that memory stays bounded. Entries beyond the limit are dropped. */
function setWithin<T>(map: Map<string, T>, key: string, value: T): void {
  if (map.size < MAX_KEYS || map.has(key)) map.set(key, value)
}

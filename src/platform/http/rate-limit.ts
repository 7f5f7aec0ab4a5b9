import { Problem } from '../lib/problem.ts'

/** How often a key was counted, and until when this count is valid. */
export interface Count {
  total: number
  /** When the window ends, in ms. */
  ends: number
  /** The part of `total` that this process has not sent to the others yet; negative when counts were given back. */
  untold: number
}

export interface RateLimitOptions {
  /** The highest count allowed within `window_ms`. */
  most: number
  window_ms: number
  /** The clock, in ms. Tests pass their own. */
  now?: () => number
}

/** The exchange of counts between the processes of an installation (shared-count.ts). */
export interface CountSharing {
  /** Hash that stands for a key, the same in each process. */
  hashOf(key: string): string
  /** What other processes counted since the last call; undefined when nothing is new. */
  takeNews(hash: string): Pick<Count, 'total' | 'ends'> | undefined
  /** Marks a count to be sent to the other processes. */
  tell(hash: string, count: Count): void
}

/** Most keys in memory. Beyond it the oldest are dropped, so that memory stays bounded under any load. */
export const MAX_KEYS = 200_000
const KEPT_KEYS = 180_000

/**
 * Rate limit per key, counted in memory in O(1). A limit created by `SharedCounts.createLimit` is shared with the
 * other processes; one created here counts only for its own process.
 */
export class RateLimit {
  readonly #options: RateLimitOptions
  readonly #now: () => number
  readonly #sharing: CountSharing | undefined
  readonly #keys = new Map<string, Count>()
  #full = 1_000
  #last = { key: '', hash: '' }

  constructor(options: RateLimitOptions, sharing?: CountSharing) {
    this.#options = options
    this.#now = options.now ?? Date.now
    this.#sharing = sharing
  }

  /** Counts one request, or its cost, and returns whether it is within the limit. */
  take(key: string, cost = 1): boolean {
    const hash = this.#hashOf(key)
    const count = this.#find(hash) ?? this.#begin(hash)
    this.#add(hash, count, cost)
    return count.total <= this.#options.most
  }

  /** How often the key was counted in its current window. */
  count(key: string): number {
    return this.#find(this.#hashOf(key))?.total ?? 0
  }

  /** Takes one count back, for a request that the limit is not meant for. */
  giveBack(key: string): void {
    const hash = this.#hashOf(key)
    const count = this.#find(hash)
    if (count && count.total > 0) this.#add(hash, count, -1)
  }

  /** Seconds until the key may be used again. */
  waitS(key: string): number {
    const ends = this.#find(this.#hashOf(key))?.ends ?? 0
    return Math.max(1, Math.ceil((ends - this.#now()) / 1000))
  }

  /** Keeps the last hash, because most keys are asked for twice in a row: once to check and once to count. */
  #hashOf(key: string): string {
    if (!this.#sharing) return key
    if (this.#last.hash === '' || this.#last.key !== key)
      this.#last = { key, hash: this.#sharing.hashOf(key) }
    return this.#last.hash
  }

  #add(hash: string, count: Count, by: number): void {
    count.total += by
    if (!this.#sharing) return
    count.untold += by
    this.#sharing.tell(hash, count)
  }

  #find(hash: string): Count | undefined {
    const known = this.#keys.get(hash)
    const news = this.#sharing?.takeNews(hash)
    const count = news ? this.#hear(hash, news, known) : known
    return count && count.ends > this.#now() ? count : undefined
  }

  #hear(hash: string, { total, ends }: Pick<Count, 'total' | 'ends'>, known: Count | undefined): Count {
    if (!known) return this.#keep(hash, { total, ends, untold: 0 })
    known.total = total + known.untold
    known.ends = ends
    return known
  }

  #begin(hash: string): Count {
    return this.#keep(hash, { total: 0, ends: this.#now() + this.#options.window_ms, untold: 0 })
  }

  #keep(hash: string, count: Count): Count {
    this.#keys.delete(hash) // insert again, so that the map stays sorted by start time
    this.#keys.set(hash, count)
    this.#forget(this.#now())
    return count
  }

  /** Evicts in bulk: single deletes leave tombstones in the map and slow down iteration. */
  #forget(now: number): void {
    if (this.#keys.size < this.#full) return
    for (const [key, count] of this.#keys) {
      if (count.ends > now && this.#keys.size <= KEPT_KEYS) break
      this.#keys.delete(key)
    }
    this.#full = Math.min(MAX_KEYS, Math.max(1_000, 2 * this.#keys.size))
  }
}

/** Counts a request of this address. Problem batas.terlalu_sering when its network has made too many. */
export function takeOrRefuse(batas: RateLimit, ip: string): void {
  const network = networkOf(ip)
  if (!batas.take(network)) throw new Problem('batas.terlalu_sering', { tunggu_s: batas.waitS(network) })
}

/** The network of an address: /24 of IPv4, /48 of IPv6. Limits count networks, not people. */
export function networkOf(ip: string): string {
  return /^(?:::ffff:)?(\d+\.\d+\.\d+)\.\d+$/i.exec(ip)?.[1] ?? expandV6(ip).slice(0, 3).join(':')
}

function expandV6(ip: string): string[] {
  const [head = '', tail] = ip.toLowerCase().split('%')[0]?.split('::') ?? []
  const before = head === '' ? [] : head.split(':')
  if (tail === undefined) return before
  const after = tail === '' ? [] : tail.split(':')
  const zeros = Math.max(0, 8 - before.length - after.length)
  return [...before, ...Array<string>(zeros).fill('0'), ...after]
}

import { DAY_MS, HOUR_MS } from '../../../../platform/lib/duration.ts'
import type { RateLimit } from '../../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../../platform/http/shared-count.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import type { Slip } from '../../../../core/perkara/citizen/slip.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'

export interface TicketLimits {
  /** Wrong PINs for one ticket per day. After that, the right PIN gets the same answer as a wrong one. */
  wrongPerTicket: number
  /** Wrong attempts of one network (or one telephone) per hour, for all tickets together: a village shares one network. */
  triesPerNetwork: number
}

const SECRETS_A_DAY = 10

export const TICKET_LIMITS: TicketLimits = { wrongPerTicket: 5, triesPerNetwork: 60 }

/**
 * Rate limit for PIN attempts, shared by the web pages and SMS. A locked ticket gets the same answer as a wrong PIN,
 * after the same work. Processes share their counts within a second. The database function `buka_tiket` guarantees
 * that no sixth PIN is compared within the hour, for any number of processes.
 */
export class TicketLock {
  readonly #find: (tiket: string, pin: string) => Promise<Holder | null>
  readonly #isAwaited: (slip: Slip) => Promise<boolean>
  readonly #wrong: RateLimit
  readonly #tries: RateLimit
  readonly #secrets: RateLimit

  constructor(
    find: (tiket: string, pin: string) => Promise<Holder | null>,
    { wrongPerTicket, triesPerNetwork }: TicketLimits,
    counts: SharedCounts,
    isAwaited: (slip: Slip) => Promise<boolean> = async () => false,
  ) {
    this.#isAwaited = isAwaited
    this.#find = find
    this.#wrong = counts.createLimit('tiket.salah', { most: wrongPerTicket, window_ms: DAY_MS })
    this.#tries = counts.createLimit('tiket.asal', { most: triesPerNetwork, window_ms: HOUR_MS })
    this.#secrets = counts.createLimit('tiket.rahasia', { most: SECRETS_A_DAY, window_ms: DAY_MS })
  }

  /** Counts by person, as the village can make more keys, and counts right numbers too, as it can send reports of its own. */
  mayTrySecret(subject: string): boolean {
    return this.#secrets.take(subject)
  }

  /** `from` is the network or telephone whose attempts are counted. Problems: batas.terlalu_sering; tiket.belum_tercatat for a slip that has no case yet, which is no wrong PIN. */
  async open(from: string, tiket: string, pin: string): Promise<Holder | null> {
    if (!this.#tries.take(from))
      throw new Problem('batas.terlalu_sering', { tunggu_s: this.#tries.waitS(from) })
    const isOpen = this.#wrong.take(tiket) // counted before the work, so that parallel attempts can't pass
    const holder = await this.#find(tiket, pin)
    if (!isOpen || (holder === null && !(await this.#isAwaited({ tiket, pin })))) return null
    this.#wrong.giveBack(tiket)
    this.#tries.giveBack(from)
    if (holder === null) throw new Problem('tiket.belum_tercatat')
    return holder
  }
}

import { DAY_MS, HOUR_MS } from '../../../platform/lib/duration.ts'
import type { RateLimit } from '../../../platform/http/rate-limit.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { phoneticTokens, sortedNama } from '../../../platform/lib/text/name.ts'
import type { CheckQuestion } from '../../../core/penduduk/search/check-question.ts'

/** Rate limits of the public check, for all processes together. */
export interface CheckLimitOptions {
  perNetworkAnHour: number
  perVillageADay: number
  perPersonADay: number
  /** One name in one village, however it is spelled, for all birth dates together: nobody can find one by trying. */
  perNameADay: number
  /** The same for a single word, as long as it may be the first word of a longer name. */
  perFirstNameADay: number
}

/**
 * 20 an hour per network, 200 a day per village, 5 a day per person asked about. The limit of
 * 5 a day for one name in a village, and 5 for its first word alone, cover 0.03 % of about 29,000 birth dates. So nobody learns more than 0.1 % of a
 * village in a day, with any number of networks, names and processes. The only gap is the second that processes
 * need to share their counts (http/shared-count.ts).
 */
export const CHECK_LIMITS: CheckLimitOptions = {
  perNetworkAnHour: 20,
  perVillageADay: 200,
  perPersonADay: 5,
  perNameADay: 5,
  perFirstNameADay: 5,
}

/** Allowed, refused, or needs proof of work: `kali` is the number of questions relative to the limit without work. */
export type CheckVerdict = 'boleh' | 'tolak' | { kali: number }

/** Rate limits of the public check. The person asked about is stored only as a keyed hash, for at most one day. */
export class CheckLimits {
  readonly #jaringan: RateLimit
  readonly #desa: RateLimit
  readonly #orang: RateLimit
  readonly #nama: RateLimit
  readonly #depan: RateLimit
  readonly #alarm: RateLimit
  readonly #options: CheckLimitOptions

  constructor(options: CheckLimitOptions, sharedCounts: SharedCounts) {
    const { perNetworkAnHour, perVillageADay, perPersonADay, perNameADay, perFirstNameADay } = options
    this.#options = options
    this.#jaringan = sharedCounts.createLimit('cek.jaringan', {
      most: perNetworkAnHour,
      window_ms: HOUR_MS,
    })
    this.#desa = sharedCounts.createLimit('cek.desa', { most: perVillageADay, window_ms: DAY_MS })
    this.#orang = sharedCounts.createLimit('cek.orang', { most: perPersonADay, window_ms: DAY_MS })
    this.#nama = sharedCounts.createLimit('cek.nama', { most: perNameADay, window_ms: DAY_MS })
    this.#depan = sharedCounts.createLimit('cek.depan', { most: perFirstNameADay, window_ms: DAY_MS })
    this.#alarm = sharedCounts.createLimit('cek.alarm', { most: 1, window_ms: HOUR_MS })
  }

  /**
   * Counts the question and returns whether it is allowed. `asal` is the network or telephone that asks. When it is
   * over its own limit, the question is not counted for the village or the person.
   */
  take(asal: string, tanya: CheckQuestion): boolean {
    if (!this.#jaringan.take(asal)) return false
    const isMeant = this.#takeOrang(tanya)
    return this.#desa.take(tanya.kode_desa) && isMeant
  }

  /**
   * Like `take`, but for the web: over the limit of a network or village, the question needs proof of work instead of
   * being refused. The limit per person asked about always applies. A question that still needs its work is not
   * counted.
   */
  weigh(asal: string, tanya: CheckQuestion, isWorked: boolean): CheckVerdict {
    const { perNetworkAnHour, perVillageADay } = this.#options
    const kali = Math.max(
      (this.#jaringan.count(asal) + 1) / perNetworkAnHour,
      (this.#desa.count(tanya.kode_desa) + 1) / perVillageADay,
    )
    if (kali > 1 && !isWorked) return { kali }
    this.#jaringan.take(asal)
    this.#desa.take(tanya.kode_desa)
    return this.#takeOrang(tanya) ? 'boleh' : 'tolak'
  }

  /**
   * May this allowed question be answered about everybody whose name begins with the typed word? Otherwise only whoever
   * has no other name is meant.
   */
  takeFirstName({ kode_desa, nama_norm }: CheckQuestion): boolean {
    return !nama_norm.includes(' ') && this.#depan.take([kode_desa, nama_norm].join('\0'))
  }

  /** True when operators got no alarm about this village within the last hour. */
  isFirstAlarm(kode_desa: string): boolean {
    return this.#alarm.take(kode_desa)
  }

  #takeOrang({ kode_desa, nama_norm, tanggal_lahir }: CheckQuestion): boolean {
    const bunyi = sortedNama(phoneticTokens(nama_norm).join(' '))
    const isNamaFree = this.#nama.take([kode_desa, bunyi].join('\0'))
    return this.#orang.take([kode_desa, nama_norm, tanggal_lahir].join('\0')) && isNamaFree
  }
}

import type { FastifyInstance } from 'fastify'
import type { Kantor } from '../../core/petugas/kantor-store.ts'
import type { Service } from '../../platform/web/page.tsx'

const KEEP_MS = 10_000

/** The offices with contact data, and the regency whose installation this is. */
export interface KnownOffices {
  /** Null while a worker of the cluster is down. */
  list: readonly Kantor[] | null
  home: Service['home']
  layanan?: Service['layanan']
  unstaffed?: Service['unstaffed']
  /** The regencies whose social office works here. */
  staffed?: readonly string[]
  gaps?: Service['gaps']
}

/**
 * Who runs the service, for the top of every page: the office of the only regency. An installation for several
 * regencies has no single office, and its pages link to all. Read again when it is older than ten seconds, without
 * letting a page wait.
 */
export class ServiceWatch {
  readonly #find: () => Promise<KnownOffices>
  readonly #onError: (error: unknown) => void
  readonly #nomorSms: string
  #known: Service
  #read_at = -Infinity

  constructor(find: () => Promise<KnownOffices>, nomorSms: string, onError: (error: unknown) => void) {
    this.#find = find
    this.#nomorSms = nomorSms
    this.#onError = onError
    this.#known = { kantor: null, home: null, nomorSms }
  }

  /** Reads the office before the server answers its first request. */
  readonly addTo = (app: FastifyInstance): void => {
    app.addHook('onReady', () => this.#read())
  }

  readonly now = (): Service => {
    if (performance.now() - this.#read_at > KEEP_MS) void this.#read()
    return this.#known
  }

  async #read(): Promise<void> {
    this.#read_at = performance.now()
    try {
      const { list, home, layanan, unstaffed, staffed = [], gaps = [] } = await this.#find()
      const owner = list ? { kantor: list[0] ?? null, home } : this.#known
      const named = [owner.home ?? [], list ?? [], layanan ?? []].flat().map((one) => one.kode_kabkota)
      const isOne = new Set([...named, ...staffed]).size < 2
      this.#known = {
        kantor: isOne ? owner.kantor : null,
        home: isOne ? owner.home : null,
        nomorSms: this.#nomorSms,
        ...(layanan && { layanan }),
        ...(unstaffed && { unstaffed }),
        ...(gaps.length > 0 && { gaps }),
      }
    } catch (error) {
      this.#onError(error)
    }
  }
}

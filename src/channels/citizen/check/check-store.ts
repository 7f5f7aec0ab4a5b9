import { setTimeout as sleep } from 'node:timers/promises'
import type pg from 'pg'
import { isKnownCitus } from '../../../platform/db/citus.ts'
import { Machines } from '../../../platform/db/cluster/machines.ts'
import { outageOf } from '../../../platform/db/outage.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { hashLahirNama } from '../../../core/penduduk/search/birth-name-key.ts'
import type { CheckQuestion } from '../../../core/penduduk/search/check-question.ts'

const IN_FLIGHT = 2
/** A worker plans each query anew, and that costs more than answering it. So a cluster gets fewer, larger batches. */
const IN_FLIGHT_ON_CLUSTER = 1
const MOST_AT_ONCE = 64
/** Reading a row that exists takes some microseconds more than finding none. No answer comes sooner than this. */
const LEAST_MS = 2

const HERE = {
  name: 'cek_status',
  text: `select array_agg(cek_status(t.kode_desa, t.nama_norm, t.tanggal_lahir, t.bunyi, t.depan) order by t.n)
      as terdaftar
    from unnest($1::text[], $2::text[], $3::date[], $4::bytea[], $5::boolean[]) with ordinality
      as t (kode_desa, nama_norm, tanggal_lahir, bunyi, depan, n)`,
}
/** Citus hands a call to a worker only when it is the whole statement. */
const ON_WORKER = { name: 'cek_status_di', text: 'select cek_status_di($6, $1, $2, $3, $4, $5) as terdaftar' }

interface Waiting {
  tanya: CheckQuestion
  isFirstName: boolean
  resolve: (terdaftar: boolean) => void
  reject: (error: unknown) => void
  isRepeated?: true
}

/**
 * Is a person with this village, name and birth date in the register? The name may be spelled in another way that
 * sounds the same; CheckLimits counts all these spellings as one name. The role of this connection can read
 * no table; it calls a function of the owner (`cek_status`). For sealed people, dead people and those not in the
 * register, the function returns false by the same code path.
 *
 * Questions that arrive together, or while queries are running, are sent in one, because the round trip costs
 * several times more than the lookup. All questions of a query are answered at the same time, whatever the answers
 * are. On a cluster each worker gets a query of its own.
 */
export class StatusCheck {
  readonly #pool: pg.Pool
  readonly #keystore: Keystore
  readonly #machines: Machines
  #waiting: Waiting[] = []
  #inFlight = 0

  constructor(pool: pg.Pool, keystore: Keystore) {
    this.#pool = pool
    this.#keystore = keystore
    this.#machines = new Machines(pool)
  }

  /** With `isFirstName`, the typed name may be only the first word of the person's name. */
  ask(tanya: CheckQuestion, isFirstName = false): Promise<boolean> {
    if (outageOf(this.#pool).isAway(tanya.kode_desa)) return Promise.reject(new Problem('gangguan'))
    return new Promise((resolve, reject) => {
      // after the other requests that have already arrived are read, or nearly each would have a query of its own
      if (this.#waiting.push({ tanya, isFirstName, resolve, reject }) === 1) setImmediate(() => this.#send())
    })
  }

  #send(): void {
    const most = isKnownCitus() ? IN_FLIGHT_ON_CLUSTER : IN_FLIGHT
    if (this.#waiting.length === 0 || this.#inFlight >= most) return
    const batch = this.#waiting.splice(0, MOST_AT_ONCE)
    this.#inFlight += 1
    const parts = isKnownCitus() ? this.#machines.split(batch, kabkotaOf) : [batch]
    void Promise.all(parts.map((part) => this.#answer(part))).finally(() => {
      this.#inFlight -= 1
      this.#send()
    })
    this.#send()
  }

  async #answer(batch: readonly Waiting[]): Promise<void> {
    try {
      const due = sleep(LEAST_MS)
      const terdaftar = await this.#look(batch)
      void due.then(() => batch.forEach(({ resolve }, at) => resolve(terdaftar[at] === true)))
    } catch (error) {
      // One worker of a cluster is down. Who is asked again depends on the regency alone, never on the person.
      const outage = outageOf(this.#pool)
      const isPartial = await outage.explains(error)
      for (const one of batch)
        if (isPartial && !one.isRepeated && !outage.isAway(one.tanya.kode_desa))
          this.#waiting.push({ ...one, isRepeated: true })
        else one.reject(error)
    }
  }

  async #look(list: readonly Waiting[]): Promise<boolean[]> {
    const { rows } = await this.#pool.query<{ terdaftar: boolean[] }>({
      ...(isKnownCitus() ? ON_WORKER : HERE),
      values: [
        list.map(({ tanya }) => tanya.kode_desa),
        list.map(({ tanya }) => tanya.nama_norm),
        list.map(({ tanya }) => tanya.tanggal_lahir),
        list.map(({ tanya }) => hashLahirNama(this.#keystore, { ...tanya, presisi_tanggal: 'hari' })),
        list.map(({ isFirstName }) => isFirstName),
        ...(isKnownCitus() ? list.slice(0, 1).map(kabkotaOf) : []),
      ],
    })
    return rows[0]?.terdaftar ?? []
  }
}

function kabkotaOf({ tanya }: Waiting): string {
  return tanya.kode_desa.slice(0, 4)
}

import type pg from 'pg'

/** Regencies move seldom. Until it is known that one has, its work only takes longer. */
const FRESH_MS = 60_000

/** Which regencies lie on the same machine of a Citus cluster. Only the coordinator is asked, and nobody waits for it. */
export class Machines {
  readonly #coordinator: pg.Pool
  #groupOf: ReadonlyMap<string, string> = new Map()
  #askedAt = Number.NEGATIVE_INFINITY

  constructor(coordinator: pg.Pool) {
    this.#coordinator = coordinator
  }

  /** One list for each machine; before they are known, one for each regency. */
  split<T>(list: readonly T[], kabkotaOf: (one: T) => string): T[][] {
    if (list.length > 1 && performance.now() > this.#askedAt + FRESH_MS) void this.#ask().catch(() => {})
    return [...Map.groupBy(list, (one) => this.#groupOf.get(kabkotaOf(one)) ?? kabkotaOf(one)).values()]
  }

  async #ask(): Promise<void> {
    this.#askedAt = performance.now()
    const { rows } = await this.#coordinator.query<{ kode: string; groupid: number }>(
      `select kode::text, p.groupid from generate_series(1000, 9999) as kode
       join pg_dist_shard s on s.logicalrelid = to_regclass('individu')
         and hashtext(kode::text) between s.shardminvalue::int and s.shardmaxvalue::int
       join pg_dist_placement p using (shardid)`,
    )
    this.#groupOf = new Map(rows.map(({ kode, groupid }) => [kode, `machine ${groupid}`]))
  }
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'

/** Where a root case stands. */
interface RootPlace {
  perkara_id: string
  kode_desa: string
  jalur: string
  tak_rahasia: boolean
}

interface PelakuRow {
  akar_id: string
  petugas_id: string
  kelas: string
}

/** The cases under which an act begins new ones. The first question about one of them reads all. */
export class Roots {
  readonly #act: Act
  readonly #ids: ReadonlySet<string>
  #places: ReadonlyMap<string, RootPlace> | undefined
  #pelaku: ReadonlyMap<string, readonly PelakuRow[]> | undefined

  /** `inputs`: those that have an `akar_id` name a root. */
  constructor(act: Act, inputs: readonly object[]) {
    this.#act = act
    this.#ids = new Set(
      inputs.flatMap((input) =>
        'akar_id' in input && typeof input.akar_id === 'string' ? input.akar_id : [],
      ),
    )
  }

  /** Of a root that an input names. Undefined when the session does not see it. */
  async findPlace(akar_id: string): Promise<RootPlace | undefined> {
    if (!this.#places) {
      const { rows } = await sql<RootPlace>`
        select perkara_id, kode_desa, jalur, tak_rahasia from perkara
        where perkara_id = any (${[...this.#ids]}::uuid[]) and ${inRegency(this.#act.tx)}`.execute(
        this.#act.tx,
      )
      this.#places = new Map(rows.map((row) => [row.perkara_id, row]))
    }
    return this.#places.get(akar_id.toLowerCase())
  }

  /** The class in which each officer has acted on any root, or on the cases under it. */
  async findPelaku(akar_id: string): Promise<Readonly<Record<string, string>>> {
    const known = this.#ids.has(akar_id)
      ? (this.#pelaku ??= await this.#readPelaku([...this.#ids]))
      : await this.#readPelaku([akar_id])
    return Object.fromEntries(
      (known.get(akar_id.toLowerCase()) ?? []).map((row) => [row.petugas_id, row.kelas]),
    )
  }

  async #readPelaku(ids: readonly string[]): Promise<ReadonlyMap<string, readonly PelakuRow[]>> {
    const { rows } = await sql<PelakuRow>`
      select akar_id, petugas_id, kelas from pelaku where akar_id = any (${ids}::uuid[])
        and ${inRegency(this.#act.tx)} order by kedua`.execute(this.#act.tx)
    return Map.groupBy(rows, (row) => row.akar_id)
  }
}

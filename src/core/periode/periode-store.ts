import { sql } from 'kysely'
import { NASIONAL } from '../../platform/audit/entry.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import type { Perpanjangan, Place } from './periode.ts'
import { PLAN_ONCE } from '../../platform/db/statements/plan-once.ts'

/** The extensions that apply in a regency (null: only those of the whole nation), as input for the pure rules. */
export async function findPlace(tx: Tx, kode_kabkota: string | null): Promise<Place> {
  const { rows } = await sql<Perpanjangan>`${PLAN_ONCE}
    select nomor_surat, periode, jendela as kegiatan, dari, sampai, nullif(kode_wilayah, ${NASIONAL}) as kode_kabkota
    from perpanjangan where kode_wilayah in (${NASIONAL}, ${kode_kabkota})
    order by dari, nomor_surat`.execute(tx)
  return { kode_kabkota, perpanjangan: rows }
}

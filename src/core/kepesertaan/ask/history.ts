import { type RawBuilder, sql } from 'kysely'
import { factsSql } from '../receives.ts'
import { insuredPlacesSql } from './insured.ts'

interface Whose {
  kode_kabkota: string
  individuIds: readonly string[]
  keluargaIds: readonly string[]
}

/**
 * How these people's and families' recorded aid and insurance have changed: each statement that counts, with its day `hari`.
 * The months of lists decided here are in `listPlacesSql`.
 */
export function historySql(whose: Whose): RawBuilder<unknown> {
  return sql`
    select tanggal_sumber as hari, created_at, program, status, sumber, coalesce(individu_id, keluarga_id) as holder_id
    from (${factsSql(whose)}) b
    union all
    select aktif_sejak, null, program, 'ikut', 'bpjs', individu_id from (${insuredPlacesSql(whose.kode_kabkota)}) t
    where is_active and individu_id = any (${whose.individuIds}::uuid[])`
}

import { type RawBuilder, sql } from 'kysely'

/**
 * Somebody outside the family began the root of this case (`alias`, a row of `perkara`). Only the ticket of its first step
 * says so: a visitor who lists the person again also hands out an outsider's.
 */
export function isFromOutsiderSql(alias: string): RawBuilder<boolean> {
  const c = sql.ref(alias)
  return sql<boolean>`exists (select from tiket ot
    join peristiwa oe on oe.perkara_id = ot.perkara_id and oe.kode_kabkota = ot.kode_kabkota and oe.peristiwa_id = ot.kiriman_id
    where ot.perkara_id = ${c}.akar_id and ot.kode_kabkota = ${c}.kode_kabkota and ot.pengusul = 'lain' and oe.urutan = 1)`
}

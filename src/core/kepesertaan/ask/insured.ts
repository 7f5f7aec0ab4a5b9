import { type RawBuilder, sql } from 'kysely'

/** The places in state-paid health insurance that somebody holds now. One `is_active` once BPJS has confirmed it, from `aktif_sejak`. */
export function insuredPlacesSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`
    select individu_id, program, aktif_sejak, aktif_sejak is not null as is_active, kode_kabkota
    from pbi_tempat where kode_kabkota = ${kode_kabkota} and individu_id is not null`
}

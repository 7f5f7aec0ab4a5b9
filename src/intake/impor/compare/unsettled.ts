import { type RawBuilder, sql } from 'kysely'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { IS_OPEN_DOUBT } from '../../../core/penduduk/search/second-holder.ts'

interface Unsettled {
  /** The column of the memberships `a` that names who gets the aid. */
  holder: 'keluarga_id' | 'individu_id'
  /** A query from `from` on, which ends in a condition. */
  rows: RawBuilder<unknown>
}

const IS_PAYEE = sql`coalesce(a.hubungan_keluarga, 0) < ${sql.lit(HUBUNGAN.anak)}`

const DOUBTED = sql`from anggota_keluarga a
  join pasangan_ragu r on r.ditahan_id = a.individu_id and r.kode_kabkota = a.kode_kabkota
  where a.sampai is null and ${IS_OPEN_DOUBT}`

/**
 * Whose aid from a file waits for a verifier, because the wrong person would be paid: a family whose head or spouse a file has in
 * another family or role, and a record that may be somebody's second. `storing`: a file whose later rows are no work yet.
 */
export function listUnsettled(storing?: string): Unsettled[] {
  const leaving = sql`from anggota_keluarga a
    join impor_beda d on d.individu_id = a.individu_id and d.kode_kabkota = a.kode_kabkota
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.sampai is null and a.hubungan_keluarga < ${sql.lit(HUBUNGAN.anak)} and i.status_hidup = 'hidup'
      and i.protection_level = 'biasa' and d.hal = 'keluarga' and d.pengganti_id is null and not d.ditarik
      and (d.tenggat is not null ${storing ? sql`or d.impor_id = ${storing}` : sql``})`
  return [
    { holder: 'keluarga_id', rows: leaving },
    { holder: 'keluarga_id', rows: sql`${DOUBTED} and ${IS_PAYEE}` },
    { holder: 'individu_id', rows: DOUBTED },
  ]
}

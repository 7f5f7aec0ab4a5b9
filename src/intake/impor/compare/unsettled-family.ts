import { type RawBuilder, sql } from 'kysely'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'

/**
 * The memberships `a` of heads and spouses whom a file has in another family or role, until a verifier has decided. Aid that a
 * file gives their family waits, or whoever leaves would be paid. `storing`: a file whose later rows are no work yet.
 */
export function unsettledSql(storing?: string): RawBuilder<{ keluarga_id: string }> {
  return sql`select a.keluarga_id from anggota_keluarga a
    join impor_beda d on d.individu_id = a.individu_id and d.kode_kabkota = a.kode_kabkota
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.sampai is null and a.hubungan_keluarga < ${sql.lit(HUBUNGAN.anak)} and i.status_hidup = 'hidup'
      and i.protection_level = 'biasa' and d.hal = 'keluarga' and d.pengganti_id is null and not d.ditarik
      and (d.tenggat is not null ${storing ? sql`or d.impor_id = ${storing}` : sql``})`
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'

/** Rankings from before DTSEN, by the name that the sender gave their source. */
const OTHER_RANKINGS = 'p3ke|regsosek'

/**
 * The month since which the record `i` is known to be in DTSEN, or null. No ministry's answer reaches a village's own register,
 * so there the family's decile shows it too, but not for who was born or joined the family after the list. That is derived,
 * so that it goes when the list is taken back.
 */
export function listedSinceSql(act: Pick<Act, 'luar'>): RawBuilder<string | null> {
  if (!isVillageRegister(act)) return sql`i.terdaftar_sejak`
  return sql`least(i.terdaftar_sejak, (select to_char(min(ld.tanggal), 'YYYY-MM') from anggota_keluarga la
    join desil ld on ld.keluarga_id = la.keluarga_id and ld.kode_kabkota = la.kode_kabkota
    where la.individu_id = i.individu_id and la.kode_kabkota = i.kode_kabkota and la.sampai is null
      and ld.desil is not null and ld.sumber !~* ${OTHER_RANKINGS} and coalesce(i.tanggal_lahir <= ld.tanggal, true)
      and la.dari <= greatest(ld.tanggal, (select min(lf.dari) from anggota_keluarga lf
        where lf.keluarga_id = la.keluarga_id and lf.kode_kabkota = la.kode_kabkota and lf.sampai is null))))`
}

export function isDtsenRanking({ sumber }: { sumber: string }): boolean {
  return !new RegExp(OTHER_RANKINGS, 'i').test(sumber)
}

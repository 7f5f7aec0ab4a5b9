import { type RawBuilder, sql } from 'kysely'
import { periodeOf } from '../../periode/wib.ts'

/**
 * Whom a signed decree of this year's planned programmes has named, and when (`disahkan`); a later decree may have dropped them.
 * Run it in `SCOPE.decrees`.
 */
export function decreedSql(kode_kabkota: string, now: Date): RawBuilder<unknown> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  return sql`
    select n.individu_id, s.disahkan, n.kode_kabkota from anggaran_nama n
    join anggaran_sk s on s.sk_id = n.sk_id and s.${here}
    join anggaran g on g.anggaran_id = n.anggaran_id and g.${here}
    where n.${here} and n.berjalan and s.sah and not g.mendadak and g.mulai >= ${periodeOf(now).slice(0, 4)}`
}

import { type RawBuilder, sql } from 'kysely'
import { hidesPersonSql } from '../secret.ts'
import { PROTECTION } from '../catatan.ts'

/**
 * A condition on a row of `individu`, for sessions that see the special path: a case keeps the person from other offices. Every
 * report about money, a move or a decile is on that path, so those count only with a wish for protection.
 */
export function hasHidingCaseSql(table: string): RawBuilder<boolean> {
  const person = sql.ref(table)
  return sql`exists (select from perkara hp
    where hp.individu_id = ${person}.individu_id and hp.kode_kabkota = ${person}.kode_kabkota and ${hidesPersonSql('hp')}
      and (hp.jalur not in ('laporan_khusus', 'pindah_khusus', 'desil_khusus') or exists (select from catatan hc
        where hc.perkara_id = hp.perkara_id and hc.kode_kabkota = hp.kode_kabkota and hc.jenis = ${PROTECTION})))`
}

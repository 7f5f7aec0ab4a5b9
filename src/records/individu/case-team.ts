import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

export { NEIGHBOURS } from '../../platform/db/protection.ts'

/** Case `p` is on the special path, or about a sealed person. */
export const isProtected = sql`(p.jalur = 'khusus' or exists (select from individu s
  where s.individu_id = p.individu_id and s.kode_kabkota = p.kode_kabkota and s.protection_level = 'tersegel'))`

/** Does this officer work on a case of person `i`, or have they sealed the person or asked for their consent? */
export function caresFor({ actor }: Pick<Act, 'actor'>): RawBuilder<unknown> {
  return sql`(exists (select from perkara p join pelaku l on l.akar_id = p.akar_id and l.kode_kabkota = p.kode_kabkota
      where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and l.petugas_id = ${actor.petugas_id})
    or exists (select from perkara p join izin_penyerahan z on z.perkara_id = p.perkara_id and z.kode_kabkota = p.kode_kabkota
      where p.individu_id = i.individu_id and p.kode_kabkota = i.kode_kabkota and z.petugas_id = ${actor.petugas_id})
    or exists (select from perlindungan s where s.individu_id = i.individu_id and s.kode_kabkota = i.kode_kabkota
      and s.arah = 'tersegel' and s.petugas_id = ${actor.petugas_id}))`
}

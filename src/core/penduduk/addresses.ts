import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { uuidArray } from '../../platform/db/statements/by-ids.ts'
import type { IndividuVersi } from './individu.ts'
import { findFaktaBulk } from './open-individu.ts'

/**
 * `findFaktaBulk`, where somebody without an address has that of the family's first member in the same village who has one.
 * A protected person neither gives nor gets an address: she may live apart.
 */
export async function findAddressed(
  act: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, IndividuVersi>> {
  const facts = await findFaktaBulk(act, ids)
  const lacking = ids.filter((id) => !facts.get(id)?.alamat)
  if (lacking.length === 0) return facts
  const { rows } = await sql<{ individu_id: string; relative_id: string }>`
    select a.individu_id, r.individu_id as relative_id from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
    join individu r on r.individu_id = b.individu_id and r.kode_kabkota = b.kode_kabkota
    where a.individu_id = any (${uuidArray(lacking)}) and ${inRegency(act.tx, 'a')} and a.sampai is null and b.sampai is null
      and (r.individu_id <> i.individu_id and r.kode_desa = i.kode_desa and r.status_hidup = 'hidup' and r.batal_id is null
        and r.digabung_ke is null and r.protection_level = 'biasa' and i.protection_level = 'biasa') is true
    order by b.hubungan_keluarga, r.tanggal_lahir, r.individu_id`.execute(act.tx)
  const unopened = [...new Set(rows.map((row) => row.relative_id))].filter((id) => !facts.has(id))
  const others = unopened.length > 0 ? await findFaktaBulk(act, unopened) : facts
  const addressed = new Map(facts)
  for (const { individu_id, relative_id } of rows) {
    const own = addressed.get(individu_id)
    const alamat = (facts.get(relative_id) ?? others.get(relative_id))?.alamat
    if (own && !own.alamat && alamat) addressed.set(individu_id, { ...own, alamat })
  }
  return addressed
}

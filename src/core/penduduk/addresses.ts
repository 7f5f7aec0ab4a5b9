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
  const members = await findMembers(act, lacking)
  const givers = members.filter((member) => member.can_give)
  const unopened = givers.map((giver) => giver.individu_id).filter((id) => !facts.has(id))
  const others = unopened.length > 0 ? await findFaktaBulk(act, unopened) : facts
  const addresses = new Map<string, IndividuVersi['alamat']>()
  for (const { individu_id, home } of givers) {
    const alamat = (facts.get(individu_id) ?? others.get(individu_id))?.alamat
    if (alamat && !addresses.has(home)) addresses.set(home, alamat)
  }
  const addressed = new Map(facts)
  for (const { individu_id, home } of members) {
    const own = facts.get(individu_id)
    const alamat = addresses.get(home)
    if (own && !own.alamat && alamat) addressed.set(individu_id, { ...own, alamat })
  }
  return addressed
}

interface Member {
  individu_id: string
  /** The family and village, which share an address. */
  home: string
  can_give: boolean
}

/** The unprotected members of these people's families, each once and the head first. */
async function findMembers(act: Act, ids: readonly string[]): Promise<Member[]> {
  const { rows } = await sql<Member>`
    select r.individu_id, b.keluarga_id || ' ' || r.kode_desa as home,
      r.status_hidup = 'hidup' and r.batal_id is null and r.digabung_ke is null as can_give
    from (select distinct a.keluarga_id, a.kode_kabkota from anggota_keluarga a
      where a.individu_id = any (${uuidArray(ids)}) and ${inRegency(act.tx, 'a')} and a.sampai is null) f
    join anggota_keluarga b on b.keluarga_id = f.keluarga_id and b.kode_kabkota = f.kode_kabkota
    join individu r on r.individu_id = b.individu_id and r.kode_kabkota = b.kode_kabkota
    where b.sampai is null and (r.protection_level = 'biasa') is true
    order by b.hubungan_keluarga, r.tanggal_lahir, r.individu_id`.execute(act.tx)
  return rows
}

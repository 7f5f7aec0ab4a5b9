import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { PLAN_ONCE } from '../../../platform/db/statements/plan-once.ts'
import { isUndecidedSql } from '../catatan-bantuan.ts'
import type { IndividuVersi } from '../individu.ts'
import { findVersionsBulk } from '../open-individu.ts'
import { listChangedFacts, type Mark } from './ubahan.ts'

interface Row extends Pick<Mark, 'ubahan_id' | 'keluarga_id' | 'catatan_id' | 'kode_kabkota'> {
  perkara_id: string
  individu_id: string
  versi: number
}

/** An open change that adds a disability, with the person before and after it. */
export interface FoundDisability extends Row {
  before: IndividuVersi
  after: IndividuVersi
}

/**
 * The disabilities that another officer recorded at the visit of these cases, and that wait for a second hand: one row for
 * each case and change. Not a change of anything else, not what the head has refused, and not what this officer applied
 * as held work. Somebody who is protected or on the special path stands only on her own case.
 */
export async function findFoundDisabilities(
  act: Act,
  perkaraIds: readonly string[],
): Promise<FoundDisability[]> {
  if (perkaraIds.length === 0) return []
  const { tx, actor } = act
  const { rows } = await sql<Row>`${PLAN_ONCE}
    select p.perkara_id, u.ubahan_id, u.individu_id, u.keluarga_id, u.versi, u.catatan_id, u.kode_kabkota from perkara p
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    join ubahan u on u.kode_kabkota = p.kode_kabkota and u.pencatat_id = e.petugas_id
      and u.waktu = date_trunc('milliseconds', e.waktu)
    join individu i on i.individu_id = u.individu_id and i.kode_kabkota = u.kode_kabkota
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where p.perkara_id = any (${perkaraIds}::uuid[]) and ${inRegency(tx, 'p')} and e.tindakan = 'recordVerifikasiLapangan'
      and e.petugas_id <> ${actor.petugas_id} and e.penerap_id is distinct from ${actor.petugas_id}
      and u.hal = 'fakta' and u.pemutus_id is null and ${isUndecidedSql('u', 'refused')}
      and (u.individu_id = p.individu_id
        or a.keluarga_id = p.keluarga_id and p.jalur <> 'khusus' and i.protection_level = 'biasa')
    order by u.n`.execute(tx)
  if (rows.length === 0) return []
  const versions = await findVersionsBulk(act, [...new Set(rows.map(({ individu_id }) => individu_id))])
  return rows.flatMap((row) => {
    const own = versions.get(row.individu_id) ?? []
    const [before, after] = [row.versi, row.versi + 1].map((n) => own.find(({ versi }) => versi === n))
    return before && after && addsDisability(before, after) ? [{ ...row, before, after }] : []
  })
}

function addsDisability(before: IndividuVersi, after: IndividuVersi): boolean {
  const isAlone = listChangedFacts(before, after).every(
    (name) => name === 'disabilitas' || name === 'disabilitas_berat',
  )
  const hasMore = after.disabilitas?.some((one) => !before.disabilitas?.includes(one)) ?? false
  return isAlone && (hasMore || (after.disabilitas_berat === true && before.disabilitas_berat !== true))
}

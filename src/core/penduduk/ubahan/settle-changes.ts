import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isUndecidedSql } from '../catatan-bantuan.ts'
import { withScope, SCOPE } from '../../../platform/db/scopes.ts'
import { enqueueComparison } from './ubahan.ts'
import { Problem } from '../../../platform/lib/problem.ts'

/**
 * This officer has verified these families as they stand, which settles what others changed in them. Not what the head
 * has refused or this officer has changed again; nor a listed person's move between families, since the verification
 * did not look at the family that they left.
 */
export async function settleVerified(
  act: Act,
  families: readonly { keluarga_id: string | null; kode_kabkota: string }[],
): Promise<void> {
  const { petugas_id, isUnconfirmed } = act.actor
  if (petugas_id === null || isUnconfirmed) return
  for (const [kode_kabkota, own] of Map.groupBy(families, (one) => one.kode_kabkota)) {
    const keluargaIds = own.flatMap(({ keluarga_id }) => keluarga_id ?? [])
    const { rows: seen } = await sql<{ individu_id: string; terdaftar_sejak: string | null }>`
      select i.individu_id, i.terdaftar_sejak from anggota_keluarga a
      join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
      where a.keluarga_id = any (${keluargaIds}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null`.execute(
      act.tx,
    )
    const ids = [...keluargaIds, ...seen.map(({ individu_id }) => individu_id)]
    const unlisted = seen.flatMap((one) => (one.terdaftar_sejak === null ? one.individu_id : []))
    const settle = sql<{ catatan_id: string | null }>`
      update ubahan u set pemutus_id = ${petugas_id}, diputus_pada = ${act.now}
      where coalesce(u.individu_id, u.keluarga_id) = any (${ids}::uuid[]) and u.kode_kabkota = ${kode_kabkota}
        and u.pemutus_id is null and u.pencatat_id <> ${petugas_id} and ${isUndecidedSql('u', 'refused')}
        and (u.hal in ('fakta', 'hunian') or u.hal = 'anggota'
          and (u.keluarga_id is null or u.keluarga_id = u.tujuan_id or u.individu_id = any (${unlisted}::uuid[])))
        and not exists (select own.ubahan_id from ubahan own
          where coalesce(own.individu_id, own.keluarga_id) = coalesce(u.individu_id, u.keluarga_id) and own.hal = u.hal
            and own.kode_kabkota = u.kode_kabkota and own.pemutus_id is null and own.pencatat_id = ${petugas_id} and own.n > u.n)
      returning u.catatan_id`
    const { rows } = await withScope(act, SCOPE.allCases, () => settle.execute(act.tx))
    if (rows.some(({ catatan_id }) => catatan_id !== null)) await enqueueComparison(act, kode_kabkota, 'all')
  }
}

/** Settles exactly the changes that these notes showed. Problem catatan.tidak_menunggu when one was replaced meanwhile. */
export async function settleNoted(
  act: Act,
  kode_kabkota: string,
  catatanIds: readonly string[],
): Promise<void> {
  if (catatanIds.length === 0) return
  const { rows } = await sql<{ catatan_id: string }>`
    update ubahan set pemutus_id = ${act.actor.petugas_id}, diputus_pada = ${act.now}
    where catatan_id = any (${catatanIds}::uuid[]) and kode_kabkota = ${kode_kabkota} and pemutus_id is null
    returning catatan_id`.execute(act.tx)
  if (new Set(rows.map(({ catatan_id }) => catatan_id)).size < catatanIds.length)
    throw new Problem('catatan.tidak_menunggu', { isian: 'catatan_dipilih' })
  await enqueueComparison(act, kode_kabkota, 'recent')
}

/** A condition on the note `c`: it shows open changes `u` that meet `which`. */
export function hasOpenChangesSql(which: RawBuilder<unknown> = sql`true`): RawBuilder<unknown> {
  return sql`exists (select u.ubahan_id from ubahan u
    where u.catatan_id = c.catatan_id and u.kode_kabkota = c.kode_kabkota and u.pemutus_id is null and ${which})`
}

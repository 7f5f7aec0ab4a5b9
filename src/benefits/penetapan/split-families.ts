import { sql, type RawBuilder } from 'kysely'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Tx } from '../../platform/db/transaction.ts'
import type { Scope } from './scope.ts'
import { DTKS } from './rule.ts'
import { heldSplitsSql } from './ubahan/held-back.ts'

interface Gone {
  /** The family in which last month's list has the person. */
  asal_id: string
  /** Their family now. */
  keluarga_id: string
  isAlive: boolean
}

/**
 * Families that somebody has left since last month's list, by divorce, marriage or death: nobody loses a place because a family has
 * split. Last month's own lines say who was in which family, so that nobody carries a place away who joined only for that.
 */
export async function followFamilies({ tx }: { tx: Tx }, scope: Scope): Promise<void> {
  const { kode_kabkota, lalu } = scope
  if (lalu === null) return
  const { rows } = await sql<Gone>`
    select distinct l.keluarga_id as asal_id, o.keluarga_id, o.hilang is null as "isAlive"
    from penetapan_butir l
    join fakta_orang o on o.individu_id = l.individu_id and o.kode_kabkota = l.kode_kabkota
    where l.kode_kabkota = ${kode_kabkota} and o.kode_kabkota = ${kode_kabkota} and l.program = ${DTKS} and l.periode = ${lalu}
      and l.alasan = 'dtks.ditetapkan' and (o.keluarga_id <> l.keluarga_id or o.hilang is not null)
    order by 1, 2`.execute(tx)
  if (rows.length === 0) return
  await keepListed(tx, scope, [...new Set(rows.map(({ asal_id }) => asal_id))])
  const moved = rows.filter((row) => row.isAlive && row.keluarga_id !== row.asal_id)
  const known = await findListedFamilies(
    tx,
    scope,
    moved.map(({ keluarga_id }) => keluarga_id),
  )
  const fresh = moved.filter(({ keluarga_id }) => !known.has(keluarga_id))
  await insertRows(
    tx,
    'fakta_pecah',
    fresh.map(({ asal_id, keluarga_id }) => ({ keluarga_id, asal_id, kode_kabkota })),
  )
}

/**
 * The same for a regency's own list, which has no line for each person. So the register says it: a family that was made since the last
 * list comes from the one in which a member of it was on that list's day.
 */
export async function followNewFamilies({ tx }: { tx: Tx }, scope: Scope): Promise<void> {
  const { kode_kabkota, lalu, daerah } = scope
  const { rows: lists } = await sql<{ waktu: Date; hari: string }>`
    select waktu, hari from (
      select waktu, hari, 1 as urutan from daftar_daerah
      where kode_kabkota = ${kode_kabkota} and program = ${daerah} and periode = ${lalu}
      union all select waktu, hari, 2 from penetapan_kabkota where kode_kabkota = ${kode_kabkota} and periode = ${lalu}) d
    order by urutan limit 1`.execute(tx)
  const [last] = lists
  if (!last) return
  const { rows } = await sql<{ keluarga_id: string; asal_id: string; kode_kabkota: string }>`
    select distinct keluarga_id, asal_id, kode_kabkota from (
      select distinct on (o.individu_id, o.kode_kabkota) o.keluarga_id, a.keluarga_id as asal_id, o.kode_kabkota
      from fakta_orang o
      join keluarga n on n.keluarga_id = o.keluarga_id and n.kode_kabkota = o.kode_kabkota
      join anggota_keluarga a on a.individu_id = o.individu_id and a.kode_kabkota = o.kode_kabkota
      join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
      where o.kode_kabkota = ${kode_kabkota} and o.hilang is null and n.created_at > ${last.waktu}
        and k.created_at <= ${last.waktu} and a.dari <= ${last.hari}::date
      order by o.individu_id, o.kode_kabkota, a.dari desc) f
    union ${heldSplitsSql(scope)}
    order by 1, 2`.execute(tx)
  await insertRows(tx, 'fakta_pecah', rows)
}

/** The only listed member has left or died, and the family has a place: whoever receives for it now is listed in their stead. */
async function keepListed(tx: Tx, scope: Scope, families: readonly string[]): Promise<void> {
  const { kode_kabkota, lalu } = scope
  const hasPlace = sql`k.keluarga_id = any (${families}::uuid[]) and k.keluarga_id in (
    select l.keluarga_id from penetapan_butir l where l.kode_kabkota = ${kode_kabkota}
      and l.keluarga_id = any (${families}::uuid[]) and l.periode = ${lalu} and l.nomor is not null)`
  await listPayees(tx, scope, hasPlace)
}

/** Lists whoever receives for the families `k` that meet the condition and have no listed member. */
export async function listPayees(tx: Tx, { kode_kabkota }: Scope, which: RawBuilder<unknown>): Promise<void> {
  const { rows } = await sql<{ individu_id: string }>`
    update fakta_keluarga k set terdaftar = true, nik_sah = case when o.urutan < 4 then true end
    from fakta_orang o
    where k.kode_kabkota = ${kode_kabkota} and o.kode_kabkota = ${kode_kabkota} and o.individu_id = k.individu_id
      and not k.terdaftar and o.keluar is null and ${which}
    returning k.individu_id`.execute(tx)
  if (rows.length > 0)
    await sql`update fakta_orang set masuk = true
      where kode_kabkota = ${kode_kabkota} and individu_id = any (${rows.map((row) => row.individu_id)}::uuid[])`.execute(
      tx,
    )
}

/** Those of these families that last month's list had already: what they get, was decided by their own data. */
export async function findListedFamilies(
  tx: Tx,
  { kode_kabkota, lalu }: Scope,
  families: readonly string[],
): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from penetapan_butir
    where kode_kabkota = ${kode_kabkota} and program = ${DTKS} and keluarga_id = any (${families}::uuid[])
      and periode = ${lalu ?? ''}`.execute(tx)
  return new Set(rows.map((row) => row.keluarga_id))
}

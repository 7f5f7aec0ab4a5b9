import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { getPenugasan, recordPetugas } from './petugas-store.ts'

/**
 * SQL condition for a row `k` of petugas_kunci: it goes back to a link that an officer of a regency had in hand, and
 * nobody has confirmed since whose it is. Links of the ministry and of the command line need no confirmation.
 */
export const IS_KUNCI_UNCONFIRMED: RawBuilder<unknown> = sql`(k.kode_wilayah <> '' and not exists (
  select from pengakuan a where a.petugas_id = k.petugas_id and a.waktu >= (
    select max(o.created_at) from petugas_kunci o where o.petugas_id = k.petugas_id and o.jenis <> 'sendiri')))`

/** The same for a row `t` of petugas_token: whoever made the token could use it. */
export const IS_TOKEN_UNCONFIRMED: RawBuilder<unknown> = sql`(t.kode_wilayah <> '' and not exists (
  select from pengakuan a where a.petugas_id = t.petugas_id and a.waktu >= t.created_at))`

/** SQL condition: this register refuses unconfirmed accounts. One that is older than the rule does not. */
export const IS_PENGAKUAN_REQUIRED: RawBuilder<unknown> = sql`exists (
  select from installation where jenis = 'nyata' and wajib_diakui)`

/** A key or token that waits for a confirmation. */
export interface Unconfirmed {
  petugas_id: string
  nama: string
  /** Empty for a reviewer from outside. */
  roles: string[]
  /** The browser in which the key was made; null for a token. */
  perangkat: string | null
  /** The program that a token was made for. */
  program: string | null
  created_at: Date
  /** The officer who reads this could have used the link or the token. */
  isOwnWork: boolean
}

/** The unconfirmed keys and tokens in the actor's regencies, of accounts that have a role today or later. */
export async function findUnconfirmed({ tx, actor }: Act): Promise<Unconfirmed[]> {
  const own = sql`${actor.petugas_id}::uuid`
  const today = sql`(jam() at time zone 'Asia/Jakarta')::date`
  const { rows } = await sql<Unconfirmed>`
    with masuk as (
      select k.petugas_id, k.kode_wilayah, k.perangkat, null as program, k.created_at,
        exists (select from petugas_undangan u where u.petugas_id = k.petugas_id and u.jenis <> 'sendiri'
          and ${own} in (u.oleh_petugas_id, u.saksi_petugas_id)) as sendiri
      from petugas_kunci k where k.dicabut is null and ${IS_KUNCI_UNCONFIRMED}
      union all
      select t.petugas_id, t.kode_wilayah, null, t.nama, t.created_at,
        exists (select from penugasan g where g.petugas_id = ${own} and g.peran = 'admin_kabkota')
      from petugas_token t where t.dicabut is null and t.kedaluwarsa > jam() and ${IS_TOKEN_UNCONFIRMED}
        and not exists (select from petugas_kunci k
          where k.petugas_id = t.petugas_id and k.urutan = 1 and k.created_at >= t.created_at)),
    tugas as (
      select petugas_id, peran from penugasan where sampai is null or sampai > ${today}
      union select petugas_id, null from penelaah_luar where sampai > ${today})
    select m.petugas_id, p.nama, m.perangkat, m.program, m.created_at,
      m.sendiri or coalesce(m.petugas_id = ${own}, false) as "isOwnWork",
      array(select g.peran from tugas g where g.petugas_id = m.petugas_id and g.peran is not null order by 1) as roles
    from masuk m join petugas p on p.petugas_id = m.petugas_id
    where dalam_lingkup(m.kode_wilayah, null) and m.petugas_id in (select petugas_id from tugas)
    order by p.nama, m.petugas_id, m.created_at`.execute(tx)
  return rows
}

/** Stores that the actor, a head or the command line, has made sure whose these accounts are. */
export async function recordPengakuan(
  act: Act,
  peristiwa_id: string,
  petugas_ids: readonly string[],
): Promise<void> {
  const own = act.actor.petugas_id === null ? null : await getPenugasan(act, act.actor.tugas[0] ?? '')
  for (const petugas_id of petugas_ids) {
    const row = {
      pengakuan_id: uuidFrom(peristiwa_id, petugas_id),
      petugas_id,
      oleh_penugasan_id: own?.penugasan_id ?? null,
      oleh_petugas_id: own?.petugas_id ?? null,
      oleh_peran: own?.peran ?? null,
      oleh_wilayah: own?.kode_wilayah ?? null,
    }
    if ((await insertRows(act.tx, 'pengakuan', [row], sql`do nothing`)) > 0)
      await recordPetugas(act, 'petugas.confirm', petugas_id, {})
  }
}

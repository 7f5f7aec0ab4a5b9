import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Database } from '../../platform/db/pool.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { getPenugasan, recordPetugas } from './petugas-store.ts'

/** The appeal that somebody from outside the office reviews, with what belongs to it. */
interface Ditelaah {
  perkara_id: string
  akar_id: string
  individu_id: string | null
  keluarga_id: string | null
  kode_kabkota: string
}

/** A row `l` of penelaah_luar counts until its last day, or until another reviewer is invited for the appeal. */
const IN_FORCE: RawBuilder<unknown> = sql`(l.sampai > (jam() at time zone 'Asia/Jakarta')::date and not exists (
  select from penelaah_luar n where n.perkara_id = l.perkara_id and n.urutan > l.urutan))`

/** Makes this account the reviewer of one appeal, in place of an earlier one. `sampai`: the day after the last one. */
export async function createPenelaah(
  act: Act,
  { perkara_id, akar_id, individu_id, keluarga_id, kode_kabkota }: Ditelaah,
  { petugas_id, sampai, dasar }: { petugas_id: string; sampai: string; dasar: string },
): Promise<void> {
  const own = await getPenugasan(act, kode_kabkota)
  const { rows } = await sql<{ urutan: number }>`
    select coalesce(max(urutan), 0) + 1 as urutan from penelaah_luar where perkara_id = ${perkara_id}`.execute(
    act.tx,
  )
  const row = {
    petugas_id,
    perkara_id,
    urutan: rows[0]?.urutan ?? 1,
    akar_id,
    individu_id,
    keluarga_id,
    kode_wilayah: kode_kabkota,
    sampai,
    dasar,
    oleh_penugasan_id: own.penugasan_id,
    oleh_petugas_id: own.petugas_id,
    oleh_peran: own.peran,
    oleh_wilayah: own.kode_wilayah,
  }
  if ((await insertRows(act.tx, 'penelaah_luar', [row], sql`(petugas_id) do nothing`)) > 0)
    await recordPetugas(act, 'petugas.assign_penelaah', petugas_id, { sampai, dasar_tugas: dasar })
}

/** The regency and the scope of an account that reviews an appeal today; null for all others. */
export async function findPenelaah(
  db: Database,
  petugas_id: string,
): Promise<{ kode_wilayah: string; ditelaah: NonNullable<Actor['ditelaah']> } | null> {
  const { rows } = await sql<{ kode_wilayah: string; perkara_id: string; ids: string[] }>`
    select l.kode_wilayah, l.perkara_id,
      array_remove(array[l.perkara_id, l.akar_id, l.individu_id, l.keluarga_id], null)::text[] as ids
    from penelaah_luar l where l.petugas_id = ${petugas_id} and ${IN_FORCE}`.execute(db.petugas)
  const [row] = rows
  if (!row) return null
  return { kode_wilayah: row.kode_wilayah, ditelaah: { perkara_id: row.perkara_id, ids: row.ids } }
}

/** Somebody who is invited to review an appeal. */
export interface Invited {
  perkara_id: string
  nama: string
  /** They have used their link. */
  hasKunci: boolean
}

/** Who is invited for these appeals today. */
export async function findInvited({ tx }: Act, perkara_ids: readonly string[]): Promise<Invited[]> {
  const { rows } = await sql<Invited>`
    select l.perkara_id, p.nama, exists (select from petugas_kunci k where k.petugas_id = l.petugas_id) as "hasKunci"
    from penelaah_luar l join petugas p on p.petugas_id = l.petugas_id
    where l.perkara_id = any (${perkara_ids}::uuid[]) and ${IN_FORCE}`.execute(tx)
  return rows
}

import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findDead } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { FOR_PEOPLE } from '../../program/load-programs.ts'
import type { PlacePeriod } from './place-period.ts'

/** Lists may have counted this person in this family wrongly, until the time `known`. */
export interface LateFact {
  individu_id: string
  keluarga_id: string
  known: Date
}

/** A birth or a joining that two officers have taken back. `tujuan_id`: the family to which the person has returned. */
export interface Undoing extends LateFact {
  tujuan_id: string | null
  waktu: Date
  /** When the person was entered. */
  created_at: Date
}

/** The deaths that were confirmed since then, and only after a later month had got its list. */
export async function findLateDeaths({ tx }: Act, kode_kabkota: string, since: Date): Promise<LateFact[]> {
  const { rows } = await sql<LateFact>`
    select distinct k.individu_id, coalesce(a.keluarga_id, k.individu_id) as keluarga_id, k.waktu as known from kematian k
    join kematian_keterangan w on w.individu_id = k.individu_id and w.urutan in (k.urutan, k.urutan_kedua)
      and w.kode_kabkota = k.kode_kabkota
    left join anggota_keluarga a on a.individu_id = k.individu_id and a.kode_kabkota = k.kode_kabkota
    where k.kode_kabkota = ${kode_kabkota} and k.waktu >= ${since} and exists (select r.urutan from putaran r
      where r.kode_kabkota = k.kode_kabkota and r.waktu <= k.waktu
        and left(r.periode, 7) > to_char(coalesce(w.tanggal_meninggal, w.hari), 'YYYY-MM'))`.execute(tx)
  return rows
}

/** Those confirmed since then. An event's content is sealed, so they are found by the changes of the same act. */
export async function findUndoings({ tx }: Act, kode_kabkota: string, since: Date): Promise<Undoing[]> {
  const { rows } = await sql<Undoing>`
    select u.individu_id, u.keluarga_id, u.tujuan_id, u.waktu, u.diputus_pada as known, i.created_at from ubahan u
    join individu i on i.individu_id = u.individu_id and i.kode_kabkota = u.kode_kabkota
    where u.kode_kabkota = ${kode_kabkota} and u.hal = 'anggota' and u.diputus_pada >= ${since}
      and (u.keluarga_id <> u.tujuan_id or u.keluarga_id is not null and i.batal_id is not null)
      and (u.pencatat_id, u.waktu) in (select petugas_id, date_trunc('milliseconds', waktu) from peristiwa_penting
        where kode_kabkota = ${kode_kabkota} and membatalkan_id is not null)`.execute(tx)
  return rows
}

/** Had this person died before the month began? Undefined: one officer says that they live, which changes nothing yet. */
export type DiedBefore = (individu_id: string, month: string) => boolean | undefined

export async function readDiedBefore(
  act: Act,
  kode_kabkota: string,
  ids: Iterable<string>,
): Promise<DiedBefore> {
  const dead = await findDead(act, { kode_kabkota, individuIds: [...new Set(ids)] })
  const deaths = await findDeaths(act, { kode_kabkota, individuIds: [...dead] })
  return (id, month) => {
    const death = deaths.get(id)
    return dead.has(id) && death && death.agreed < `${month}-01`
  }
}

/**
 * Those of these places of which nobody lived to see the period, each with its people. A leaving counts from the day on which it
 * was recorded, so that one officer cannot date it back.
 */
export async function findExtinct(
  act: Act,
  kode_kabkota: string,
  places: readonly PlacePeriod[],
): Promise<Map<PlacePeriod, string[]>> {
  const extinct = new Map<PlacePeriod, string[]>()
  if (places.length === 0) return extinct
  const holders = sql`any (${places.map(({ entry }) => entry.keluarga_id)}::uuid[])`
  // recorded aid of a family may stand under one member's id
  const { rows } = await sql<{ id: string; individu_id: string; sampai: string | null }>`
    select keluarga_id as id, individu_id, sampai from anggota_keluarga
    where kode_kabkota = ${kode_kabkota} and keluarga_id = ${holders}
    union all select asal_id, individu_id, (waktu at time zone 'Asia/Jakarta')::date from anggota_pindah
    where kode_kabkota = ${kode_kabkota} and asal_id = ${holders}
    union all select a.individu_id, b.individu_id, b.sampai from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and a.individu_id = ${holders}`.execute(act.tx)
  const families = Map.groupBy(rows, ({ id }) => id)
  const ids = [...rows, ...places.map(({ entry }) => entry)].map(({ individu_id }) => individu_id)
  const diedBefore = await readDiedBefore(act, kode_kabkota, ids)
  for (const place of places) {
    const { entry, month, meninggal } = place
    const isDead = (id: string): boolean => meninggal.includes(id) || diedBefore(id, month) === true
    const members = (
      FOR_PEOPLE.includes(place.program) ? [] : (families.get(entry.keluarga_id) ?? [])
    ).filter(({ individu_id, sampai }) => sampai === null || sampai >= `${month}-01` || isDead(individu_id))
    const people = [entry, ...members].map(({ individu_id }) => individu_id)
    if (people.every(isDead)) extinct.set(place, people)
  }
  return extinct
}

import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findDead } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { findDeaths } from '../../../core/kepesertaan/payee/deaths.ts'
import { FOR_PEOPLE } from '../../../core/aturan/load-programs.ts'
import type { PlacePeriod } from './place-period.ts'
import { leaversSql } from '../../../records/individu/public.ts'

/** Lists may have counted this person in this family wrongly, until the time `known`. */
export interface LateFact {
  individu_id: string
  keluarga_id: string
  known: Date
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
  const rows = await findMemberships(
    act,
    kode_kabkota,
    places.map(({ entry }) => entry.keluarga_id),
  )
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

interface Membership {
  /** The family, as it was asked for. */
  id: string
  individu_id: string
  sampai: string | null
}

/** Whoever is or was in these families, also those who have left the regency. */
export async function findMemberships(
  act: Act,
  kode_kabkota: string,
  keluargaIds: string[],
): Promise<Membership[]> {
  const holders = sql`any (${keluargaIds}::uuid[])`
  // recorded aid of a family may stand under one member's id
  const { rows } = await sql<Membership>`
    select keluarga_id as id, individu_id, sampai from anggota_keluarga
    where kode_kabkota = ${kode_kabkota} and keluarga_id = ${holders}
    union all ${leaversSql(kode_kabkota, keluargaIds)}
    union all select a.individu_id, b.individu_id, b.sampai from anggota_keluarga a
    join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and a.individu_id = ${holders}`.execute(act.tx)
  return rows
}

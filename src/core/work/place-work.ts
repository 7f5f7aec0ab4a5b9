import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { PLAN_ONCE } from '../../platform/db/statements/plan-once.ts'
import type { OpenWork } from './read-work.ts'
import type { WorkItem } from './work.ts'

interface Place {
  individu_id: string
  keluarga_id: string | null
  kode_desa: string
}

/**
 * Gives each item about a person that person's family and village. An item about a sealed person gets neither, whatever
 * its source says, so that no family's row hints at her.
 */
export async function placeWork(act: Act, open: readonly OpenWork[]): Promise<OpenWork[]> {
  const people = new Set(open.flatMap(({ items }) => items.flatMap((item) => item.individu_id ?? [])))
  const found = people.size === 0 ? [] : await findPlaces(act, [...people])
  const places = new Map(found.map((one) => [one.individu_id, one]))
  const place = (item: WorkItem): WorkItem =>
    item.individu_id ? { ...item, keluarga_id: null, kode_desa: null, ...places.get(item.individu_id) } : item
  return open.map((one) => ({ ...one, items: one.items.map(place) }))
}

/** Somebody who has died belongs with their last family. */
async function findPlaces({ tx }: Act, people: readonly string[]): Promise<Place[]> {
  const { rows } = await sql<Place>`${PLAN_ONCE}
    select i.individu_id, i.kode_desa,
      (select (array_agg(a.keluarga_id order by a.sampai desc nulls first))[1] from anggota_keluarga a
        where a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and ${inRegency(tx, 'a')}
          and (a.sampai is null or i.status_hidup = 'meninggal')) as keluarga_id
    from individu i
    where i.individu_id = any (${people}::uuid[]) and i.protection_level = 'biasa' and ${inRegency(tx, 'i')}`.execute(
    tx,
  )
  return rows
}

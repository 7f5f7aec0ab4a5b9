import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { firstIdSql } from '../../../platform/db/statements/by-ids.ts'
import { findDead, type People } from './dead-or-young.ts'
import { findPresent } from './present-records.ts'

export interface Death {
  /** The day of the death, or else of its first report. */
  tanggal: string
  /** A source has said the day. */
  isDated: boolean
  /** The day by which both sources have her dead: one without a date speaks only for the day of its report. */
  agreed: string
  waktu: Date
}

/** The deaths of these people that payment lists accept, here or in the regency to which they have moved. */
export async function findDeaths(act: Act, people: People): Promise<Map<string, Death>> {
  const deaths = await readDeaths(act, { ...people, individuIds: [...(await findDead(act, people))] })
  for (const [id, there] of await findDeadElsewhere(act, people)) {
    const found = await withScope(act, SCOPE.movedTo(there.kode_kabkota), () => readDeaths(act, there))
    for (const death of found.values()) deaths.set(id, death)
  }
  return deaths
}

/** Those who have moved to another regency whose lists take them as dead, with their record there. Without ids: all such movers. */
export async function findDeadElsewhere(
  act: Act,
  { kode_kabkota, individuIds }: Pick<People, 'kode_kabkota'> & Partial<People>,
): Promise<Map<string, People>> {
  const dead = new Map<string, People>()
  if (individuIds?.length === 0) return dead
  const isMeant = individuIds
    ? sql`individu_id = any (${individuIds}::uuid[]) and coalesce(pindah_id, digabung_ke) is not null`
    : sql`pindah_id is not null`
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu where kode_kabkota = ${kode_kabkota} and ${isMeant}`.execute(act.tx)
  const ids = rows.map(({ individu_id }) => individu_id)
  for (const [id, { today, isLiving }] of await findPresent(act, kode_kabkota, ids)) {
    if (isLiving || today.kode_kabkota === kode_kabkota) continue
    const there = { kode_kabkota: today.kode_kabkota, individuIds: [today.individu_id] }
    const found = await withScope(act, SCOPE.movedTo(there.kode_kabkota), () => findDead(act, there))
    if (found.size > 0) dead.set(id, there)
  }
  return dead
}

/** A merged record has the death of the record that remains. */
async function readDeaths({ tx }: Act, { kode_kabkota, individuIds }: People): Promise<Map<string, Death>> {
  if (individuIds.length === 0) return new Map()
  const { rows } = await sql<Death & { individu_id: string }>`
    select r.individu_id, k.waktu, coalesce(max(w.tanggal_meninggal), min(w.hari)) as tanggal,
      count(w.tanggal_meninggal) > 0 as "isDated", max(coalesce(w.tanggal_meninggal, w.hari)) as agreed
    from individu r
    join individu i on i.individu_id = ${firstIdSql('r.digabung_ke', 'r.individu_id')} and i.kode_kabkota = r.kode_kabkota
    join kematian k on k.kematian_id = i.kematian_id and k.kode_kabkota = i.kode_kabkota
    join kematian_keterangan w on w.individu_id = k.individu_id and w.urutan in (k.urutan, k.urutan_kedua)
      and w.kode_kabkota = k.kode_kabkota
    where r.kode_kabkota = ${kode_kabkota} and r.individu_id = any (${individuIds}::uuid[])
    group by 1, 2`.execute(tx)
  return new Map(rows.map((row) => [row.individu_id, row]))
}

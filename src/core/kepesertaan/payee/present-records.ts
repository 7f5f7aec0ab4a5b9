import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { hasOutage } from '../../../platform/db/outage.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { firstIdSql } from '../../../platform/db/statements/by-ids.ts'
import { dateOf } from '../../periode/wib.ts'
import { isListableSql } from '../../penduduk/awaited.ts'
import { arrivedIdOf } from '../../penduduk/leavers.ts'

/** A person's record in one regency, with their family and village there. */
export interface Present {
  individu_id: string
  keluarga_id: string
  kode_desa: string
  umur: number | null
  /** The move by which they have left the regency. */
  pindah_id: string | null
  /** Their record after all moves on this installation. */
  today: { individu_id: string; kode_kabkota: string }
  /** Neither dead nor erased, here or wherever they have moved. */
  isLiving: boolean
  /** Here, or wherever they have moved. */
  isSealed: boolean
}

/** By record; a merged one stands for the record that remains. Only for sessions that see protected people. */
export async function findPresent(
  act: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Map<string, Present>> {
  if (ids.length === 0) return new Map()
  const query = sql<Omit<Present, 'today'> & { record_id: string }>`
    select r.individu_id as record_id, i.individu_id, coalesce(a.keluarga_id, i.individu_id) as keluarga_id, i.kode_desa,
      date_part('year', age(${dateOf(act.now)}::date, i.tanggal_lahir))::int as umur,
      i.protection_level = 'tersegel' as "isSealed", i.pindah_id,
      i.dihapus_pada is null and (i.status_hidup = 'pindah' or ${isListableSql('i', { kode_kabkota })}) as "isLiving"
    from individu r
    join individu i on i.individu_id = ${firstIdSql('r.digabung_ke', 'r.individu_id')} and i.kode_kabkota = r.kode_kabkota
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where r.kode_kabkota = ${kode_kabkota} and r.individu_id = any (${ids}::uuid[])`
  const { rows } = await withPlan(act, 'byKeys', () => query.execute(act.tx))
  const arrived = await findArrived(act, kode_kabkota, rows)
  return new Map(
    rows.map(({ record_id, ...here }) => {
      const today = { individu_id: here.individu_id, kode_kabkota }
      const there = arrived.get(here.individu_id) ?? { ...here, today }
      const isLiving = here.isLiving && there.isLiving
      return [record_id, { ...here, today: there.today, isLiving, isSealed: here.isSealed || there.isSealed }]
    }),
  )
}

/** By the record that they left. During an outage an officer's page still opens, while a list fails. */
async function findArrived(
  act: Act,
  kode_kabkota: string,
  people: readonly Pick<Present, 'individu_id' | 'pindah_id'>[],
): Promise<Map<string, Present | undefined>> {
  const arrived = new Map<string, Present | undefined>()
  const movers = people.flatMap(({ individu_id, pindah_id }) =>
    pindah_id === null ? [] : { individu_id, pindah_id, id: arrivedIdOf(pindah_id, individu_id) },
  )
  if (movers.length === 0 || (act.actor.peran !== 'sistem' && hasOutage(act.tx))) return arrived
  const { rows } = await sql<{ kode: string; moves: string[] }>`
    select kode_kabkota_tujuan as kode, array_agg(pindah_id::text) as moves from pindah
    where kode_kabkota = ${kode_kabkota} and pindah_id = any (${movers.map((one) => one.pindah_id)}::uuid[])
    group by 1`.execute(act.tx)
  for (const { kode, moves } of rows) {
    const own = movers.filter(({ pindah_id }) => moves.includes(pindah_id))
    const ids = own.map(({ id }) => id)
    const found = await withScope(act, SCOPE.movedTo(kode), () => findPresent(act, kode, ids))
    for (const { individu_id, id } of own) arrived.set(individu_id, found.get(id))
  }
  return arrived
}

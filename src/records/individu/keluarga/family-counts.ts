import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { dateOf, startOfDate } from '../../../core/periode/wib.ts'
import type { DayEffect } from '../ranking/rank-families.ts'
import { estimateVillageEffects } from '../ranking/village-effects.ts'

/** Fewer families are counted at each view, which is quick enough. */
const STORED_FROM = 1_000

/** Villages whose visits are estimated while a page waits. */
const MOST_ESTIMATED = 20

type ByVillage = ReadonlyMap<string, number>

export interface FamilyCounts {
  byVillage: ByVillage
  /** When they were counted today; null: just now. */
  dihitung: Date | null
}

interface Count {
  kode_desa: string
  jumlah: number
}

/** The families with a member in each of these villages. */
export async function readFamilyCounts(act: Act, villages: readonly string[]): Promise<FamilyCounts> {
  const regencies = [...new Set(villages.map((kode) => kode.slice(0, 4)))]
  const { byVillage, dihitung } = await findStored(act, regencies, 'keluarga')
  // a village may have got its first family since
  const empty = villages.filter((kode) => !byVillage.get(kode))
  return { byVillage: new Map([...byVillage, ...(await countFamilies(act, regencies, empty))]), dihitung }
}

/** What a day's visits would change in each of these villages: as estimated today, or now where they are small. A large one may have none. */
export async function readVillageEffects(act: Act, sizes: ByVillage): Promise<Map<string, DayEffect>> {
  const stored = await findStoredEffects(act, [...new Set([...sizes.keys()].map((kode) => kode.slice(0, 4)))])
  const missing = [...sizes].filter(([kode]) => !stored.has(kode)).toSorted(([, a], [, b]) => a - b)
  let left = STORED_FROM
  const quick = missing.slice(0, MOST_ESTIMATED).flatMap(([kode, size]) => ((left -= size) >= 0 ? kode : []))
  return new Map([...stored, ...(await estimateVillageEffects(act, quick))])
}

async function findStoredEffects(
  { tx, now }: Act,
  regencies: readonly string[],
): Promise<Map<string, DayEffect>> {
  const { rows } = await sql<DayEffect & { kode_desa: string }>`
    select kode_desa, hasil_sehari as gain, sebab_sehari as reason from jumlah_keluarga
    where kode_kabkota = any (${regencies}::text[]) and dihitung >= ${startOfDate(dateOf(now))}
      and not dilindungi and hasil_sehari is not null`.execute(tx)
  return new Map(rows.map(({ kode_desa, ...effect }) => [kode_desa, effect]))
}

/** The families with a living, listed member in each village of a regency. */
export async function readListedCounts(act: Act, kode_kabkota: string): Promise<FamilyCounts> {
  const stored = await findStored(act, [kode_kabkota], 'terdaftar')
  return stored.dihitung ? stored : { byVillage: await countListed(act, kode_kabkota), dihitung: null }
}

/** Counts a large regency for the rest of the day, once with protected people and once without. */
export async function storeFamilyCounts(act: Act, kode_kabkota: string): Promise<void> {
  const count = async (dilindungi: boolean): Promise<StoredRow[]> => {
    const families = await countFamilies(act, [kode_kabkota], null)
    const listed = await countListed(act, kode_kabkota)
    return [...new Set([...families.keys(), ...listed.keys()])].toSorted().map((kode_desa) => ({
      kode_desa,
      dilindungi,
      keluarga: families.get(kode_desa) ?? 0,
      terdaftar: listed.get(kode_desa) ?? 0,
      dihitung: act.now,
      kode_kabkota,
    }))
  }
  const open = await withScope(act, SCOPE.publicList, () => count(false))
  const rows = sumBy(open, ({ keluarga }) => keluarga) < STORED_FROM ? [] : [...open, ...(await count(true))]
  // the estimate is costly, and is made once a day
  const stored = await findStoredEffects(act, [kode_kabkota])
  const fresh = new Set(rows.flatMap(({ kode_desa }) => (stored.has(kode_desa) ? [] : kode_desa)))
  const effects = new Map([
    ...stored,
    ...(await withScope(act, SCOPE.publicList, () => estimateVillageEffects(act, fresh))),
  ])
  await sql`delete from jumlah_keluarga where kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  const withEffects = rows.map((row) => {
    const { gain = null, reason = null } = (!row.dilindungi && effects.get(row.kode_desa)) || {}
    return { ...row, hasil_sehari: gain, sebab_sehari: reason }
  })
  await insertRows(act.tx, 'jumlah_keluarga', withEffects)
}

interface StoredRow {
  kode_desa: string
  dilindungi: boolean
  keluarga: number
  terdaftar: number
  dihitung: Date
  kode_kabkota: string
}

/** Today's counts: with protected people for a session that sees them, else without. */
async function findStored(
  { tx, now }: Act,
  regencies: readonly string[],
  column: 'keluarga' | 'terdaftar',
): Promise<FamilyCounts> {
  const { rows } = await sql<Count & { dihitung: Date }>`
    select kode_desa, ${sql.ref(column)} as jumlah, dihitung from jumlah_keluarga
    where kode_kabkota = any (${regencies}::text[]) and dihitung >= ${startOfDate(dateOf(now))}
      and dilindungi = segel_tampak(2::smallint)
    order by dihitung`.execute(tx)
  return {
    byVillage: byVillageOf(rows.filter(({ jumlah }) => jumlah > 0)),
    dihitung: rows[0]?.dihitung ?? null,
  }
}

/** `villages` null: all. */
async function countFamilies(
  { tx }: Act,
  regencies: readonly string[],
  villages: readonly string[] | null,
): Promise<ByVillage> {
  if (villages?.length === 0) return new Map()
  const { rows } = await sql<Count>`
    select kode_desa, count(*)::int as jumlah from keluarga k
    where kode_kabkota = any (${regencies}::text[]) and ${villages ? sql`kode_desa = any (${villages}::text[])` : sql`true`}
      and exists (select from anggota_keluarga a
        where a.keluarga_id = k.keluarga_id and a.kode_kabkota = k.kode_kabkota and a.sampai is null)
    group by kode_desa`.execute(tx)
  return byVillageOf(rows)
}

async function countListed({ tx }: Act, kode_kabkota: string): Promise<ByVillage> {
  const { rows } = await sql<Count>`
    select kode_desa, count(*)::int as jumlah from (
      select min(i.kode_desa) as kode_desa from individu i
      left join anggota_keluarga a
        on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
      where i.kode_kabkota = ${kode_kabkota}
        and i.kode_desa between ${`${kode_kabkota}000000`} and ${`${kode_kabkota}999999`}
        and i.terdaftar_sejak is not null and i.status_hidup = 'hidup' and i.digabung_ke is null
      -- somebody without a family needs a visit too
      group by coalesce(a.keluarga_id, i.individu_id)) f
    group by kode_desa`.execute(tx)
  return byVillageOf(rows)
}

function byVillageOf(rows: readonly Count[]): ByVillage {
  return new Map(rows.map(({ kode_desa, jumlah }) => [kode_desa, jumlah]))
}

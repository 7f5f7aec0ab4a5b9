import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { findRecordBulk, mayOpen } from '../../records/individu/public.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { findHeldRecords } from '../../records/ganda/held-records.ts'

/** Somebody in the register today. */
export interface Resident {
  individu_id: string
  /** Their own id when no family is known, or when she is sealed and her family is not: its aid would not reach her. */
  keluarga_id: string
  kode_desa: string
  versi: number
  status_hidup: string
  tanggal_lahir: string | null
  isSealed: boolean
  hasNik: boolean
  isWomanHead: boolean
}

/** The people of the programme's region that this session sees, heads of families first. `which`: a condition on `i` and `a`. */
export async function findResidents(
  { tx }: Act,
  anggaran: Anggaran,
  which: RawBuilder<unknown>,
  most?: number,
): Promise<Resident[]> {
  const { kode_kabkota, kode_desa } = anggaran
  const { rows } = await sql<Resident>`
    select i.individu_id, case when i.protection_level = 'tersegel' and k.segel < 2 then i.individu_id
        else coalesce(a.keluarga_id, i.individu_id) end as keluarga_id, i.kode_desa, i.versi, i.status_hidup,
      i.tanggal_lahir, i.protection_level = 'tersegel' as "isSealed", i.nik_bi is not null as "hasNik",
      coalesce(a.hubungan_keluarga = 1 and i.jenis_kelamin = 'P', false) as "isWomanHead"
    from individu i
    left join (select * from anggota_keluarga where kode_kabkota = ${kode_kabkota} and sampai is null) a
      on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
    left join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota and i.protection_level = 'tersegel'
    where i.kode_kabkota = ${kode_kabkota} and ${kode_desa === null ? sql`true` : sql`i.kode_desa = ${kode_desa}`} and ${which}
    order by a.hubungan_keluarga, i.tanggal_lahir, i.individu_id ${most === undefined ? sql`` : sql`limit ${most}`}`.execute(
    tx,
  )
  return rows
}

/** A condition for `findResidents`: who may be offered in a list. */
export const IS_OFFERED = sql`i.status_hidup = 'hidup' and i.digabung_ke is null and i.protection_level = 'biasa'`

/** By the id that was asked, each under the record that their others point to. A sealed person only for her case team, or `withSealed`. */
export async function findNameable(
  act: Act,
  anggaran: Anggaran,
  ids: readonly string[],
  withSealed = false,
): Promise<Map<string, Resident>> {
  const roots = await findAkarBulk(act, ids)
  const rootOf = (id: string): string => roots.get(id) ?? id
  const found = await findResidents(act, anggaran, sql`i.individu_id = any (${ids.map(rootOf)}::uuid[])`)
  const open = await findOpenable(
    act,
    found.flatMap((one) => (one.isSealed ? one.individu_id : [])),
  )
  const byId = new Map(
    found
      .filter((one) => !one.isSealed || withSealed || open.includes(one.individu_id))
      .map((one) => [one.individu_id, one]),
  )
  const people = new Map<string, Resident>()
  for (const id of ids) {
    const person = byId.get(rootOf(id))
    if (person) people.set(id, person)
  }
  return people
}

async function findOpenable(act: Act, sealedIds: readonly string[]): Promise<string[]> {
  const open: string[] = []
  for (const person of sealedIds.length > 0 ? await findRecordBulk(act, sealedIds) : [])
    if (await mayOpen(act, person)) open.push(person.individu_id)
  return open
}

/** The regency's sealed people, for sums that must leave them out. Nothing else of them may reach the answer. */
export async function findSealed(act: Act, { kode_kabkota }: Anggaran): Promise<Set<string>> {
  const { rows } = await withScope(act, SCOPE.decrees, () =>
    sql<{ individu_id: string }>`select individu_id from individu
      where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel'`.execute(act.tx),
  )
  return new Set(rows.map(({ individu_id }) => individu_id))
}

/** Who of these can't be named until a verifier has judged their pair. Its other record may be outside the village. */
export function findUnjudged(
  act: Act,
  anggaran: Anggaran,
  people: readonly Resident[],
): Promise<Set<string>> {
  const ids = people.map((one) => one.individu_id)
  return withScope(act, SCOPE.decrees, () => findHeldRecords(act, anggaran, ids))
}

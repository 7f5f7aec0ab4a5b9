import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf } from '../../platform/db/insert-rows.ts'
import { findSeorangBulk } from '../../core/penduduk/merged-store.ts'
import { caresFor } from '../../records/individu/case-team.ts'
import { HAS_NIK } from '../../benefits/program/facts-sql.ts'
import { inStretch, type Stretch } from './stretches.ts'

/** The part of a regency that a question has to read. */
export interface Circle {
  kode_kabkota: string
  /** Only the officer's protected clients are in it. */
  dilindungi: boolean
  /**
   * Every record of its people, and every family that they were ever in. Each table is looked up by these, so a village costs
   * the same in any register. Null: whole tables are read.
   */
  ids: { records: readonly string[]; families: readonly string[] } | null
  /** The relation `g`: for each record of a merged person, what their other records add. Null: nobody is merged. */
  merged: RawBuilder<unknown> | null
}

/** Above so many people, looking each one up takes longer than reading a large regency. */
const MOST_LOOKED_UP = 50_000

/** The people of a stretch. `hasRelatives`: also the members of their families who live elsewhere. */
export async function findCircle(
  act: Act,
  stretch: Stretch,
  { dilindungi, hasRelatives }: { dilindungi: boolean; hasRelatives: boolean },
): Promise<Circle> {
  const { kode_kabkota, from, to, isWide } = stretch
  if (dilindungi) return findClients(act, kode_kabkota)
  if (!isWide) {
    const { rows } = await sql<{ ids: string[] }>`
      select coalesce(json_agg(individu_id), '[]') as ids from (
        select individu_id from individu i where ${inStretch(stretch)} and digabung_ke is null
        ${from === to ? sql`` : sql`limit ${MOST_LOOKED_UP}`}) i`.execute(act.tx)
    const ids = rows[0]?.ids ?? []
    if (from === to || ids.length < MOST_LOOKED_UP) return findAround(act, kode_kabkota, ids, hasRelatives)
  }
  return { kode_kabkota, dilindungi, ids: null, merged: await findMerged(act, kode_kabkota, sql`true`) }
}

/** The sealed people of a regency whose case team the officer is of. */
export async function findClients(act: Act, kode_kabkota: string): Promise<Circle> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu i
    where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel' and ${caresFor(act)}`.execute(
    act.tx,
  )
  const clients = rows.map(({ individu_id }) => individu_id)
  return { ...(await findAround(act, kode_kabkota, clients, false)), dilindungi: true }
}

/** The circle of these people of one regency. */
export async function findAround(
  act: Act,
  kode_kabkota: string,
  individuIds: readonly string[],
  hasRelatives: boolean,
): Promise<Circle> {
  const records = new Set<string>()
  const merged = new Set<string>()
  const families = new Set<string>()
  const add = async (ids: readonly string[]): Promise<string[]> => {
    if (ids.length === 0) return []
    const people = [...(await findSeorangBulk(act, ids)).values()]
    for (const [, ...others] of people) for (const id of others) merged.add(id)
    for (const id of people.flat()) records.add(id)
    const rows = await findMemberships(act, kode_kabkota, people.flat())
    const now = rows.filter(([, , isNow]) => isNow)
    const members = new Set(now.map(([individu_id]) => individu_id))
    for (const [, keluarga_id] of rows) families.add(keluarga_id)
    // somebody without a family has a decile under their own id
    for (const id of people.flat()) if (!members.has(id)) families.add(id)
    return [...new Set(now.map(([, keluarga_id]) => keluarga_id))]
  }
  const present = await add(individuIds)
  if (hasRelatives)
    await add((await findMemberIds(act, kode_kabkota, present)).filter((id) => !records.has(id)))
  const theirs = sql`i.individu_id = any (${uuids([...merged])})`
  return {
    kode_kabkota,
    dilindungi: false,
    ids: { records: [...records], families: [...families] },
    merged: merged.size === 0 ? null : await findMerged(act, kode_kabkota, theirs),
  }
}

type Membership = [individu_id: string, keluarga_id: string, isNow: boolean]

async function findMemberships(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Membership[]> {
  const { rows } = await sql<{ all: Membership[] | null }>`
    select json_agg(json_build_array(individu_id, keluarga_id, sampai is null)) as all from anggota_keluarga
    where kode_kabkota = ${kode_kabkota} and individu_id = any (${uuids(ids)})`.execute(tx)
  return rows[0]?.all ?? []
}

async function findMemberIds(
  { tx }: Act,
  kode_kabkota: string,
  families: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ ids: string[] | null }>`
    select json_agg(individu_id) as ids from anggota_keluarga
    where kode_kabkota = ${kode_kabkota} and keluarga_id = any (${uuids(families)}) and sampai is null`.execute(
    tx,
  )
  return rows[0]?.ids ?? []
}

interface MergedRecord {
  individu_id: string
  digabung_ke: string
  terdaftar_sejak: string | null
  ber_nik: boolean
  meninggal: boolean
  keluarga_id: string | null
}

/** As the monthly decision folds them: a person is listed, has a NIK or is dead when any record says so. */
async function findMerged(
  { tx }: Act,
  kode_kabkota: string,
  which: RawBuilder<unknown>,
): Promise<Circle['merged']> {
  const { rows } = await sql<MergedRecord>`
    select i.individu_id, i.digabung_ke, i.terdaftar_sejak, ${HAS_NIK} as ber_nik, i.status_hidup = 'meninggal' as meninggal,
      (select a.keluarga_id from anggota_keluarga a
        where a.individu_id = i.individu_id and a.kode_kabkota = ${kode_kabkota} and a.sampai is null) as keluarga_id
    from individu i where i.kode_kabkota = ${kode_kabkota} and i.digabung_ke is not null and ${which}`.execute(
    tx,
  )
  if (rows.length === 0) return null
  const next = new Map(rows.map((row) => [row.individu_id, row.digabung_ke]))
  const rootOf = (id: string): string => (next.has(id) ? rootOf(next.get(id) ?? id) : id)
  const first = (values: readonly (string | null)[]): string | null =>
    values.filter((one) => one !== null).toSorted()[0] ?? null
  const all = [...Map.groupBy(rows, (row) => rootOf(row.individu_id))].flatMap(([akar_id, own]) => {
    const folded = {
      akar_id,
      terdaftar_sejak: first(own.map((one) => one.terdaftar_sejak)),
      ber_nik: own.some((one) => one.ber_nik),
      meninggal: own.some((one) => one.meninggal),
      keluarga_id: first(own.map((one) => one.keluarga_id)),
    }
    return [akar_id, ...own.map((one) => one.individu_id)].map((catatan_id) => ({ ...folded, catatan_id }))
  })
  const column = <K extends keyof (typeof all)[number]>(name: K) => all.map((one) => one[name])
  return sql`unnest(${uuids(column('catatan_id'))}, ${uuids(column('akar_id'))}, ${column('terdaftar_sejak')}::text[],
    ${column('ber_nik')}::boolean[], ${column('meninggal')}::boolean[], ${uuids(column('keluarga_id'))})
    g (catatan_id, akar_id, terdaftar_sejak, ber_nik, meninggal, keluarga_id)`
}

function uuids(ids: readonly (string | null)[]): RawBuilder<unknown> {
  return arrayOf('uuid', ids)
}

/** The row of this table is in the circle: by its `individu_id`, its `keluarga_id`, or either. */
export function inCircle(
  { kode_kabkota, ids }: Circle,
  table: string,
  ...by: readonly ('individu_id' | 'keluarga_id')[]
): RawBuilder<unknown> {
  const regency = sql`${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}`
  if (!ids || by.length === 0) return regency
  const parts = by.map((column) => {
    return sql`${sql.ref(`${table}.${column}`)} = any (${uuids(column === 'individu_id' ? ids.records : ids.families)})`
  })
  return sql`${regency} and (${sql.join(parts, sql` or `)})`
}

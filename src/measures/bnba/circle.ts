import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf } from '../../platform/db/insert-rows.ts'
import { byIdsSql } from '../../platform/db/statements/by-ids.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { caresFor } from '../../core/perkara/case-team.ts'
import { HAS_NIK } from '../../benefits/program/public.ts'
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
  /** The ids by which `inCircle` looks rows up, as parameters. Null: it names only the regency. */
  keys: Record<'individu_id' | 'keluarga_id', RawBuilder<unknown>> | null
  /** The relation `g`: for each record of a merged person, what their other records add. Null: nobody is merged. */
  merged: RawBuilder<unknown> | null
}

/** Above so many people, looking each one up takes longer than reading a large regency. */
const MOST_LOOKED_UP = 50_000

interface Reach {
  /** Also the members of their families who live elsewhere. */
  hasRelatives: boolean
  /** Nothing is asked about a family or its aid, so no family is looked up. */
  isOfOneself?: boolean
}

/** The people of a stretch. */
export async function findCircle(
  act: Act,
  stretch: Stretch,
  { dilindungi, isOfOneself = false }: Pick<Reach, 'isOfOneself'> & { dilindungi: boolean },
): Promise<Circle> {
  const { kode_kabkota, from, to, isWide } = stretch
  if (dilindungi) return findClients(act, kode_kabkota)
  if (!isWide) {
    const ids = await findIds(
      act,
      sql`select individu_id as id from individu i where ${inStretch(stretch)} and digabung_ke is null
        ${from === to ? sql`` : sql`limit ${MOST_LOOKED_UP}`}`,
    )
    if (from === to || ids.length < MOST_LOOKED_UP) {
      // a family's aid may be recorded for a member who lives elsewhere
      const circle = await findAround(act, kode_kabkota, ids, { isOfOneself, hasRelatives: !isOfOneself })
      // their own rows are found sooner by the stretch
      return isOfOneself ? { ...circle, keys: null } : circle
    }
  }
  return {
    kode_kabkota,
    dilindungi,
    ids: null,
    keys: null,
    merged: await findMerged(act, kode_kabkota, sql`true`),
  }
}

/** The sealed people of a regency whose case team the officer is of. */
export async function findClients(act: Act, kode_kabkota: string): Promise<Circle> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu i
    where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel' and ${caresFor(act)}`.execute(
    act.tx,
  )
  const clients = await findRoots(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  return { ...(await findAround(act, kode_kabkota, clients, { hasRelatives: false })), dilindungi: true }
}

/** The circle of these people of one regency. None of the ids is a record that was merged into another. */
export async function findAround(
  act: Act,
  kode_kabkota: string,
  individuIds: readonly string[],
  { hasRelatives, isOfOneself }: Reach,
): Promise<Circle> {
  const records: string[][] = []
  const merged: string[][] = []
  const families = new Set<string>()
  const addFamilies = async (ids: readonly string[]): Promise<string[]> => {
    if (isOfOneself || ids.length === 0) return []
    const { present, other } = await findFamilies(act, kode_kabkota, ids)
    for (const id of [...present, ...other]) families.add(id)
    return present
  }
  const add = async (roots: readonly string[]): Promise<string[]> => {
    if (roots.length === 0) return []
    const [others, present] = await readTogether(act, [
      () => findMergedInto(act, kode_kabkota, roots),
      () => addFamilies(roots),
    ])
    merged.push(others)
    records.push([...roots, ...others])
    return [...present, ...(await addFamilies(others))]
  }
  const present = await add(individuIds)
  if (hasRelatives)
    await add(await findRoots(act, await findRelatives(act, kode_kabkota, present, records.flat())))
  const theirs = sql`i.individu_id = any (${uuids(merged.flat())})`
  const ids = { records: records.flat(), families: [...families] }
  return {
    kode_kabkota,
    dilindungi: false,
    ids,
    keys: { individu_id: uuids(ids.records), keluarga_id: uuids(ids.families) },
    merged: merged.flat().length === 0 ? null : await findMerged(act, kode_kabkota, theirs),
  }
}

async function findRoots(act: Act, ids: readonly string[]): Promise<string[]> {
  const roots = await findAkarBulk(act, ids)
  return [...new Set(ids.map((id) => roots.get(id) ?? id))]
}

/** The values of the column `id`. */
export async function findIds({ tx }: Act, query: RawBuilder<unknown>): Promise<string[]> {
  const { rows } = await sql<{
    ids: string | null
  }>`select string_agg(id::text, ',') as ids from (${query}) q`.execute(tx)
  return splitIds(rows[0]?.ids)
}

const splitIds = (text: string | null | undefined): string[] => text?.split(',') ?? []

async function findMergedInto(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<string[]> {
  const found = await findIds(
    act,
    sql`select individu_id as id from individu where kode_kabkota = ${kode_kabkota} and digabung_ke = any (${uuids(ids)})`,
  )
  return found.length === 0 ? [] : [...found, ...(await findMergedInto(act, kode_kabkota, found))]
}

/** `other`: former families, and the own id of who has none, under which their decile stands. */
async function findFamilies(
  { tx }: Act,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<Record<'present' | 'other', string[]>> {
  const asked = uuids(ids)
  const { rows } = await sql<Record<'present' | 'other', string | null>>`
    with a as (select individu_id, keluarga_id, sampai from ${byIdsSql('anggota_keluarga', 'individu_id', asked, kode_kabkota)} m)
    select string_agg(id::text, ',') filter (where is_now) as present, string_agg(id::text, ',') filter (where not is_now) as other
    from (select distinct keluarga_id as id, sampai is null as is_now from a
      union all select id, false
      from (select unnest(${asked}) as id, false as is_member union all select individu_id, sampai is null from a) p
      group by id having not bool_or(is_member)) f`.execute(tx)
  return { present: splitIds(rows[0]?.present), other: splitIds(rows[0]?.other) }
}

function findRelatives(
  act: Act,
  kode_kabkota: string,
  families: readonly string[],
  known: readonly string[],
): Promise<string[]> {
  return findIds(
    act,
    sql`select individu_id as id from anggota_keluarga where kode_kabkota = ${kode_kabkota}
      and keluarga_id = any (${uuids(families)}) and sampai is null and individu_id <> all (${uuids(known)})`,
  )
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
  { kode_kabkota, keys }: Circle,
  table: string,
  ...by: readonly ('individu_id' | 'keluarga_id')[]
): RawBuilder<unknown> {
  const regency = sql`${sql.ref(`${table}.kode_kabkota`)} = ${kode_kabkota}`
  if (!keys || by.length === 0) return regency
  const parts = by.map((column) => sql`${sql.ref(`${table}.${column}`)} = any (${keys[column]})`)
  return sql`${regency} and (${sql.join(parts, sql` or `)})`
}

/**
 * The column is null or one of `ids`, if they are given. For a scan of a whole table, where it is tested before the row policies.
 * Outside a `case`, the planner would weigh each id, once for each partition.
 */
export function siftSql(column: string, ids: RawBuilder<unknown> | undefined): RawBuilder<unknown> {
  const id = sql.ref(column)
  return ids ? sql`case when ${id} is null then true else ${id} = any (${ids}) end` : sql`true`
}

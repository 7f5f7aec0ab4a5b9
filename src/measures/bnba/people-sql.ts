import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { agesSql, HAS_NIK } from '../../benefits/program/public.ts'
import { BIRTH_YEAR, openSealedOf, SEALED_ROW } from '../../benefits/penetapan/public.ts'
import { type Circle, findAround, findIds, inCircle, siftSql } from './circle.ts'
import {
  findLeaving,
  findPassed,
  findReceiving,
  findRefusing,
  findUnpaid,
  findVisited,
  type Holders,
} from './holders.ts'
import { placeOf } from './place.ts'
import { SEALED_FACTS, type Sieve } from './sieve.ts'
import { findAddressed } from '../../core/penduduk/addresses.ts'
import { listedSinceSql } from '../../core/penduduk/listed-since.ts'

type Sql = RawBuilder<unknown>

/** What is asked about each person of a circle. */
export interface Wanted {
  /** Names of columns; for facts, those of the facts. */
  columns: ReadonlySet<string>
  /** Conditions on `i`. Only those who meet `among` have a row, and only of those who also meet `opened` are sealed facts known. */
  among: Sql
  opened: Sql
  /** `among` is likely to leave about a tenth of the people, or fewer. */
  isAmongFew: boolean
  sieve: Sieve
  /** The only programme whose recipients matter. */
  program?: string
  /** The day for `dikunjungi`. */
  since?: string
}

export const ADDRESS_PARTS = ['dusun', 'rw', 'rt'] as const

/** The columns that say who receives. */
export const AID: readonly string[] = ['program', 'menerima', 'bantuan']

/** The columns for which nobody's family is looked up. */
const OF_ONESELF = [
  ...SEALED_FACTS,
  ...ADDRESS_PARTS,
  'umur',
  'hidup',
  'nama',
  'jenis_kelamin',
  'terdaftar_sejak',
  'pernah_terdaftar',
  'ber_nik',
  'isi',
  'lahir',
]

/** What is read before the statement that answers, and the circle that is left to read. */
export interface Read {
  circle: Circle
  held: Held
  sealed: { joins: Sql; ids: Sql } | null
  /** An array of records. Nobody else gets a row, because their aid was not read. */
  few?: Sql | undefined
}

/** Looking a person up costs about as much as reading ten in whole tables. */
const MOST_LOOKED_UP_SHARE = 0.1

/** Reads and opens only what the wanted columns need. Where an encrypted fact or an age leaves few people, only their aid is read. */
export async function readAhead(act: Act, whole: Circle, wanted: Wanted): Promise<Read> {
  const { columns, among, opened, sieve } = wanted
  const opening = { periode: periodeOf(act.now), ignoresSchool: !columns.has('jenjang_sekolah') }
  const sealed = SEALED_FACTS.some((name) => columns.has(name))
    ? await openSealedOf(act, opening, sql`${livingSql(whole)} and ${among} and ${opened}`, sieve.matters)
    : null
  if (
    !sealed ||
    !sieve.isDecisive ||
    sealed.share > MOST_LOOKED_UP_SHARE ||
    whole.ids ||
    isOfOneself(columns)
  ) {
    const few = await findFew(act, whole, wanted)
    return { circle: whole, sealed, few, held: await findHeld(act, whole, wanted, few) }
  }
  return withPlan(act, 'list', async () => {
    const ids = await findIds(act, sql`select unnest(${sealed.ids}) as id`)
    const circle = await findAround(act, whole.kode_kabkota, ids, { hasRelatives: true })
    return { circle, sealed, held: await findHeld(act, circle, wanted) }
  })
}

/** Who meets `among`, where that spares reading most of a regency's aid. Their aid may stand under a merged record. */
async function findFew(
  act: Act,
  circle: Circle,
  { columns, among, isAmongFew, program }: Wanted,
): Promise<Read['few']> {
  const readsAllAid = !circle.ids && !program && AID.some((name) => columns.has(name))
  if (!readsAllAid || !isAmongFew) return undefined
  const { rows } = await sql<{ ids: Buffer }>`
    select array_send(array(select i.individu_id from individu i where ${among} and ${livingSql(circle)}
      ${circle.merged ? sql`union all select g.catatan_id from ${circle.merged}` : sql``})) as ids`.execute(
    act.tx,
  )
  return sql`${rows[0]?.ids}::uuid[]`
}

export function isOfOneself(columns: Iterable<string>): boolean {
  return [...columns].every((name) => OF_ONESELF.includes(name))
}

/** Record `i` is a person of the circle who counts, unless a record merged into it is dead. */
export function livingSql(circle: Circle): Sql {
  return sql`${inCircle(circle, 'i', 'individu_id')} and i.status_hidup = 'hidup' and i.digabung_ke is null
    and i.dihapus_pada is null and i.protection_level = ${circle.dilindungi ? 'tersegel' : 'biasa'}`
}

/**
 * A `select` with a row for each living person of the circle, once however many records they have. `programs`: the codes that its
 * lists can hold.
 */
export async function peopleSql(
  act: Act,
  { circle, held, sealed, few }: Read,
  { columns, among, sieve }: Wanted,
): Promise<{ rows: Sql; programs: string[] }> {
  const { merged } = circle
  const all = {
    ...ownColumns(act, circle),
    ...heldColumns(held, familySql(circle), sql`${listedSql(act, circle)} is not null`),
  }
  const chosen = Object.entries(all).flatMap(([name, value]) =>
    columns.has(name) ? sql`${value} as ${sql.ref(name)}` : [],
  )
  if (columns.has('umur')) chosen.push(agesSql(periodeOf(act.now)))
  const joins: Sql[] = merged ? [sql`left join ${merged} on g.catatan_id = i.individu_id`] : []
  if (!isOfOneself(columns))
    joins.push(sql`left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota
      and ${siftSql('a.individu_id', few)} and ${inCircle(circle, 'a', 'individu_id')} and a.sampai is null`)
  if (sealed) joins.push(sealed.joins)
  const sifted =
    sealed && sieve.isDecisive && !circle.keys ? sql`and i.individu_id = any (${sealed.ids})` : sql``
  if (ADDRESS_PARTS.some((name) => columns.has(name))) joins.push(await openAddresses(act, circle))
  // With an offset each column is worked out once, however often the rules name it; as a bigint it leaves the plan parallel.
  const rows = sql`select ${sql.join([sql`i.individu_id, i.kode_desa`, ...chosen])}
    from individu i ${sql.join(joins, sql` `)}
    where ${livingSql(circle)} and ${among} and ${siftSql('i.individu_id', few)} ${sifted}
      ${merged ? sql`and g.meninggal is not true` : sql``} offset '0'::bigint`
  return { rows, programs: [...new Set([...held.receiving, ...held.refusing].map(({ program }) => program))] }
}

type Held = Record<'receiving' | 'refusing' | 'passed' | 'leaving' | 'unpaid' | 'visited', readonly Holders[]>

export async function findHeld(
  act: Act,
  circle: Circle,
  { columns, program, since }: Pick<Wanted, 'columns' | 'program' | 'since'>,
  few?: Sql,
): Promise<Held> {
  const periode = periodeOf(act.now)
  const needs = (...names: string[]): boolean => names.some((name) => columns.has(name))
  return {
    receiving: needs(...AID) ? await findReceiving(act, circle, periode, { only: program, few }) : [],
    refusing: needs('menolak', 'ditolak') ? await findRefusing(act, circle, periode) : [],
    passed: needs('usulan_lolos', 'terdaftar') ? await findPassed(act, circle, periode) : [],
    leaving: needs('ingin_keluar', 'terdaftar') ? await findLeaving(act, circle) : [],
    unpaid: needs('gagal_bayar') ? await findUnpaid(act, circle) : [],
    visited: since === undefined ? [] : await findVisited(act, circle, since),
  }
}

/** Somebody without a family is a family of one, under their own id. */
export function familySql({ merged }: Circle): Sql {
  return sql`coalesce(a.keluarga_id, ${merged ? sql`g.keluarga_id,` : sql``} i.individu_id)`
}

function listedSql(act: Act, { merged }: Circle): Sql {
  return merged ? sql`least(${listedSinceSql(act)}, g.terdaftar_sejak)` : listedSinceSql(act)
}

/**
 * The smallest of a family is its head's, by the order of `SUCCESSION` (head-keluarga.ts). The text also carries what the family
 * takes from its head, which spares a sort and a join: see `HEAD` in families-sql.ts.
 */
const RANK = sql`(case when a.hubungan_keluarga = 1 then 1000000 when a.hubungan_keluarga <= 3 then 2000000 else 3000000 end
    + coalesce(i.tanggal_lahir - date '0001-01-01', 999999))::text || i.individu_id::text || i.kode_desa
  || coalesce(i.jenis_kelamin, '-') || case when a.hubungan_keluarga is null then '-' else '+' end`

const NAME = sql`coalesce(i.nama_norm, '')`

/** The encrypted facts, from the joins of `openSealedOf`. */
export const SEALED_COLUMNS: Readonly<Record<string, Sql>> = {
  ...Object.fromEntries(SEALED_FACTS.map((name) => [name, sql.ref(`r.${name}`)])),
  hamil: sql`coalesce(r.hamil, false)`,
  sakit_menahun: sql`coalesce(r.sakit_menahun, false)`,
}

function ownColumns(act: Act, circle: Circle): Record<string, Sql> {
  const ber_nik = circle.merged ? sql`(${HAS_NIK} or g.ber_nik is true)` : HAS_NIK
  return {
    ...SEALED_COLUMNS,
    ...Object.fromEntries(ADDRESS_PARTS.map((name) => [name, sql.ref(`t.${name}`)])),
    isi: SEALED_ROW,
    lahir: BIRTH_YEAR,
    rentan_enc: sql`i.rentan_enc`,
    tahun_lahir: sql`date_part('year', i.tanggal_lahir)::int`,
    hidup: sql`true`,
    nama: sql`${NAME} collate "C"`,
    jenis_kelamin: sql`i.jenis_kelamin`,
    terdaftar_sejak: listedSql(act, circle),
    pernah_terdaftar: sql`${listedSql(act, circle)} is not null`,
    ber_nik,
    nik_sah: sql`case when ${ber_nik} then true end`,
    keluarga_id: familySql(circle),
    hubungan_keluarga: sql`a.hubungan_keluarga`,
    kepala_keluarga: sql`a.hubungan_keluarga = 1`,
    urutan: sql`(${RANK}) collate "C"`,
    urutan_nama: sql`(${RANK} || ${NAME}) collate "C"`,
  }
}

/** What these holders say about the person `i`, who is of `family`. */
export function heldColumns(held: Held, family: Sql, wasListed: Sql): Record<string, Sql> {
  const isAmong = (all: readonly Holders[]): Sql => {
    const parts = all.map(
      ({ isFamily, ids }) => sql`${isFamily ? family : sql`i.individu_id`} = any (${ids})`,
    )
    return sql`(${sql.join([sql`false`, ...parts], sql` or `)})`
  }
  const codesOf = (all: readonly Holders[]): Sql =>
    codesSql([...Map.groupBy(all, ({ program }) => program)].map(([program, own]) => [program, isAmong(own)]))
  const personal = (all: readonly Holders[]): Holders[] =>
    all.filter(({ isFamily, isPayee }) => !isFamily && !isPayee)
  return {
    program: codesOf(held.receiving),
    menerima: codesOf(held.receiving),
    bantuan: isAmong(held.receiving),
    menolak: codesOf(personal(held.refusing)),
    ditolak: codesOf(held.refusing.filter(({ isFamily }) => isFamily)),
    usulan_lolos: isAmong(held.passed),
    ingin_keluar: isAmong(held.leaving),
    terdaftar: sql`(not ${isAmong(held.leaving)} and (${wasListed} or ${isAmong(held.passed)}))`,
    gagal_bayar: isAmong(held.unpaid),
    dikunjungi: isAmong(held.visited),
  }
}

/** An array of those codes whose condition holds. */
export function codesSql(codes: readonly (readonly [string, Sql])[]): Sql {
  const parts = codes.map(([kode, holds]) => sql`case when ${holds} then ${kode}::text end`)
  return sql`array_remove(array[${sql.join(parts)}]::text[], null)`
}

/** An address is under its person's own key, so it is opened only for people who are looked up: those of one village. */
async function openAddresses(act: Act, { ids }: Circle): Promise<Sql> {
  if (!ids) throw new Error('the addresses of a whole regency are not opened')
  const people = [...(await findAddressed(act, ids.records)).values()]
  const places = people.map(({ alamat }) => placeOf(alamat))
  const parts = ADDRESS_PARTS.map((part) => sql`${places.map((place) => place[part])}::text[]`)
  return sql`left join unnest(${people.map(({ individu_id }) => individu_id)}::uuid[], ${sql.join(parts)})
    t (individu_id, dusun, rw, rt) on t.individu_id = i.individu_id`
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { isDate } from '../../../platform/lib/date.ts'
import { isMasked } from '../../../platform/lib/fields/nik.ts'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { isOneSlip, isSwap } from '../../../platform/lib/text/name-similarity.ts'
import { MOST_COMPARED, shortlistByName } from '../../../platform/lib/text/shortlist.ts'
import { hashLahirNama } from '../../../core/penduduk/search/birth-name-key.ts'
import { findKeluargaOfCards } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import type { RowToStore } from '../read/facts.ts'
import { AID_COLUMNS } from '../../../core/table/vocabulary/mark-words.ts'
import type { Impor } from '../store/impor-store.ts'
import { idRange, MOST_ROWS } from '../store/row-ids.ts'
import { isAlike, isShortened, listBirthDays, readNameMask } from './judge-person.ts'

/** A row, and people whom it may mean. Namesakes' rows share one list. */
export type Pair = readonly [RowToStore, readonly { individu_id: string }[]]
export type Search = (act: Act, rows: readonly RowToStore[], impor: Impor) => Promise<Pair[]>

interface Found {
  individu_id: string
  nama_lengkap: string
  nama_norm: string
  key: string
}

/** The index is asked for each of these rows' names in each of their villages. */
const NAMES_AT_ONCE = 200
/** A day on which more of a village were born is a placeholder, and tells nobody apart. */
const MOST_OF_A_DAY = 50
/** Nobody can tell more people of one name and village, or one name and day, apart. Only so many are compared. */
const MOST_NAMESAKES = 1_000
/** In a name of so few letters, one slip can change both ends. */
const SHORT_NAME = 6

/** Is there anybody in the session's region, or a NIK anywhere? */
export async function hasAnybody({ tx }: Act): Promise<boolean> {
  return (
    (
      await sql`(select individu_id from individu where ${inRegency(tx)} limit 1)
    union all (select individu_id from nik_indeks limit 1)`.execute(tx)
    ).rows.length > 0
  )
}

/** Is there anybody in the session's region whom this file did not bring? */
export async function hasOthers({ tx }: Act, { sidik_bi }: Impor): Promise<boolean> {
  const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
  const first = (side: RawBuilder<unknown>): RawBuilder<unknown> =>
    sql`(select individu_id from individu where individu_id ${side} and ${inRegency(tx)} order by individu_id limit 1)`
  const { rows } = await sql`${first(sql`< ${from}`)} union all ${first(sql`> ${to}`)}`.execute(tx)
  return rows.length > 0
}

/** The members of each row's family card; of a crowd, those with a like name. */
export async function findOnCard(act: Act, list: readonly RowToStore[]): Promise<Pair[]> {
  const rowsOf = Map.groupBy(
    list.filter(({ read }) => read.no_kk_well_formed),
    ({ read }) => read.no_kk,
  )
  const families = Map.groupBy(
    await findCardMembers(act, [...rowsOf.keys()]),
    ({ keluarga_id }) => keluarga_id,
  )
  const pairs: Pair[][] = []
  for (const members of families.values()) {
    const own = rowsOf.get(members[0]?.no_kk ?? '') ?? []
    if (members.length > MOST_COMPARED) pairs.push(await pairInCrowd(act, own, members))
    else pairs.push(members.flatMap((one) => own.map((row): Pair => [row, [one]])))
  }
  return pairs.flat()
}

/** Everybody who stands on one of these cards today. */
export async function findCardMembers(
  act: Act,
  noKkList: readonly string[],
): Promise<{ individu_id: string; keluarga_id: string; no_kk: string }[]> {
  const cards = noKkList.length === 0 ? [] : await findKeluargaOfCards(act, noKkList)
  if (cards.length === 0) return []
  const cardOf = new Map(cards.map(({ keluarga_id, no_kk }) => [keluarga_id, no_kk]))
  const { rows } = await sql<{ individu_id: string; keluarga_id: string }>`
    select individu_id, keluarga_id from anggota_keluarga
    where keluarga_id = any (${[...cardOf.keys()]}::uuid[]) and sampai is null and ${inRegency(act.tx)}`.execute(
    act.tx,
  )
  return rows.map((one) => ({ ...one, no_kk: cardOf.get(one.keluarga_id) ?? '' }))
}

async function pairInCrowd({ tx }: Act, list: readonly RowToStore[], members: Pair[1]): Promise<Pair[]> {
  const { rows: named } = await sql<Pick<Found, 'individu_id' | 'nama_lengkap'>>`
    select individu_id, nama_lengkap from individu
    where individu_id = any (${members.map((one) => one.individu_id)}::uuid[]) and nama_lengkap is not null
      and ${inRegency(tx)} order by individu_id`.execute(tx)
  return list.flatMap((row) =>
    shortlistByName(named, row.fakta.nama_lengkap).map((one): Pair => [row, [one]]),
  )
}

/** Those with the row's name in its village, and those with its birth date whose name sounds the same. */
export const findNamesakes: Search = async (act, list, impor) => {
  const named = list.map((row) => {
    const nama_norm = normOf(row)
    return { row, nama_norm, hash: hashLahirNama(act.keystore, { ...row.fakta, nama_norm }) }
  })
  const hashes = named.flatMap(({ hash }) => (hash ? [hash] : []))
  const born = await select(
    act,
    impor,
    sql`encode(lahir_nama_bi, 'hex')`,
    sql`lahir_nama_bi = any (${hashes}::bytea[])`,
  )
  const pairs = named.flatMap(({ row, hash }) => pair(row, born.get(hash?.toString('hex') ?? '')))
  named.sort((a, b) => Number(a.row.kode_desa) - Number(b.row.kode_desa))
  for (let at = 0; at < named.length; at += NAMES_AT_ONCE) {
    const some = named.slice(at, at + NAMES_AT_ONCE)
    const where = sql`${inVillages(some.map(({ row }) => row))} and ${isNamed(some.map((one) => one.nama_norm))}`
    const found = await select(act, impor, sql`kode_desa || nama_norm`, where)
    for (const { row, nama_norm } of some) pairs.push(...pair(row, found.get(row.kode_desa + nama_norm)))
  }
  return pairs
}

/** For rows without a whole NIK: other spellings in the village, with the same birth date unless the row has none or some digits can tell. */
export const findMisspelt: Search = async (act, list, impor) => {
  const masked = list.filter(({ read }) => isMasked(read.nik))
  const dated = list.filter(({ read, fakta }) => !read.nik_well_formed && fakta.tanggal_lahir !== null)
  const bare = list.filter(
    ({ read, fakta }) => !read.nik_well_formed && !read.no_kk_well_formed && fakta.tanggal_lahir === null,
  )
  const pairs: Pair[][] = []
  const alike = (row: RowToStore, found: readonly Found[] = []): Found[] =>
    found.filter(({ nama_lengkap }) => isAlike(row.fakta.nama_lengkap, nama_lengkap))
  if (dated.length > 0) {
    const where = sql`${inVillages(dated)} and tanggal_lahir = any (${dated.map(({ fakta }) => fakta.tanggal_lahir)}::date[])`
    const found = await select(act, impor, sql`kode_desa || tanggal_lahir::text`, where)
    for (const [day, born] of found) if (born.length > MOST_OF_A_DAY) found.delete(day)
    pairs.push(pairOnce(dated, (row) => alike(row, found.get(`${row.kode_desa}${row.fakta.tanggal_lahir}`))))
  }
  for (const [kode_desa, own] of Map.groupBy(new Set([...masked, ...bare]), (row) => row.kode_desa)) {
    const villagers = (await select(act, impor, sql`kode_desa`, inVillages(own))).get(kode_desa) ?? []
    const ends = villagers.flatMap((one) => listEnds(one.nama_lengkap).map((end) => ({ ...one, end })))
    const byEnd = Map.groupBy(ends, ({ end }) => end)
    const findNear = (row: RowToStore): Found[] => {
      const { nama_lengkap } = row.fakta
      const mask = readNameMask(nama_lengkap)
      if (mask) return villagers.filter((one) => mask.test(one.nama_lengkap))
      const near = listEnds(nama_lengkap).flatMap((end) => byEnd.get(end) ?? [])
      if (isMasked(row.read.nik)) return alike(row, near)
      return keepNearlySame(row, near)
    }
    pairs.push(pairOnce(own, findNear))
  }
  if (masked.length > 0) {
    const elsewhere = await select(act, impor, sql`nama_norm`, isNamed(masked.map(normOf)))
    pairs.push(masked.flatMap((row) => pair(row, elsewhere.get(normOf(row)))))
  }
  return pairs.flat()
}

/** For rows with a NIK that may be mistyped or somebody's first: other spellings in the village, born that day or on no known day. */
export const findUnderOtherNik: Search = async (act, list, impor) => {
  const rows = list.filter(({ read }) => read.nik_well_formed)
  if (rows.length === 0) return []
  const daysOf = (row: RowToStore): string[] => listDays(row).map((day) => row.kode_desa + day)
  const endsOf = (kode_desa: string, nama: string): string[] => listEnds(nama).map((end) => kode_desa + end)
  const ends = rows.flatMap(({ kode_desa, fakta }) => endsOf(kode_desa, fakta.nama_lengkap))
  const hasDay = sql`presisi_tanggal = 'hari' and tanggal_lahir is not null`
  const key = sql`kode_desa || case when ${hasDay} then tanggal_lahir::text else '' end`
  const where = sql`${inVillages(rows)} and case when ${hasDay} then ${key} = any (${rows.flatMap(daysOf)}::text[])
    else kode_desa || left(nama_norm, 3) || '-' = any (${ends}::text[]) or kode_desa || '-' || right(nama_norm, 3) = any (${ends}::text[]) end`
  const found = await select(act, impor, key, where)
  const undated = [...new Set(rows.map((row) => row.kode_desa))].flatMap(
    (kode_desa) => found.get(kode_desa) ?? [],
  )
  const byEnd = Map.groupBy(
    undated.flatMap((one) => endsOf(one.key, one.nama_lengkap).map((end) => ({ ...one, end }))),
    ({ end }) => end,
  )
  return pairOnce(rows, (row) => {
    const { nama_lengkap } = row.fakta
    const born = daysOf(row).flatMap((day) => found.get(day) ?? [])
    const near = endsOf(row.kode_desa, nama_lengkap).flatMap((end) => byEnd.get(end) ?? [])
    const isClose = born.length > MOST_OF_A_DAY ? isOneApart : isAlike
    return [...born.filter((one) => isClose(nama_lengkap, one.nama_lengkap)), ...keepNearlySame(row, near)]
  })
}

/** Proposals or recipients. A file of residents is believed about its villages, and the nightly search finds its twins. */
export function isListForAid(impor: Impor): boolean {
  return impor.tujuan === 'usulan' || isListOfRecipients(impor)
}

export function isListOfRecipients({ susunan }: Pick<Impor, 'susunan'>): boolean {
  return AID_COLUMNS.some((kolom) => kolom === susunan?.jawaban?.['daftar'])
}

/** For such rows of a list for aid: those of the regency who were born that day, and whose name differs by at most one slip. */
export const findElsewhere: Search = async (act, list, impor) => {
  const rows = list.filter(({ read }) => read.nik_well_formed)
  if (rows.length === 0 || !isListForAid(impor)) return []
  const keysOf = (row: RowToStore): string[] => listDays(row).map((day) => row.kode_desa.slice(0, 4) + day)
  const ends = rows.flatMap((row) =>
    listEnds(row.fakta.nama_lengkap).flatMap((end) => keysOf(row).map((day) => day + end)),
  )
  const key = sql`kode_kabkota || tanggal_lahir::text`
  const where = sql`tanggal_lahir = any (${[...new Set(rows.flatMap(listDays))].filter(isDate)}::date[]) and presisi_tanggal = 'hari'
    and kode_kabkota = any (${[...new Set(rows.map((row) => row.kode_desa.slice(0, 4)))]}::text[])
    and (length(nama_norm) <= ${SHORT_NAME} or ${key} || left(nama_norm, 3) || '-' = any (${ends}::text[])
      or ${key} || '-' || right(nama_norm, 3) = any (${ends}::text[]))`
  const found = await select(act, impor, key, where)
  return pairOnce(rows, (row) => {
    const norm = normOf(row)
    return keysOf(row)
      .flatMap((day) => found.get(day) ?? [])
      .filter(({ nama_norm }) => nama_norm === norm || isOneApart(norm, nama_norm))
  })
}

/** The days on which a row's person may be born, by its date or by its NIK. */
function listDays({ read, fakta }: RowToStore): string[] {
  return [...new Set([fakta.tanggal_lahir ?? [], listBirthDays(read.nik)].flat())]
}

function keepNearlySame(row: RowToStore, found: readonly Found[]): Found[] {
  const norm = normOf(row)
  return found.filter(
    (one) => isOneApart(row.fakta.nama_lengkap, one.nama_lengkap) || isShortened(norm, one.nama_norm),
  )
}

function isOneApart(one: string, other: string): boolean {
  if (Math.abs(one.length - other.length) > 1) return false
  const [a, b] = [one.toUpperCase(), other.toUpperCase()]
  return isOneSlip(a, b) || isSwap(a, b)
}

/** A slip or a short form leaves the beginning or the end of a name as it is. */
export function listEnds(nama: string): string[] {
  const { norm } = normalizeNama(nama)
  return [`${norm.slice(0, 3)}-`, `-${norm.slice(-3)}`]
}

function normOf({ fakta }: RowToStore): string {
  return normalizeNama(fakta.nama_lengkap).norm
}

/** Searches once for the rows that agree in all that a search looks at. */
function pairOnce(rows: readonly RowToStore[], find: (row: RowToStore) => Found[]): Pair[] {
  const found = new Map<string, Found[]>()
  return rows.flatMap((row) => {
    const { kode_desa, fakta, read } = row
    const key = [
      kode_desa,
      fakta.nama_lengkap,
      fakta.tanggal_lahir,
      isMasked(read.nik),
      ...listBirthDays(read.nik),
    ].join()
    if (!found.has(key)) found.set(key, find(row))
    return pair(row, found.get(key))
  })
}

function pair(row: RowToStore, found: readonly Found[] = []): Pair[] {
  return found.length > 0 ? [[row, found]] : []
}

export function inVillages(rows: readonly RowToStore[]): RawBuilder<unknown> {
  return sql`kode_desa = any (${[...new Set(rows.map((row) => row.kode_desa))]}::text[])`
}

export function isNamed(norms: readonly string[]): RawBuilder<unknown> {
  return sql`nama_norm collate "C" = any (${[...new Set(norms)]}::text[])`
}

/** Not the file's own people. No join picks the pairs: in a table that is being filled, it would compare everybody with everybody. */
async function select(
  { tx }: Act,
  { sidik_bi }: Impor,
  key: RawBuilder<unknown>,
  where: RawBuilder<unknown>,
): Promise<Map<string, Found[]>> {
  const [from, to] = idRange(sidik_bi, 0, MOST_ROWS)
  const { rows } = await sql<Found>`
    select individu_id, nama_lengkap, nama_norm, ${key} as key from individu
    where ${where} and nama_norm is not null and (individu_id between ${from} and ${to}) is false and ${inRegency(tx)}`.execute(
    tx,
  )
  return Map.groupBy(rows.length > MOST_NAMESAKES ? withoutSurplus(rows) : rows, (row) => row.key)
}

function withoutSurplus(rows: readonly Found[]): Found[] {
  return [...Map.groupBy(rows, (row) => `${row.key} ${row.nama_norm}`).values()].flatMap((same) =>
    same.toSorted((a, b) => (a.individu_id < b.individu_id ? -1 : 1)).slice(0, MOST_NAMESAKES),
  )
}

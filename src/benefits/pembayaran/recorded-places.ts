import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { firstIdSql } from '../../platform/db/statements/by-ids.ts'
import { type Asked, receivesSql } from '../../core/kepesertaan/receives.ts'
import { dateOf, lastOf, nextPeriode, startOfDate } from '../../core/periode/wib.ts'
import { candidatesSql, FIRST_PAID } from '../../core/penduduk/penerima.ts'
import { isListableSql } from '../../core/penduduk/awaited.ts'
import { type Entry, placesSql } from '../../core/kepesertaan/hak/entries.ts'

/** A programme that the ministry decides elsewhere, in one regency and month. */
export interface RecordedList {
  program: string
  periode: string
  kode_kabkota: string
  /** Its round. Without one it is not booked yet, or an earlier release sent it. */
  urutan?: number | null | undefined
}

export type Whose = Pick<Asked, 'individuIds' | 'keluargaIds' | 'before'>

/** The lines of these holders as the list's round froze them; without a round, as the ledger has them. */
export async function findRecordedLines(
  act: Pick<Act, 'tx'>,
  { urutan, ...list }: RecordedList,
  whose?: Whose,
): Promise<RawBuilder<unknown>> {
  const tempatIds =
    whose && (await findPlaceIds(act, list, [...(whose.keluargaIds ?? []), ...(whose.individuIds ?? [])]))
  return sql`select keluarga_id, individu_id, kode_desa, kode_kabkota, null::bytea as nilai_enc, tempat_id
    from (${placesSql(urutan ? { ...list, urutan } : list, tempatIds)}) b`
}

/** Lines of `findRecordedLines`, with another or none for these holders. */
export function replaceLines(
  lines: RawBuilder<unknown>,
  others: ReadonlyMap<string, Entry | undefined> = new Map(),
): RawBuilder<unknown> {
  if (others.size === 0) return lines
  const column = (name: keyof Entry): unknown[] =>
    [...others.values()].flatMap((line) => (line ? [line[name]] : []))
  return sql`select * from (${lines}) b where keluarga_id <> all (${[...others.keys()]}::uuid[])
    union all select keluarga_id, individu_id, kode_desa, kode_kabkota, null::bytea, tempat_id
    from unnest(${column('keluarga_id')}::uuid[], ${column('individu_id')}::uuid[], ${column('kode_desa')}::text[],
      ${column('kode_kabkota')}::text[], ${column('tempat_id')}::uuid[]) o (keluarga_id, individu_id, kode_desa, kode_kabkota, tempat_id)`
}

/** The places that these families, or people with aid of their own, have ever held. */
async function findPlaceIds(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program }: RecordedList,
  holders: readonly string[],
): Promise<string[]> {
  const { rows } = await sql<{ tempat_id: string }>`
    select distinct tempat_id from hak
    where kode_kabkota = ${kode_kabkota} and program = ${program} and keluarga_id = any (${holders}::uuid[])`.execute(
    tx,
  )
  return rows.map(({ tempat_id }) => tempat_id)
}

/** The day on which recorded aid counts for a month. */
export function lastDayOf(periode: string): string {
  return dateOf(lastOf(startOfDate(`${nextPeriode(periode)}-01`)))
}

/**
 * Who receives it at the end of that month, in the shape of an own list's lines: `keluarga_id`, `individu_id`, `kode_desa`,
 * `kode_kabkota`, `nilai_enc`. No answer says who receives for a family, so `candidatesSql` does. Rounds are booked
 * from it. Only `findPlaces` reads it too, for a few holders and a list that has no round.
 */
export function recordedSql(
  { program, periode, kode_kabkota }: RecordedList,
  whose: Whose = {},
): RawBuilder<unknown> {
  const hari = lastDayOf(periode)
  return sql`
    select distinct on (r.kode_kabkota, r.keluarga_id, r.individu_id) coalesce(r.keluarga_id, r.individu_id) as keluarga_id,
      i.individu_id, i.kode_desa, r.kode_kabkota, null::bytea as nilai_enc
    from (${receivesSql({ kode_kabkota, program, hari, ...whose })}) r
    left join ${candidatesSql([], kode_kabkota)} a on a.keluarga_id = r.keluarga_id and a.kode_kabkota = r.kode_kabkota
    join individu i on i.individu_id = ${firstIdSql('r.individu_id', 'a.individu_id')} and i.kode_kabkota = r.kode_kabkota
    where r.status = 'ikut' and ${isListableSql('i')}
    order by r.kode_kabkota, r.keluarga_id, r.individu_id, ${FIRST_PAID}`
}

/** Who has ever held a place in these villages, so that a list is read in parts. */
export async function findInhabitants(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota, program }: RecordedList,
  villages: readonly string[],
): Promise<Whose> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from hak
    where kode_kabkota = ${kode_kabkota} and program = ${program} and kode_desa = any (${villages}::text[])`.execute(
    tx,
  )
  return { keluargaIds: rows.map(({ keluarga_id }) => keluarga_id) }
}

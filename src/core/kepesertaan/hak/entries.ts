import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'

export type StartCause = 'dibuka' | 'ditetapkan' | 'kembali' | 'datang' | 'pecah'
export type ChangeCause = 'beralih' | 'penerima' | 'alamat' | 'nilai'
export type EndCause = 'meninggal' | 'pindah' | 'dikecualikan' | 'bergabung' | 'berhenti'

/** Who holds a place, who is paid for it, where, and how much. */
export interface Terms {
  keluarga_id: string
  individu_id: string
  kode_desa: string
  nilai_enc: Buffer | null
}

/** A row of `hak`. */
export interface Entry extends Terms {
  tempat_id: string
  urutan: number
  berjalan: boolean
  program: string
  periode: string
  sebab: StartCause | ChangeCause | EndCause
  kode_kabkota: string
}

/** A programme's ledger in one month; with `urutan`, as that round froze it. */
export interface Cut {
  kode_kabkota: string
  program: string
  periode: string
  urutan?: number
}

/** A condition on `program`: it is no programme made by form, whose places follow its decrees and no life event. */
export const IS_IN_FILE = sql`program !~ '^D[0-9]{4}([0-9]{6})?_[0-9]{4}_[0-9]{1,3}$'`

/** The newest entry of each place in a cut, also of those that have ended. `tempatIds`: only of these places. */
export function newestEntriesSql(cut: Cut, tempatIds?: readonly string[]): RawBuilder<Entry> {
  return sql<Entry>`
    select distinct on (tempat_id, kode_kabkota) * from hak
    where kode_kabkota = ${cut.kode_kabkota} and program = ${cut.program} and periode <= ${cut.periode}
      ${cut.urutan === undefined ? sql`` : sql`and urutan <= ${cut.urutan}`}
      ${tempatIds === undefined ? sql`` : sql`and tempat_id = any (${tempatIds}::uuid[])`}
    order by tempat_id, kode_kabkota, periode desc, urutan desc`
}

/** The places of a cut: its lines. */
export function placesSql(cut: Cut, tempatIds?: readonly string[]): RawBuilder<Entry> {
  return sql<Entry>`select * from (${newestEntriesSql(cut, tempatIds)}) h where berjalan`
}

/** `placesSql` for one place whose entries are at hand, oldest first. */
export function lineIn(
  history: readonly Entry[],
  { periode, urutan }: { periode: string; urutan?: number | null },
): Entry | undefined {
  const entry = history.findLast((one) => one.periode <= periode && one.urutan <= (urutan ?? Infinity))
  return entry?.berjalan ? entry : undefined
}

/** The lines that a month's list or its last correction has for these families or payees, each place once. */
export async function findMonthsLines(
  { tx }: Pick<Act, 'tx'>,
  cut: Cut,
  ids: readonly string[],
): Promise<Entry[]> {
  const { kode_kabkota, program, periode } = cut
  const places = heldSql({ kode_kabkota, ids }, 'tempat_id', ['hak'], sql`program = ${program}`)
  const { rows } = await sql<Entry>`
    select * from ${byIdsSql('hak', 'tempat_id', places, kode_kabkota)} h
    where program = ${program} and periode <= ${`${periode}.999`} order by periode, urutan`.execute(tx)
  const asked = new Set(ids)
  return [...Map.groupBy(rows, ({ tempat_id }) => tempat_id).values()].flatMap(
    (history) =>
      [`${periode}.999`, periode]
        .map((list) => lineIn(history, { periode: list, urutan: cut.urutan ?? null }))
        .find((line) => line && (asked.has(line.keluarga_id) || asked.has(line.individu_id))) ?? [],
  )
}

/** An array of this column's values in the rows that name these families or payees. */
export function heldSql(
  { ids, kode_kabkota }: { ids: readonly string[]; kode_kabkota: string },
  column: string,
  tables: readonly string[],
  which: RawBuilder<unknown> = sql`true`,
): RawBuilder<unknown> {
  const holders = uuidArray(ids)
  const rows = tables.flatMap((table) =>
    ['keluarga_id', 'individu_id'].map(
      (holder) =>
        sql`select ${sql.ref(column)} from ${byIdsSql(table, holder, holders, kode_kabkota)} t where ${which}`,
    ),
  )
  return sql`array(${sql.join(rows, sql` union `)})`
}

/** Every entry of every place that one of these families has held in a file's programme, oldest first. */
export async function findEntries(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  keluargaIds: readonly string[],
): Promise<Entry[]> {
  const { rows } = await sql<Entry>`
    select h.* from (
      select distinct tempat_id, program, kode_kabkota from hak
      where kode_kabkota = ${kode_kabkota} and keluarga_id = any (${keluargaIds}::uuid[]) and ${IS_IN_FILE}) t
    join hak h on h.tempat_id = t.tempat_id and h.program = t.program and h.kode_kabkota = t.kode_kabkota
    where h.kode_kabkota = ${kode_kabkota}
    order by h.periode, h.urutan, h.program, h.tempat_id`.execute(tx)
  return rows
}

/** A programme serves persons or families. */
export function holderOf(isPersonal: boolean, place: Pick<Terms, 'keluarga_id' | 'individu_id'>): string {
  return isPersonal ? place.individu_id : place.keluarga_id
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { arrayOf } from '../../platform/db/insert-rows.ts'
import { PROGRAM_BANTUAN } from './program-bantuan.ts'
import { nextPeriode } from '../periode/wib.ts'
import { countedSql, isUndecidedSql, isInBundlesSql } from '../penduduk/catatan-bantuan.ts'
import { PASSED_ANSWER, FROM_SPLIT, PASSED_ON } from './passed-on.ts'

/** Whom and which day a question is about. Without ids: everybody in the regency. */
export interface Asked {
  kode_kabkota: string | readonly string[]
  /** YYYY-MM-DD: what was true on this day. By default the newest word counts. */
  hari?: string
  /** Own lists after this month don't count. By default the month of `hari`. */
  periode?: string
  /** As the register had it before this instant. */
  before?: Date | null
  program?: string
  individuIds?: readonly string[]
  /** Own lists are searched by family, so a question about people names their families too. */
  keluargaIds?: readonly string[]
  /** What would hold if these notes were confirmed, or all that wait. No list is made with it. */
  assumed?: readonly string[] | 'waiting'
  /** With 'waiting': not the notes of these files, which may never be decided. */
  heldFiles?: readonly string[]
  /**
   * From `findLists`, for thousands of ids: the planner weighs each id once for each year that it can't rule out. A list that
   * is decided between the two statements is missed, so nothing that decides aid may use it.
   */
  lists?: readonly OwnList[]
}

export type OwnList = Record<'program' | 'periode', string>

/** What holds for one programme and one person or family: one of the two ids is null. */
export interface Receives {
  program: string
  status: 'ikut' | 'berhenti' | 'menolak'
  individu_id: string | null
  keluarga_id: string | null
  sumber: string
  /** Null for a place in health insurance that BPJS has not confirmed yet. */
  tanggal_sumber: string | null
  /** Only from an own list: that list, the member who receives, and their village then. */
  periode: string | null
  penerima_id: string | null
  kode_desa: string | null
  /** Only from a recorded answer. */
  pencatatan_id: string | null
}

const KNOWN: readonly string[] = Object.keys(PROGRAM_BANTUAN)
const PERSONAL = Object.entries(PROGRAM_BANTUAN).flatMap(([kode, { unit }]) =>
  unit === 'individu' ? kode : [],
)
/** What was stored while the clock was ahead comes last, or nothing could correct it. */
const NEWEST_FIRST = sql`coalesce(created_at > jam() + interval '1 day', false), tanggal_sumber desc,
  created_at desc nulls last, kepesertaan_id`
/** Of several words about one holder, that of a party who decides comes first, then the newest. */
const BEST_FIRST = sql`tegas desc, ${NEWEST_FIRST}`

/**
 * Who receives what: one row of `Receives`, with `kode_kabkota`, for each programme and holder. `status = 'ikut'` receives. Those who
 * decide have the word: an own list, the ministry's recorded answer, BPJS; of these the newest. What files, payments and officers say
 * counts only once a second human has confirmed it, and only where none of them has spoken.
 */
export function receivesSql(asked: Asked): RawBuilder<unknown> {
  // `anggota`: a local programme may serve several members of one family. The last `where` tells Citus the region
  // of the tables that callers join. A left join must take a subquery: with a bare table, Citus's server process crashes.
  // The ids stand first, because a sort is quickest when its first key tells the rows apart.
  return sql`
    select program, status, individu_id, keluarga_id, sumber, tanggal_sumber, periode, penerima_id, kode_desa, pencatatan_id,
      kode_kabkota
    from (
      select distinct on (individu_id, keluarga_id, program, anggota, kode_kabkota) *
      from (${wordsSql(asked)} union all ${linesSql(asked)} union all ${insuredSql(asked)}) r
      order by individu_id, keluarga_id, program, anggota, kode_kabkota, ${BEST_FIRST}) r
    where ${within({ kode_kabkota: asked.kode_kabkota }, 'r')}`
}

/** `receivesSql`, ordered by programme. */
export async function findReceives({ tx }: Pick<Act, 'tx'>, asked: Asked): Promise<Receives[]> {
  const { rows } =
    await sql<Receives>`${receivesSql(asked)} order by program, individu_id, keluarga_id`.execute(tx)
  return rows
}

/** The part of `receivesSql` that is no own list: a row of `kepesertaan` for each programme and holder. A new list is made from it. */
export function toldSql(asked: Asked): RawBuilder<unknown> {
  return sql`
    select distinct on (kode_kabkota, program, individu_id, keluarga_id) * from (${factsSql(asked)}) b
    order by kode_kabkota, program, individu_id, keluarga_id, ${BEST_FIRST}`
}

/** Whose newest word is that they don't want a programme, whatever a list says. Rows of `kepesertaan`. */
export function refusesSql(asked: Asked): RawBuilder<unknown> {
  return sql`
    select * from (
      select distinct on (kode_kabkota, program, individu_id, keluarga_id) * from (${factsSql(asked)}) b
      order by kode_kabkota, program, individu_id, keluarga_id, ${NEWEST_FIRST}) b
    where status = 'menolak'`
}

/**
 * Facts after the day `since` that end aid. Rows of `kepesertaan`. In a programme that never had an own list (`everListedSql`),
 * nothing else turns a recipient of that day into none.
 */
export function endingsSql(asked: Asked, since: string): RawBuilder<unknown> {
  return sql`select * from (${factsSql(asked)}) b where status <> 'ikut' and tanggal_sumber > ${since}::date`
}

/** An array of the programmes that have an own list, or had one. */
export function everListedSql(asked: Asked): RawBuilder<unknown> {
  return sql`array(select program from (${newestSql(asked)}) l)`
}

/** The own list that is in force for each programme: `program`, `periode`, when it was decided (`waktu`, `hari`), `kode_kabkota`. */
export function listsSql(asked: Asked): RawBuilder<unknown> {
  const today = sql`to_char(jam() at time zone 'Asia/Jakarta', 'YYYY-MM')`
  // a programme that the regency has taken over has lists of its own, which hold until its last month
  return sql`
    select program, periode, waktu, hari, kode_kabkota from (${newestSql(asked)}) l
    where sampai is null or sampai >= ${asked.periode ?? asked.hari?.slice(0, 7) ?? today}`
}

export async function findLists({ tx }: Pick<Act, 'tx'>, kode_kabkota: string): Promise<OwnList[]> {
  return (await sql<OwnList>`select program, periode from (${listsSql({ kode_kabkota })}) l`.execute(tx)).rows
}

/** Also the last list of a programme that has ended: an old payment must not make somebody its recipient again. */
function newestSql(asked: Asked): RawBuilder<unknown> {
  const month = asked.periode ?? asked.hari?.slice(0, 7)
  return sql`
      select distinct on (kode_kabkota, program) * from (
        ${nationalSql(asked, month)}
        union all
        select program, periode, waktu, hari, kode_kabkota, true, sampai from daftar_daerah d
        where ${within(asked, 'd')} ${knownThen(asked, 'd.waktu')}
          ${month === undefined ? sql`` : sql`and left(periode, 7) <= ${month}`}) l
      order by kode_kabkota, program, is_daerah desc, periode desc`
}

function nationalSql(asked: Asked, month: string | undefined): RawBuilder<unknown> {
  return sql`
    select p.program, p.periode, k.waktu, k.hari, p.kode_kabkota, false as is_daerah, null::text as sampai
    from (
      select distinct on (kode_kabkota) kode_kabkota, periode, waktu, hari from penetapan_kabkota k
      where ${within({ kode_kabkota: asked.kode_kabkota }, 'k')} ${knownThen(asked, 'k.waktu')}
        ${month === undefined ? sql`` : sql`and left(periode, 7) <= ${month}`}
      order by kode_kabkota, periode desc) k
    join penetapan_program p on p.kode_kabkota = k.kode_kabkota and p.periode = k.periode
    where ${within(asked, 'p')}`
}

/** The recorded answer on which the fact `b` rests: its own, or the one from which a life event has passed it on. */
const ANSWER = sql`case when b.pindah_id is not null or b.sumber in (${sql.join([FROM_SPLIT, ...PASSED_ON].map((one) => sql.lit(one)))})
  then b.pencatatan_asal else b.pencatatan_id end`

/** The facts about aid that count, and whose record was not taken back. */
export function factsSql(asked: Asked): RawBuilder<unknown> {
  const { individuIds = [], keluargaIds = [] } = asked
  const whose = sql`and (b.individu_id = any (${arrayOf('uuid', individuIds)}) or b.keluarga_id = any (${arrayOf('uuid', keluargaIds)}))`
  const counted = countedSql(
    assumedSql(asked),
    asked.before,
    within({ kode_kabkota: asked.kode_kabkota }, 'p'),
  )
  return sql`
    select b.*, b.pencatatan_id is not null or b.sumber in ('bpjs', ${sql.lit(PASSED_ANSWER)}) as tegas from ${counted} b
    where ${within(asked, 'b')} and b.program <> 'DTKS' ${isAboutSome(asked) ? whose : sql``}
      ${trueThen(asked, 'b.tanggal_sumber')} ${knownThen(asked, 'b.created_at')}
      and not exists (select from pencatatan_batal x
        where x.pencatatan_id = ${ANSWER} and x.kode_kabkota = b.kode_kabkota ${knownThen(asked, 'x.waktu')})`
}

function assumedSql({ assumed, heldFiles = [] }: Asked): RawBuilder<unknown> {
  if (assumed !== 'waiting') return assumed ? sql`f.catatan_id = any (${assumed}::uuid[])` : sql`false`
  const waits = sql`f.catatan_id is not null and ${isUndecidedSql('f', 'refused')}`
  if (heldFiles.length === 0) return waits
  return sql`${waits} and not ${isInBundlesSql(heldFiles)}`
}

/** An own list also says who does not receive; a place in the ledger holds until it is given back, or the ministry ends it. */
function wordsSql(asked: Asked): RawBuilder<unknown> {
  return sql`
    select b.program, b.status, b.individu_id, b.keluarga_id, b.sumber, b.tanggal_sumber, null::text as periode,
      null::uuid as penerima_id, null::text as kode_desa, null::uuid as anggota, b.pencatatan_id, b.tegas, b.created_at,
      b.kepesertaan_id, b.kode_kabkota
    from (${factsSql(asked)}) b
    left join (${newestSql(asked)}) l on l.program = b.program and l.kode_kabkota = b.kode_kabkota
    left join pbi_tempat t on t.program = b.program and t.individu_id = b.individu_id and t.kode_kabkota = b.kode_kabkota
      ${trueThen(asked, 't.aktif_sejak')}
    where case when b.pencatatan_id is null and b.sumber <> ${sql.lit(PASSED_ANSWER)} then l.program is null and (t.tempat_id is null
        -- a place has no time of day: BPJS's word says whether it came after a recorded stop of the same date
        or b.sumber = 'bpjs' and b.status = 'ikut' and b.tanggal_sumber = t.aktif_sejak)
      else l.program is null or b.tanggal_sumber >= l.hari end`
}

function linesSql(asked: Asked): RawBuilder<unknown> {
  const { individuIds = [], keluargaIds = [] } = asked
  const isPersonal = sql`b.program = any (${PERSONAL}::text[])`
  const whose = sql`${amongListsSql(asked)} and b.keluarga_id = any (${arrayOf('uuid', [...keluargaIds, ...individuIds])})
    and (not ${isPersonal} or b.individu_id = any (${arrayOf('uuid', individuIds)}))`
  // it decides nothing, but the planner weighs each id once for each year's partition that it can't rule out
  const untilMonth = asked.periode === undefined ? sql`` : sql`and b.periode < ${nextPeriode(asked.periode)}`
  return sql`
    select b.program, 'ikut', case when ${isPersonal} then b.individu_id end, case when not ${isPersonal} then b.keluarga_id end,
      'penetapan', l.hari, b.periode, b.individu_id, b.kode_desa, case when b.program <> all (${KNOWN}::text[]) then b.individu_id end,
      null::uuid, true, null::timestamptz, null::uuid, b.kode_kabkota
    from (${listsSql(asked)}) l
    join penetapan_butir b on b.periode = l.periode and b.kode_kabkota = l.kode_kabkota and b.program = l.program
    where ${within(asked, 'b')} and b.nomor is not null ${untilMonth}
      ${isAboutSome(asked) ? whose : inForceSql(asked, 'b')}`
}

function amongListsSql({ lists, individuIds }: Asked): RawBuilder<unknown> {
  if (!lists) return sql``
  const programs = lists
    .map(({ program }) => program)
    .filter((kode) => individuIds || !PERSONAL.includes(kode))
  return sql`and b.periode = any (${[...new Set(lists.map(({ periode }) => periode))]}::text[])
    and b.program = any (${programs}::text[])`
}

/**
 * A condition for all lines of one regency: it names the lists in force, with which the key of `penetapan_butir` begins.
 * A hash join with the lists alone would read the regency's lines of every month.
 */
export function inForceSql(asked: Asked, table: string): RawBuilder<unknown> {
  if (typeof asked.kode_kabkota !== 'string') return sql``
  return sql`and ${sql.ref(`${table}.periode`)} = any (array(select distinct periode from (${listsSql(asked)}) f))`
}

function insuredSql(asked: Asked): RawBuilder<unknown> {
  const { individuIds = [] } = asked
  return sql`
    select t.program, 'ikut', t.individu_id, null::uuid, 'bpjs', t.aktif_sejak, null::text, null::uuid, null::text, null::uuid,
      null::uuid, true, null::timestamptz, null::uuid, t.kode_kabkota
    from pbi_tempat t
    where ${within(asked, 't')} and t.individu_id is not null ${trueThen(asked, 't.aktif_sejak')}
      ${isAboutSome(asked) ? sql`and t.individu_id = any (${arrayOf('uuid', individuIds)})` : sql``}`
}

function isAboutSome({ individuIds, keluargaIds }: Asked): boolean {
  return individuIds !== undefined || keluargaIds !== undefined
}

function trueThen({ hari }: Asked, column: string): RawBuilder<unknown> {
  return hari === undefined ? sql`` : sql`and ${sql.ref(column)} <= ${hari}::date`
}

function knownThen({ before }: Asked, column: string): RawBuilder<unknown> {
  return before ? sql`and ${sql.ref(column)} < ${before}::timestamptz` : sql``
}

function within({ kode_kabkota, program }: Asked, table: string): RawBuilder<unknown> {
  const column = sql.ref(`${table}.kode_kabkota`)
  const region =
    typeof kode_kabkota === 'string'
      ? sql`${column} = ${kode_kabkota}`
      : sql`${column} = any (${kode_kabkota}::text[])`
  return program === undefined ? region : sql`${region} and ${sql.ref(`${table}.program`)} = ${program}`
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { IS_NO_BASELINE } from '../../../core/kepesertaan/hak/rounds.ts'
import { findDeadElsewhere } from '../../../core/kepesertaan/payee/deaths.ts'
import { findDisputed } from '../../../core/penduduk/kematian/bantahan-kematian.ts'
import { unconfirmedNotesSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { dateOf, monthOf } from '../../../core/periode/wib.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'
import { lastDayOf } from '../recorded-places.ts'
import { findComplaints } from './complaints.ts'
import { findPaidElsewhere } from './paid-elsewhere.ts'
import { listPeriods, listSchemes, periodOf, type Scheme } from './scheme.ts'

/** Raise it when the rules of reconciliation change, so that every period is counted again. */
const RULES = 10

/** A programme's periods that must be counted, each with the digest of its sources. */
export interface Stale {
  scheme: Scheme
  sources: Map<string, string>
}

/** The state of one table's rows about some months of a programme. */
interface Source {
  program: string
  periode: string
  months: number | null
  state: string
  /** Of payments: the last day on which one may have been made. */
  hari?: string | null
}

/** The regencies that have anything to reconcile. */
export async function listRegencies({ tx }: Act): Promise<{ kode_kabkota: string }[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`
    select kode_kabkota from putaran union select kode_kabkota from penetapan_program
    union select kode_kabkota from pembayaran_berkas union select kode_kabkota from rekonsiliasi order by 1`.execute(
    tx,
  )
  return rows
}

/**
 * Finds what has changed by a digest of each period's sources, so that no act has to say so, and an earlier release's work is
 * found too. The system asks.
 */
export async function findStale(act: Act, kode_kabkota: string): Promise<Stale[]> {
  const sources = Map.groupBy(
    await withPlan(act, 'onePass', () => readSources(act, kode_kabkota)),
    (one) => one.program,
  )
  if (sources.size === 0) return []
  const people = await withPlan(act, 'onePass', () => readPeople(act, kode_kabkota))
  const { rows } = await sql<{ program: string; periode: string; sumber: string | null; isOpen: boolean }>`
    select program, periode, case when berlaku_sampai is null or berlaku_sampai > ${dateOf(act.now)} then sumber end as sumber,
      (isi ->> 'places')::int > coalesce((isi -> 'states' ->> 'dibayar')::int, 0) + coalesce((isi -> 'states' ->> 'gugur')::int, 0) as "isOpen"
    from rekonsiliasi where kode_kabkota = ${kode_kabkota} and lengkap`.execute(act.tx)
  const stored = Map.groupBy(rows, ({ program }) => program)
  return (await listSchemes(act, kode_kabkota)).flatMap((scheme) => {
    const own = sources.get(scheme.program) ?? []
    const known = new Map(stored.get(scheme.program)?.map((row) => [row.periode, row]))
    const digests = listPeriods(scheme, [...own.flatMap(monthsOf), ...known.keys()])
      .map((periode) => [periode, digestPeriod(scheme, periodOf(scheme, periode), own, people)] as const)
      .filter(([periode, digest]) => !isFresh(known.get(periode), digest))
    return digests.length > 0 ? { scheme, sources: new Map(digests) } : []
  })
}

/** A digest's last group stands for all deaths. A later death changes only a period in which somebody is unpaid. */
const BEFORE_DEATHS = 24

function isFresh(stored: { sumber: string | null; isOpen: boolean } | undefined, digest: string): boolean {
  return stored?.sumber?.startsWith(stored.isOpen ? digest : digest.slice(0, BEFORE_DEATHS)) ?? false
}

/** For an act that counts a programme itself, so that the job need not do it again. */
export async function findSources(act: Act, { kode_kabkota, program }: Scheme): Promise<Stale['sources']> {
  const stale = await withScope(act, SCOPE.reconciliation, () => findStale(act, kode_kabkota))
  return stale.find(({ scheme }) => scheme.program === program)?.sources ?? new Map()
}

function monthsOf({ periode, months }: Source): readonly string[] {
  return listMonthsFrom(monthOf(periode), months ?? 1)
}

const ROUND = 'putaran'

async function readSources(act: Act, kode_kabkota: string): Promise<Source[]> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const rowsOf = (table: string, months: string, state: string, which = 'true'): RawBuilder<unknown> =>
    sql`select program, periode, ${sql.raw(months)}::int as months, concat_ws(' ', ${sql.lit(table)}, count(*), ${sql.raw(state)}) as state,
        ${sql.raw(table === 'pembayaran' ? `max(case when tanggal_ragu = 'kosong' then waktu::date + 1 else tanggal end)` : 'null::date')} as hari
      from ${sql.table(table)} where ${here} and ${sql.raw(which)} group by 1, 2, 3`
  const queries = [
    rowsOf(
      'pembayaran',
      'jumlah_bulan',
      `bit_xor(uuid_hash(pembayaran_id)), bit_xor(uuid_hash(arti_tanda)), count(*) filter (where putusan_susulan <> 'menunggu')`,
    ),
    rowsOf('pembayaran_lepas', '1', 'bit_xor(uuid_hash(lepas_id))'),
    rowsOf('pembayaran_putusan', 'jumlah_bulan', `''`),
    rowsOf(ROUND, '1', 'max(urutan)', IS_NO_BASELINE),
    rowsOf('hak_ralat', '1', `''`),
    rowsOf('hak_putusan', '1', `''`),
    rowsOf('penetapan_program', '1', `''`),
    rowsOf('perintah_serah', '1', `''`),
    rowsOf('anggaran_tahap', '1', 'max(jatuh_tempo)'),
    sql`select distinct program, periode, 1 as months, 'penerima_berkas' as state from penerima_berkas where ${here} and sidik is not null and guna = 'serahkan'`,
    sql`select s.program, s.periode, 1 as months, concat_ws(' ', 'susulan', count(*), count(k.lewat), count(k.berkas_id)) as state
      from susulan s left join susulan_keluar k on k.susulan_id = s.susulan_id and k.kode_kabkota = s.kode_kabkota
      where s.${here} group by 1, 2`,
  ]
  const sources: Source[][] = []
  for (const query of queries) sources.push((await sql<Source>`${query}`.execute(act.tx)).rows)
  const complaints = await findComplaints(act, kode_kabkota)
  const movers = await findPaidElsewhere(act, kode_kabkota)
  return [
    ...sources.flat(),
    ...movers.map((one) => ({ ...one, months: 1, state: `${one.holder_id} ${one.twiceSince === null}` })),
    ...complaints.map((one) => ({ ...one, months: 1, state: `${one.jenis} ${one.waktu.getTime()}` })),
  ]
}

interface People {
  /** Who is sealed. */
  sealed: string
  /** What makes a death count or not, besides its statements: disputes, second officers' answers, merges, and other regencies' records. */
  doubts: string
  /** By the day of the death, how many, and how many statements. */
  deaths: readonly { hari: string; state: string }[]
  /** The same by the day from which a fact about aid holds. */
  facts: readonly { hari: string; program: string; state: string }[]
  /** By local programme: its payees who are dead or gone. */
  lost: ReadonlyMap<string, string>
}

async function readPeople(act: Act, kode_kabkota: string): Promise<People> {
  const { tx } = act
  const { rows: sealed } = await sql<{ state: string }>`
    select concat(bit_xor(uuid_hash(individu_id))) as state from individu
    where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel'`.execute(tx)
  const { rows: deaths } = await sql<People['deaths'][number]>`
    select hari, concat_ws(' ', count(*), sum(words)) as state from (
      select min(coalesce(tanggal_meninggal, hari)) as hari, count(*) as words from kematian_keterangan
      where kode_kabkota = ${kode_kabkota} group by individu_id, kode_kabkota) k
    group by hari order by hari`.execute(tx)
  const { rows: facts } = await sql<People['facts'][number]>`
    select f.program, f.tanggal_sumber as hari, concat_ws(' ', count(*), count(p.catatan_id), count(x.pencatatan_id)) as state
    from kepesertaan f
    left join catatan_putusan p on p.catatan_id = f.catatan_id and p.kode_kabkota = f.kode_kabkota
    left join pencatatan_batal x on x.pencatatan_id = f.pencatatan_id and x.kode_kabkota = f.kode_kabkota
    where f.kode_kabkota = ${kode_kabkota} group by 1, 2 order by 1, 2`.execute(tx)
  const { rows: lost } = await sql<{ program: string; state: string }>`
    select h.program, concat_ws(' ', count(*), count(i.kematian_id), sum(uuid_hash(i.individu_id))) as state from anggaran a
    join hak h on h.program = a.program and h.kode_kabkota = a.kode_kabkota
    join individu i on i.individu_id = h.individu_id and i.kode_kabkota = h.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota}
      and (i.status_hidup <> 'hidup' or i.digabung_ke is not null or i.kode_desa <> a.kode_desa) group by 1`.execute(
    tx,
  )
  return {
    sealed: sealed[0]?.state ?? '',
    doubts: await readDoubts(act, kode_kabkota),
    deaths,
    facts,
    lost: new Map(lost.map((row) => [row.program, row.state])),
  }
}

async function readDoubts(act: Act, kode_kabkota: string): Promise<string> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const { rows } = await sql<{ id: string }>`
    select individu_id as id from individu where ${here} and digabung_ke in (select individu_id from kematian where ${here})
    union all select k.kematian_id from kematian k join individu i on i.individu_id = k.individu_id and i.kode_kabkota = k.kode_kabkota
      where k.${here} and i.kematian_id is distinct from k.kematian_id
    union all select catatan_id from (${unconfirmedNotesSql(kode_kabkota, ['hidup'])}) c`.execute(act.tx)
  const disputed = await findDisputed(act, kode_kabkota)
  const movers = await findDeadElsewhere(act, { kode_kabkota })
  return uuidFrom([...rows.map(({ id }) => id), ...disputed, ...movers.keys()].toSorted().join())
}

function digestPeriod(
  scheme: Scheme,
  months: readonly string[],
  sources: readonly Source[],
  people: People,
): string {
  const last = months.at(-1) ?? ''
  const own = sources.filter((one) => monthsOf(one).some((month) => months.includes(month)))
  const rounds = sources.filter(({ state }) => state.startsWith(`${ROUND} `))
  // an earlier month's entries hold on, and a later round turns a month without a list into arrears
  const before = rounds.filter(({ periode }) => monthOf(periode) <= last)
  const isFollowed = own.every((one) => !rounds.includes(one)) && before.length < rounds.length
  const paid =
    own
      .flatMap(({ hari }) => hari ?? [])
      .toSorted()
      .at(-1) ?? ''
  const states = [
    ...[...own, ...before].map(({ periode, state }) => `${periode} ${state}`).toSorted(),
    ...people.deaths.filter(({ hari }) => hari < paid || hari <= lastDayOf(last)).map(({ state }) => state),
    ...people.facts
      .filter((one) => one.program === scheme.program && one.hari <= lastDayOf(last))
      .map(({ state }) => state),
  ]
  const digest = uuidFrom(
    String(RULES),
    String(isFollowed),
    people.sealed,
    people.doubts,
    people.lost.get(scheme.program) ?? '',
    states.join(),
  )
  const deaths = uuidFrom('deaths', people.deaths.map(({ hari, state }) => `${hari} ${state}`).join())
  return digest.slice(0, BEFORE_DEATHS) + deaths.slice(BEFORE_DEATHS)
}

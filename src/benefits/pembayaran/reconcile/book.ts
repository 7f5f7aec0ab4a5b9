import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign, type Sign } from '../../../platform/audit/ledger.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { findTahap } from '../../../core/kepesertaan/anggaran.ts'
import { addPeriode, dateOf, endOfDate, monthOf, startOfDate } from '../../../core/periode/wib.ts'
import { MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { countedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { lastDayOf } from '../recorded-places.ts'
import { findMoversDue } from '../perintah/movers-due.ts'
import { type Complaint, findComplaints } from './complaints.ts'
import type { Resolution } from './line.ts'
import { listPeriods, periodOf, type Scheme } from './scheme.ts'
import { openTexts } from '../../../core/kepesertaan/payment-texts.ts'
import { findRecorders, type Recorder } from './recorders.ts'
import { findHandovers, type Handovers } from './handovers.ts'
import { findPaidElsewhere, type PaidElsewhere } from './paid-elsewhere.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { findMoveRegencies } from '../../../records/individu/public.ts'

/** What holds for all lines of some periods of a programme. It is read once, and then serves any number of batches. */
export interface Book {
  scheme: Scheme
  periods: readonly Period[]
  today: string
  /** The level of each person and family that some role does not see. */
  hidden: ReadonlyMap<string, number>
  /** By `temuan_id`, or for all of a kind by `${periode} ${jenis}`; oldest first. */
  resolutions: ReadonlyMap<string, readonly Resolution[]>
  /** By holder. */
  complaints: ReadonlyMap<string, readonly Complaint[]>
  /** By `berkas_id`. Empty without a complaint. */
  recorders: ReadonlyMap<string, Recorder>
  /** At least all who are dead. */
  doubted: ReadonlySet<string>
  /** Which of the periods' months have arrears, and whether any row counts for nobody: most have neither. */
  arrearsOf: readonly string[]
  hasUnmatched: boolean
  /** By period: `findMoversDue`. */
  moversDue: ReadonlyMap<string, ReadonlyMap<string, boolean>>
  /** By `${periode} ${holder_id}`. A decided period has none: its lists say which regency owes it. */
  paidElsewhere: ReadonlyMap<string, PaidElsewhere>
  /** By period. */
  handovers: ReadonlyMap<string, Handovers>
  sign: Sign
}

export interface Period {
  periode: string
  months: readonly string[]
  /** Who says what is owed: the ledger; the ledger of recorded aid, which a later answer may outdate; or no round. */
  ledger: 'decided' | 'recorded' | null
  opened: Date
  /** By then its payments should be reported. */
  due: Date
  /** Some payment of it is reported, or a list went out and `due` has passed: a line without a report is a finding. */
  isAwaited: boolean
  /** A list went out, so `isAwaited` comes with `due`. */
  isSent: boolean
  /** False where only a protected person's report makes it a period at all: outside roles then have none. */
  isSeen: boolean
  /** False for a time of which the register has no list and no word about who receives: nobody can be called not owed. */
  isKnown: boolean
  /** It has no new report, and either no round or payments that an earlier release stored. */
  isOld: boolean
  /** As this reader may know it. */
  closed: Date | null
  closings: Record<'byOfficer' | 'inside' | 'outside', Date | null>
}

/** A bank has until the end of the month after a period. */
const REPORTED_WITHIN_MONTHS = 1

/** For the periods that these months touch. */
export function openBook(act: Act, scheme: Scheme, months: Iterable<string>): Promise<Book> {
  return withScope(act, SCOPE.reconciliation, async () => {
    const hidden = await findHidden(act, scheme)
    const firsts = listPeriods(scheme, months)
    const resolutions = await findResolutions(act, scheme, firsts)
    const history = { rounds: await findRounds(act, scheme), sent: await findSent(act, scheme), resolutions }
    const periods: Period[] = []
    const handovers = new Map<string, Handovers>()
    for (const periode of firsts) {
      const reported = await findReported(act, scheme, periodOf(scheme, periode), hidden)
      const period = describePeriod(act, scheme, periode, { ...history, ...reported })
      periods.push(period)
      handovers.set(periode, await findHandovers(act, scheme, period, reported.hasPayment))
    }
    const complaints = await findComplaints(act, scheme.kode_kabkota, scheme.program)
    return {
      scheme,
      periods,
      today: dateOf(act.now),
      hidden,
      resolutions: Map.groupBy(resolutions, (one) => one.temuan_id ?? `${one.periode} ${one.jenis}`),
      complaints: Map.groupBy(complaints, ({ holder_id }) => holder_id),
      recorders: complaints.length > 0 ? await findRecorders(act, scheme.kode_kabkota) : new Map(),
      ...(await findRare(act, scheme, periods)),
      moversDue: await findMovers(act, scheme, periods),
      paidElsewhere: await findMoversPaid(act, scheme, periods),
      handovers,
      sign: createSign(act.keystore),
    }
  })
}

/** An answer for all of a kind may name many findings, so only those of these periods are read. */
async function findResolutions(
  { tx, keystore }: Act,
  { kode_kabkota, program }: Scheme,
  periods: readonly string[],
): Promise<Resolution[]> {
  const { rows } = await sql<Omit<Resolution, 'meliputi'> & { meliputi: string | null }>`
    select temuan_id, periode, jumlah_bulan, jenis, hasil, keterangan, meliputi, sampai, waktu, putusan_id, keterangan_enc,
      lengkap, petugas_pertama, petugas_id
    from pembayaran_putusan
    where kode_kabkota = ${kode_kabkota} and program = ${program}
      and (temuan_id is not null or periode = any (${periods}::text[])) order by waktu, putusan_id`.execute(
    tx,
  )
  return openTexts({ keystore }, 'pembayaran_putusan', rows).map((row) => ({
    ...row,
    meliputi: row.meliputi === null ? null : new Set(row.meliputi.split(' ')),
  }))
}

/** Rows that this transaction has written get their level only at its end, so the people's own is read. */
async function findHidden(
  { tx }: Act,
  { kode_kabkota, program, anggaran }: Scheme,
): Promise<Map<string, number>> {
  // to a village, who has moved within the regency must look as a sealed person does
  const left = sql`union all select individu_id, 1 from individu where kode_kabkota = ${kode_kabkota} and kode_desa <> ${anggaran?.kode_desa}
    and individu_id = any (array(select individu_id from hak where kode_kabkota = ${kode_kabkota} and program = ${program}))`
  const { rows: people } = await sql<{ id: string; segel: number }>`
    select individu_id as id, 1 as segel from individu where kode_kabkota = ${kode_kabkota} and pindah_id is not null
    union all select individu_id, 2 from individu where kode_kabkota = ${kode_kabkota} and protection_level = 'tersegel'
    ${anggaran?.kode_desa ? left : sql``} order by segel`.execute(tx)
  if (people.length === 0) return new Map()
  const { rows: families } = await sql<{ id: string; segel: number }>`
    select k.keluarga_id as id, k.segel from anggota_keluarga a
    join keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota
    where a.kode_kabkota = ${kode_kabkota} and a.individu_id = any (${people.map(({ id }) => id)}::uuid[]) and k.segel > 0`.execute(
    tx,
  )
  return new Map([...people, ...families].map(({ id, segel }) => [id, segel]))
}

/** What few lines have, so that a batch need not ask for it. */
async function findRare(
  { tx }: Act,
  { kode_kabkota, program }: Scheme,
  periods: readonly Period[],
): Promise<Pick<Book, 'doubted' | 'arrearsOf' | 'hasUnmatched'>> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const own = sql`${here} and program = ${program} and periode = any (${periods.flatMap(({ months }) => months)}::text[])`
  const { rows: doubted } = await sql<{ individu_id: string }>`
    select individu_id from kematian where ${here}
    union all select individu_id from individu where ${here} and digabung_ke is not null
    union all select individu_id from individu where ${here} and pindah_id is not null`.execute(tx)
  const arrears = await sql<{ periode: string }>`select distinct periode from susulan where ${own}`.execute(
    tx,
  )
  const unmatched = await sql`select lepas_id from pembayaran_lepas where ${own} limit 1`.execute(tx)
  return {
    doubted: new Set(doubted.map(({ individu_id }) => individu_id)),
    arrearsOf: arrears.rows.map(({ periode }) => periode),
    hasUnmatched: unmatched.rows.length > 0,
  }
}

/** A quarter or year is paid by the regency whose list went out first. */
async function findMovers(
  act: Act,
  { kode_kabkota, program, anggaran }: Scheme,
  periods: readonly Period[],
): Promise<Book['moversDue']> {
  const due = new Map<string, Map<string, boolean>>()
  const long = anggaran ? [] : periods.filter(({ months, ledger }) => months.length > 1 && ledger)
  if (long.length === 0) return due
  const rows = await findMoveRegencies(act, kode_kabkota)
  await withScope(act, SCOPE.alsoRegencies(rows.map(({ kode }) => kode)), async () => {
    for (const { periode } of rows.length > 0 ? long : [])
      due.set(periode, await findMoversDue(act, { kode_kabkota, program, periode }))
  })
  return due
}

async function findMoversPaid(
  act: Act,
  { kode_kabkota, program, anggaran }: Scheme,
  periods: readonly Period[],
): Promise<Book['paidElsewhere']> {
  const open = periods.flatMap(({ periode, ledger }) => (ledger === 'decided' ? [] : periode))
  if (anggaran || open.length === 0) return new Map()
  const found = (await findPaidElsewhere(act, kode_kabkota, { program, periods: open })).filter((one) =>
    open.includes(one.periode),
  )
  return new Map(found.map((one) => [`${one.periode} ${one.holder_id}`, one]))
}

interface Round {
  periode: string
  tercatat: boolean
  waktu: Date
  jatuh_tempo?: string
}

async function findRounds(act: Act, { kode_kabkota, program, anggaran }: Scheme): Promise<Round[]> {
  if (anggaran) return (await findTahap(act, anggaran)).map((one) => ({ ...one, tercatat: false }))
  const { rows } = await sql<Round>`select periode, tercatat, waktu from putaran
    where kode_kabkota = ${kode_kabkota} and program = ${program} order by urutan`.execute(act.tx)
  return rows.map((row) => ({ ...row, periode: monthOf(row.periode) }))
}

/** The months whose list somebody has downloaded whole. */
async function findSent({ tx }: Act, { kode_kabkota, program, anggaran }: Scheme): Promise<string[]> {
  if (anggaran) return []
  const { rows } = await sql<{ periode: string }>`select distinct periode from penerima_berkas
    where kode_kabkota = ${kode_kabkota} and program = ${program} and sidik is not null and guna = 'serahkan'`.execute(
    tx,
  )
  return rows.map(({ periode }) => monthOf(periode))
}

interface Reported {
  hasPayment: boolean
  hasNewReport: boolean
  hasWord: boolean
  /** It has a list of its own, or a report about somebody who is not sealed. */
  isSeen: boolean
}

/** A report about a hidden person alone makes nobody else unreported, which would tell of her. */
async function findReported(
  { tx }: Act,
  { kode_kabkota, program, anggaran }: Scheme,
  months: readonly string[],
  hidden: Book['hidden'],
): Promise<Reported> {
  const [first = '', last = first] = [months[0], months.at(-1)]
  const sealed = anggaran?.kode_desa ? [] : [...hidden].flatMap(([id, segel]) => (segel > 1 ? id : []))
  const spans = Array.from({ length: MONTHS_IN.tahun - 1 }, (_, back) => addPeriode(first, -back - 1))
  const touching = sql`select from pembayaran where kode_kabkota = ${kode_kabkota} and program = ${program}
    and periode between ${spans.at(-1)} and ${last}
    and (periode >= ${first} or jumlah_bulan > 1 and jumlah_bulan > array_position(${spans}::text[], periode))`
  const isSeen = sql`coalesce(individu_id, keluarga_id) <> all (${sealed}::uuid[])`
  const has = async (which: unknown): Promise<boolean> =>
    (await sql`${touching} and ${which} order by periode desc limit 1`.execute(tx)).rows.length > 0
  const own = sql`kode_kabkota = ${kode_kabkota} and program = ${program}`
  const { rows: words } = anggaran
    ? { rows: [true] }
    : await sql`select program from penetapan_program where ${own} and left(periode, 7) <= ${last}
    union all select program from ${countedSql()} b where ${own} and tanggal_sumber <= ${lastDayOf(last)}::date and ${isSeen}
    limit 1`.execute(tx)
  const { rows: lists } = await sql`select program from penetapan_program
    where ${own} and left(periode, 7) = any (${months}::text[]) limit 1`.execute(tx)
  const hasPayment = await has(sql`keadaan = 'dibayar' and ${isSeen}`)
  return {
    hasWord: words.length > 0,
    isSeen: hasPayment || lists.length > 0 || (await has(isSeen)),
    hasPayment,
    hasNewReport: await has(sql`baris is not null and ${isSeen}`),
  }
}

interface History extends Reported {
  rounds: readonly Round[]
  sent: readonly string[]
  resolutions: readonly Resolution[]
}

function describePeriod({ now, actor }: Act, scheme: Scheme, periode: string, history: History): Period {
  const { rounds, sent, resolutions, hasPayment, hasNewReport, hasWord, isSeen } = history
  const months = periodOf(scheme, periode)
  const own = rounds.filter((one) => months.includes(one.periode))
  const decided = scheme.anggaran ? [] : rounds.filter(({ tercatat }) => !tercatat)
  // a month that nobody decided is owed by the arrears of the next list
  const isSkipped =
    decided.some((one) => one.periode < periode) && decided.some((one) => one.periode > periode)
  const isRecorded = own.some(({ tercatat }) => tercatat)
  const ledger = own.length > 0 || isSkipped ? (isRecorded ? 'recorded' : 'decided') : null
  const due = own[0]?.jatuh_tempo
    ? endOfDate(own[0].jatuh_tempo)
    : startOfDate(`${addPeriode(months.at(-1) ?? periode, REPORTED_WITHIN_MONTHS + 1)}-01`)
  const begins = startOfDate(`${periode}-01`)
  const isSent = own.length > 0 && (scheme.anggaran !== null || sent.some((month) => months.includes(month)))
  const isAwaited = (hasPayment && (ledger !== null || begins <= now)) || (isSent && due <= now)
  const closings = findClosings(resolutions, periode, isAwaited)
  return {
    periode,
    months,
    ledger,
    opened: own[0]?.waktu ?? begins,
    due,
    isAwaited,
    isSent,
    isSeen: ledger !== null || isSeen,
    isKnown: ledger !== null || hasWord,
    isOld: !hasNewReport && (ledger === null || (hasPayment && !scheme.anggaran)),
    closed: seesProtected(actor) ? closings.inside : closings.outside,
    closings,
  }
}

/** A round whose payments were all reversed has no finding to open it again, so its own closing lapses. */
function findClosings(all: readonly Resolution[], periode: string, isAwaited: boolean): Period['closings'] {
  const own = all.filter((one) => one.hasil === 'ditutup' && one.periode === periode)
  const timeOf = (lengkap: boolean | null): Date | null =>
    own.find((one) => one.lengkap === lengkap)?.waktu ?? null
  const byOfficer = timeOf(null)
  if (byOfficer || !isAwaited) return { byOfficer, inside: byOfficer, outside: byOfficer }
  return { byOfficer, inside: timeOf(true), outside: timeOf(false) }
}

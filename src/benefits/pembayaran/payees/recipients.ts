import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { findCards } from './place-cards.ts'
import { countedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { findFaktaPenerima } from '../../../core/penduduk/identitas-penerima.ts'
import { isCorrection, monthOf, nextPeriode, periodeOf, previousPeriode } from '../../../core/periode/wib.ts'
import { NATIONAL_PROGRAMS } from '../../program/daerah.ts'
import type { Program } from '../../program/program.ts'
import { readDecided } from '../../program/publish/published-store.ts'
import type { Mark } from '../list/mark.ts'
import { findInhabitants, findRecordedLines, replaceLines } from '../recorded-places.ts'
import type { Entry } from '../../../core/kepesertaan/hak/entries.ts'
import { openAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import type { Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { type HandoverCells, handoverOf } from '../handover.ts'
import type { Withheld } from '../withhold.ts'
import { type ArrearsList, isArrearsList } from '../susulan/susulan-store.ts'
import { findArrearsWritten, countArrears } from '../susulan/arrears-list.ts'
import { findInstalments } from '../../penetapan/owed/period-price.ts'
import { listPeriod, MONTHS_IN } from '../../penetapan/owed/owed-months.ts'
import type { DueLine } from '../perintah/place-orders.ts'
import { showAddress } from './shown-address.ts'
import { keepToReach, requireRegions } from '../../../platform/db/reach.ts'
import type { Deferred } from '../outage/deferred.ts'
import { findFlatRises } from './flat-rises.ts'

/** Which list: who gets a programme in a decided month, or by its correction, in a region. `perubahan`: only what differs from the list before. */
export interface ListAsk {
  program: string
  periode: string
  /** 0, 2, 4, 6 or 10 digits. */
  wilayah: string
  /** `dilindungi`: the places that the head pays (held-places.ts), which are on neither of the other lists. */
  isi_daftar: 'semua' | 'perubahan' | 'dilindungi' | ArrearsList
}

/** One line of a list: who receives, and what changed since the last month. */
export interface Recipient extends HandoverCells {
  acuan: string
  perubahan: 'baru' | 'tetap' | 'berubah' | 'berakhir'
  program: string
  /** The month of the aid; of what has ended, the first one without it. */
  periode: string
  kode_desa: string
  nik: string | null
  no_kk: string | null
  nama_lengkap: string
  alamat: string | null
  /** Rupiah, for the time that `per` names. */
  jumlah: number | null
  per: string
  /** Of a programme by components: rupiah to pay once for the whole quarter or year, the same on each of its lists. 0 where its order is not this row's. */
  jumlah_tahap: number | null
  /** On the head's list and for arrears, where another list had the place's month: which one, and the amount in place of `jumlah`. */
  sudah_keluar: string | null
  jumlah_sudah_keluar: number | null
  /** Only in a file that is not for payment. */
  peringatan: string | null
}

/** A line to be paid, with its holder and the amount in its list's unit. */
export interface ListedLine extends DueLine {
  id: string
  jumlah: number | null
}

type Cells = Pick<
  Recipient,
  'jumlah' | 'jumlah_tahap' | 'sudah_keluar' | 'jumlah_sudah_keluar' | 'cara_terima'
>

/** The cells that a line's earlier order changes. `isNews`: a list of changes must have the row. */
export type Overrides = Map<DueLine, Partial<Cells> & { isNews?: true }>

interface Reading {
  mark: Mark
  split: Split
  /** Gets each batch once its rows can be made, and before they leave. */
  order: (lines: readonly ListedLine[]) => Promise<Overrides>
}

/** How a month is divided between the bank and the head, by the ids of places. A sealed payee's place is the head's in any case. */
export interface Split {
  held: readonly string[]
  /** The head's or withheld in the month before, and so new to a bank. */
  returned: ReadonlySet<string>
  /** Neither pays these. */
  withheld: ReadonlyMap<string, Withheld>
  /** By payee; and those whose handover has changed. */
  kuasa: ReadonlyMap<string, Kuasa>
  rearranged: ReadonlySet<string>
}

export const BY_SEALING: Split = {
  held: [],
  returned: new Set(),
  withheld: new Map(),
  kuasa: new Map(),
  rearranged: new Set(),
}

export type RunAct = <T>(fn: (act: Act) => Promise<T>) => Promise<T>

/** A regency that has this list, and the one before. */
export interface Written {
  kode_kabkota: string
  periode_lalu: string | null
  /** The ministry decides it elsewhere: the list is what was recorded. */
  isRecorded?: true
  /** The rounds of a recorded list and of the month before, once its download has booked them. */
  urutan?: number
  urutan_lalu?: number
  /** By holder: what the receiver of changes has in place of that month's line. */
  stale?: ReadonlyMap<string, Entry | undefined>
  /** Once its download has begun. */
  deferred?: Deferred
}

/** The regencies of the region that have this list, in order. It fails if one is lost: a file never lacks a regency. */
export async function findWritten(act: Act, ask: ListAsk): Promise<Written[]> {
  await requireRegions(act.tx, [ask.wilayah])
  await keepToReach(act.tx)
  const { rows } = await sql<Written>`
    select kode_kabkota, periode_lalu from penetapan_program
    where program = ${ask.program} and periode = ${ask.periode}
      and starts_with(kode_kabkota, ${ask.wilayah.slice(0, 4)}) order by kode_kabkota`.execute(act.tx)
  const written = rows.length > 0 ? rows : await findRecorded(act, ask)
  return isArrearsList(ask.isi_daftar) ? findArrearsWritten(act, ask, written) : written
}

async function findRecorded(
  { tx, luar, now }: Act,
  { program, periode, wilayah }: ListAsk,
): Promise<Written[]> {
  const isMonth = !isCorrection(periode) && periode <= periodeOf(now)
  if (!luar.includes('kementerian') || !NATIONAL_PROGRAMS.includes(program) || !isMonth) return []
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from ${countedSql()} b
    where program = ${program} and tanggal_sumber < ${`${nextPeriode(periode)}-01`}::date
      and starts_with(kode_kabkota, ${wilayah.slice(0, 4)}) order by kode_kabkota`.execute(tx)
  return rows.map(({ kode_kabkota }) => ({
    kode_kabkota,
    periode_lalu: previousPeriode(periode),
    isRecorded: true,
  }))
}

/** People who are read and opened at once, about so many. */
const BATCH = 1000

/**
 * The list in batches, village by village; memory use does not grow with it. Within a village the rows stand in the order of their
 * references, so that a list without them still says whose it was. Protected people have a list of their own.
 */
export async function* readRecipients(
  run: RunAct,
  ask: ListAsk,
  written: readonly Written[],
  reading: Reading,
): AsyncGenerator<Recipient[]> {
  for await (const { wanted, villages } of walkVillages(run, ask, written, reading.split)) {
    const rows = await readVillages(run, wanted, villages, reading)
    yield rows.toSorted((a, b) => order(a.kode_desa, b.kode_desa) || order(a.acuan, b.acuan))
  }
}

/** Has the list more rows than this? It is read only when the counts of its villages leave a doubt, and only that far. */
export async function isLongerThan(
  act: Act,
  ask: ListAsk,
  written: readonly Written[],
  most: number,
): Promise<boolean> {
  if (isArrearsList(ask.isi_daftar)) return (await countArrears(act, ask, written)) > most
  let bothMonths = 0
  for (const regency of written) {
    for (const { jumlah } of await countVillages(act, ask, regency)) bothMonths += jumlah
    if (bothMonths > most) break
  }
  if (bothMonths <= most) return false
  let rows = 0
  for await (const { wanted, villages } of walkVillages((fn) => fn(act), ask, written, BY_SEALING)) {
    rows += (await findListed(act, wanted, villages)).filter((one) => isShown(ask, one)).length
    if (rows > most) return true
  }
  return false
}

async function* walkVillages(
  run: RunAct,
  ask: ListAsk,
  written: readonly Written[],
  split: Split,
): AsyncGenerator<{ wanted: Wanted; villages: string[] }> {
  for (const regency of written) {
    const findProgram = async (periode: string) =>
      (await run((act) => readDecided(act, { ...regency, periode }))).find(
        (one) => one.program === ask.program,
      )
    const program = await findProgram(ask.periode)
    if (!program) continue
    const before = regency.periode_lalu === null ? undefined : await findProgram(regency.periode_lalu)
    const isRepriced = before?.file.jumlah?.nilai !== program.file.jumlah?.nilai
    const counted = await run((act) => countVillages(act, ask, regency))
    for (const villages of groupVillages(counted))
      yield { wanted: { ask, regency, program, isRepriced, split }, villages }
  }
}

const order = (a: string, b: string) => (a < b ? -1 : Number(a > b))

interface Village {
  kode_desa: string
  jumlah: number
}

/** The lines of a recorded list and of the month before, by month. */
async function findRecordedMonths(
  act: Act,
  { program, periode }: ListAsk,
  regency: Written,
  villages?: readonly string[],
): Promise<Map<string | null, RawBuilder<unknown>>> {
  const list = { ...regency, program, periode }
  const before = { ...list, periode: previousPeriode(periode), urutan: regency.urutan_lalu }
  const whose = villages && (await findInhabitants(act, list, villages))
  return new Map([
    [periode, replaceLines(await findRecordedLines(act, list, whose), regency.deferred?.unbooked)],
    [before.periode, replaceLines(await findRecordedLines(act, before, whose), regency.stale)],
  ])
}

async function countVillages(act: Act, ask: ListAsk, regency: Written): Promise<Village[]> {
  const { kode_kabkota, periode_lalu, isRecorded } = regency
  const { program } = ask
  const months = [ask.periode, periode_lalu ?? '']
  const places = isRecorded
    ? sql.join([...(await findRecordedMonths(act, ask, regency)).values()], sql` union all `)
    : sql`select kode_desa from penetapan_butir
      where kode_kabkota = ${kode_kabkota} and program = ${program} and periode in (${sql.join(months)}) and nomor is not null`
  const { rows } = await sql<Village>`
    select kode_desa, count(*)::int as jumlah from (${places}) b where starts_with(kode_desa, ${ask.wilayah})
    group by kode_desa order by kode_desa`.execute(act.tx)
  return rows
}

function* groupVillages(villages: readonly Village[]): Generator<string[]> {
  let own: string[] = []
  let sum = 0
  for (const { kode_desa, jumlah } of villages) {
    own.push(kode_desa)
    sum += jumlah
    if (sum < BATCH) continue
    yield own
    own = []
    sum = 0
  }
  if (own.length > 0) yield own
}

interface Line {
  /** The id of the place. */
  id: string
  keluarga_id: string
  individu_id: string
  kode_desa: string
  nilai_enc: Buffer | null
  /** The same place in the month before; all null: there was none. */
  individu_lalu: string | null
  desa_lalu: string | null
  nilai_lalu: Buffer | null
  isEnded: boolean
}

interface Wanted {
  ask: ListAsk
  regency: Written
  program: Program
  /** Everybody gets another amount than in the month before. */
  isRepriced: boolean
  split: Split
}

async function findListed(act: Act, wanted: Wanted, villages: readonly string[]) {
  const { ask, regency } = wanted
  const recorded = regency.isRecorded && (await findRecordedMonths(act, ask, regency, villages))
  const read = (): Promise<Line[]> =>
    findLines(act, wanted, sql`and b.kode_desa = any (${villages}::text[])`, recorded)
  // a round that was just booked has no statistics, and a nested loop would read one month for each line of the other
  const lines = await (regency.urutan === undefined ? read() : withPlan(act, 'hashJoins', read))
  return lines
    .flatMap((line) => endWithheld(wanted.split, line))
    .map((line) => ({ line, perubahan: changeOf(act, wanted, line) }))
}

function isShown({ isi_daftar }: ListAsk, { perubahan }: Pick<Recipient, 'perubahan'>): boolean {
  return isi_daftar !== 'perubahan' || perubahan !== 'tetap'
}

/** A withheld place ends, so that a bank with a standing list stops. One that no bank knows is left out. */
function endWithheld({ withheld }: Split, line: Line): Line[] {
  const one = withheld.get(line.id)
  if (!one) return [line]
  return line.individu_lalu === null && !one.isCarried ? [] : [{ ...line, isEnded: true }]
}

type Priced = Line & ListedLine & Pick<Recipient, 'perubahan' | 'jumlah_tahap'>

/** A list of changes also orders its unchanged lines: its receiver goes on paying them. */
async function readVillages(
  run: RunAct,
  wanted: Wanted,
  villages: readonly string[],
  { mark, order: handOver }: Reading,
): Promise<Recipient[]> {
  const { ask } = wanted
  const { lines, rows } = await run(async (act) => {
    const priced = await priceLines(act, wanted, villages)
    const shown = priced.filter((line) => isShown(ask, line))
    return { lines: priced, rows: await nameLines(act, wanted, shown, mark) }
  })
  const overrides = await handOver(
    lines.filter((line) => !line.isEnded && (rows.has(line) || !isShown(ask, line))),
  )
  const news = lines.filter((line) => !rows.has(line) && overrides.get(line)?.isNews)
  for (const [line, row] of news.length > 0 ? await run((act) => nameLines(act, wanted, news, mark)) : [])
    rows.set(line, { ...row, perubahan: 'berubah' })
  return [...rows].map(([line, row]) => Object.assign(row, overrides.get(line)))
}

async function priceLines(act: Act, wanted: Wanted, villages: readonly string[]): Promise<Priced[]> {
  const { ask, program, regency } = wanted
  const listed = await findListed(act, wanted, villages)
  const lines = listed.map(({ line }) => line)
  const instalmentOf = await findInstalments(act, { ...ask, ...regency }, program, lines)
  const riseOf = await findFlatRises(act, { ...ask, ...regency }, lines)
  const share = listPeriod(ask.program, monthOf(ask.periode)).length / MONTHS_IN[perOf(program)]
  return listed.map(({ line, perubahan }) => {
    const { nilai_enc, isEnded } = line
    const full = nilai_enc ? openWorth(act, wanted, line, nilai_enc) : (program.file.jumlah?.nilai ?? null)
    const jumlah = isEnded ? null : full && Math.max(full - riseOf(line), 0)
    const jumlah_tahap = jumlah === null ? null : instalmentOf(line.id, jumlah)
    const rupiah = jumlah_tahap ?? (jumlah && Math.round(jumlah * share))
    return Object.assign(line, { perubahan, jumlah, jumlah_tahap, rupiah })
  })
}

function perOf({ komponen, file }: Program): keyof typeof MONTHS_IN {
  return komponen.length > 0 ? 'tahun' : (file.jumlah?.per ?? 'tahun')
}

/** Without those whom the session can't name. */
async function nameLines(
  act: Act,
  { ask, program, split }: Wanted,
  lines: readonly Priced[],
  mark: Mark,
): Promise<Map<Priced, Recipient>> {
  const ids = lines.map(({ individu_id }) => individu_id)
  const facts = await findFaktaPenerima(act, ids)
  const cardOf = await findCards(act, lines)
  const rows = new Map<Priced, Recipient>()
  for (const line of lines) {
    const { individu_id, keluarga_id, kode_desa, isEnded } = line
    const fakta = facts.get(individu_id)
    if (!fakta) continue
    const isReplaced = isEnded && ask.isi_daftar === 'perubahan' && split.held.includes(line.id)
    const withheld = isReplaced ? undefined : split.withheld.get(line.id)
    rows.set(line, {
      acuan: program.isPersonal
        ? mark.acuanOf('individu', individu_id)
        : mark.acuanOf('keluarga', keluarga_id),
      perubahan: line.perubahan,
      program: program.program,
      periode: monthFor(ask, isEnded, withheld),
      // a protected person is never called back to the village that she has fled
      kode_desa: ask.isi_daftar === 'dilindungi' ? fakta.kode_desa : kode_desa,
      nik: fakta.nik,
      no_kk: cardOf(line),
      nama_lengkap: fakta.nama_lengkap,
      alamat: showAddress(act, fakta),
      jumlah: line.jumlah,
      per: perOf(program),
      jumlah_tahap: line.jumlah_tahap,
      sudah_keluar: null,
      jumlah_sudah_keluar: null,
      peringatan: null,
      ...handoverOf(isEnded ? undefined : split.kuasa.get(individu_id)),
      ...(withheld && { cara_terima: 'ditahan' as const }),
    })
  }
  return rows
}

/** A correction takes no month away that was decided, nor a withholding one that has gone out. */
function monthFor({ periode }: ListAsk, isEnded: boolean, withheld: Withheld | undefined): string {
  const keepsMonth = withheld ? withheld.isCarried : isEnded && isCorrection(periode)
  return keepsMonth ? nextPeriode(periode) : monthOf(periode)
}

/**
 * The places `b` of this month that `here` chooses, each with that of the month before; and those that ended since.
 * `recorded`: the lines of a recorded list, by month.
 */
async function findLines(
  { tx, actor }: Act,
  { ask, regency: { kode_kabkota, periode_lalu }, program, split }: Wanted,
  here: RawBuilder<unknown>,
  recorded: ReadonlyMap<string | null, RawBuilder<unknown>> | undefined,
): Promise<Line[]> {
  const linesOf = (periode: string | null, inside: RawBuilder<unknown>) => sql`
    select b.keluarga_id, b.individu_id, b.kode_desa, b.kode_kabkota, n.nilai_enc from penetapan_butir b
    left join penetapan_nilai n on n.kode_kabkota = b.kode_kabkota and n.program = b.program
      and n.keluarga_id = b.keluarga_id and n.individu_id = b.individu_id and n.periode = b.periode
    where b.kode_kabkota = ${kode_kabkota} and b.program = ${ask.program} and b.periode = ${periode ?? ''}
      and b.nomor is not null ${inside}`
  const placesOf = (periode: string | null, inside: RawBuilder<unknown>) =>
    recorded ? sql`select * from (${recorded.get(periode)}) b where true ${inside}` : linesOf(periode, inside)
  const isSame = (one: string, other: string) =>
    sql.raw(
      `${one}.kode_kabkota = ${other}.kode_kabkota and ${one}.keluarga_id = ${other}.keluarga_id` +
        (program.isPersonal ? ` and ${one}.individu_id = ${other}.individu_id` : ''),
    )
  const id = sql.ref(program.isPersonal ? 'p.individu_id' : 'p.keluarga_id')
  // to a district's payer a place ends when it leaves, or a standing list would pay it beside the new one's
  const permitted =
    actor.peran === 'mitra' && actor.desa !== ''
      ? sql`and b.kode_desa ^@ any (${actor.tugas}::text[])`
      : sql``
  const held = sql`any (${split.held}::uuid[])`
  // a bank that takes only changes would go on paying the member who had the place before its sealed payee
  const mayReplace = ask.isi_daftar === 'perubahan' && split.held.length > 0
  const isKept = mayReplace
    ? sql`and not (k.keluarga_id = ${held} and k.individu_id <> l.individu_id)`
    : sql``
  const isHeld = sql`(i.protection_level = 'tersegel' or ${id} = ${held} ${mayReplace ? sql`and not p."isEnded"` : sql``})`
  const { rows } = await sql<Line>`
    select ${id} as id, p.* from (
      select k.keluarga_id, k.individu_id, k.kode_desa, k.nilai_enc, l.individu_id as individu_lalu,
        l.kode_desa as desa_lalu, l.nilai_enc as nilai_lalu, false as "isEnded", k.kode_kabkota
      from (${placesOf(ask.periode, here)}) k left join (${placesOf(periode_lalu, sql``)}) l on ${isSame('l', 'k')}
      union all
      select l.keluarga_id, l.individu_id, l.kode_desa, null, l.individu_id, l.kode_desa, l.nilai_enc, true, l.kode_kabkota
      from (${placesOf(periode_lalu, here)}) l
      where not exists (select k.keluarga_id from (${placesOf(ask.periode, permitted)}) k where ${isSame('k', 'l')} ${isKept})) p
    where (select ${ask.isi_daftar === 'dilindungi' ? isHeld : sql`not ${isHeld}`} from individu i
      where i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota and i.kode_kabkota = ${kode_kabkota})`.execute(
    tx,
  )
  return rows
}

function changeOf(act: Act, wanted: Wanted, line: Line): Recipient['perubahan'] {
  const { individu_id, individu_lalu, kode_desa, desa_lalu, nilai_enc, nilai_lalu, isEnded } = line
  if (isEnded) return 'berakhir'
  if (individu_lalu === null || wanted.split.returned.has(line.id)) return 'baru'
  if (individu_lalu !== individu_id || desa_lalu !== kode_desa) return 'berubah'
  if (wanted.split.rearranged.has(individu_id)) return 'berubah'
  if (!nilai_enc || !nilai_lalu) return wanted.isRepriced || nilai_enc || nilai_lalu ? 'berubah' : 'tetap'
  const before = { ...wanted, ask: { ...wanted.ask, periode: wanted.regency.periode_lalu ?? '' } }
  return openWorth(act, wanted, line, nilai_enc) === openWorth(act, before, line, nilai_lalu)
    ? 'tetap'
    : 'berubah'
}

function openWorth(
  act: Act,
  { ask, program }: Wanted,
  { keluarga_id, individu_id }: Line,
  nilai_enc: Buffer,
): number {
  return openAmount(
    act,
    { keluarga_id, individu_id, program: program.program, periode: ask.periode },
    nilai_enc,
  )
}
